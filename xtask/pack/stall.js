// Says when the download of a page of one file stops before the element's script has arrived. The reader has no field to type in yet.
{
  const STALL_SECONDS = 15;
  const [text, action] =
    document.documentElement.dataset.language === 'id'
      ? ['Unduhan terhenti. ', 'Coba lagi']
      : ['Loading stalled. ', 'Try again'];
  const line = Object.assign(document.createElement('p'), { className: 'missing', role: 'alert' });
  const button = Object.assign(document.createElement('button'), { type: 'button', textContent: action });
  button.addEventListener('click', () => location.reload());
  line.append(text, button);

  let [received, idleSeconds] = ['', 0];
  const timer = setInterval(() => {
    const blocks = document.scripts;
    const progress = `${blocks.length} ${blocks[blocks.length - 1].text.length}`;
    [received, idleSeconds] = [progress, progress === received ? idleSeconds + 1 : 0];
    if (idleSeconds < STALL_SECONDS) line.remove();
    else if (!line.isConnected) document.body?.prepend(line);
  }, 1000);
  // From then on, the element reports what it lacks.
  customElements.whenDefined('co-partition').then(() => {
    clearInterval(timer);
    line.remove();
  });
}
