// The pasted sources, and the choice of group, topic and what-if. Loaded with the first observation.

import { Choice, Select, SmallNumber } from '../ui/controls.js';
import { el, patch, setAttribute, setText } from '../ui/dom.js';
import { plain } from '../ui/said.js';

/** @param {HTMLElement[]} control */
function labelled(...control) {
  const text = el('span');
  return { text, element: el('label', {}, text, ...control) };
}

export class ObservedBar {
  /**
   * @param {import('../element/output.js').ClusterOutput} output
   * @param {import('../ui/controls.js').Edit} edit
   * @param {() => void} refocus moves the focus off a button that is about to go
   * @param {AbortSignal} signal
   */
  constructor(output, edit, refocus, signal) {
    const select = output.select.bind(output);
    this.group = new Select('observed.group', select, signal);
    this.topic = new Select('observed.topic', select, signal);
    this.assignor = new Select('observed.assignor', edit, signal);
    this.members = new SmallNumber('observed.members', edit, signal);
    this.interval = new SmallNumber('observed.interval', edit, signal);
    this.view = new Choice('observed.view', ['observed', 'computed'], edit, signal);
    this.labels = {
      group: labelled(this.group.element),
      topic: labelled(this.topic.element),
      assignor: labelled(this.assignor.element),
      members: labelled(this.members.element),
      interval: labelled(this.interval.element),
    };
    this.sources = el('ul');
    this.others = el('p');
    this.sources.addEventListener(
      'click',
      ({ target }) => {
        const source = /** @type {Element} */ (target).closest('button')?.dataset.source;
        if (source === undefined) return;
        refocus();
        output.remove(source);
      },
      { signal },
    );
    const issues = [this.group, this.topic, this.assignor, this.members, this.interval].map(
      ({ issue }) => issue.element,
    );
    this.element = el(
      'div',
      { class: 'observed-bar' },
      this.sources,
      ...Object.values(this.labels).map(({ element }) => element),
      this.view.element,
      ...issues,
      this.others,
    );
  }

  /** @param {import('../figure/frame.js').Now} now */
  update({ report: { observed, settings }, said, words, offers, controls, draft }) {
    this.element.hidden = !observed || controls !== 'all';
    if (!observed) return;
    const label = (/** @type {string} */ id) => words.text(`observed.control.${id}`);
    const chip = (/** @type {string} */ source, /** @type {string} */ kind, group = '') => {
      const name = `${words.text(`observed.source.${kind}`)} ${group}`.trim();
      const remove = words.text('observed.control.remove', { name });
      return el(
        'li',
        {},
        el('span', {}, name),
        el('button', { type: 'button', 'data-source': source, 'aria-label': remove, title: remove }, '×'),
      );
    };
    setAttribute(this.sources, 'aria-label', label('sources'));
    patch(this.sources, [
      ...observed.sources.flatMap(([kind, group], index) =>
        group === '' || group === observed.group ? [chip(String(index), kind, group)] : [],
      ),
      ...(observed.hasKeys ? [chip('keys', 'keys')] : []),
    ]);
    for (const [id, { text }] of Object.entries(this.labels)) setText(text, label(id));
    const names = { group: observed.groups, topic: observed.topics.map(({ name }) => name) };
    for (const id of /** @type {const} */ (['group', 'topic'])) {
      const options = () => names[id].map((name) => ({ id: name, text: name || '–' }));
      this[id].offer(names[id].join('\n'), () => [{ title: '', options: options() }]);
      this[id].update({ value: observed[id], label: label(id), issue: '' });
      this.labels[id].element.hidden =
        names[id].length < 2 || settings.panel === 'redis' || (id === 'topic' && settings.panel === 'consumers');
    }
    this.labels.assignor.element.hidden = this.labels.members.element.hidden = !observed.shown || !observed.whatIf;
    const [assignor, members] = observed.whatIf ?? ['', ''];
    this.assignor.offer(words.lang, () => [
      { title: '', options: [{ id: '', text: '–' }] },
      ...offers.assignors
        .filter(({ options }) => options.some(({ id }) => id !== 'share'))
        .map(({ title, options }) => ({ title, options: options.filter(({ id }) => id !== 'share') })),
    ]);
    this.assignor.update({ value: assignor, label: label('assignor'), issue: '' });
    this.members.text.update({ value: members, draft: draft('observed.members'), label: label('members'), issue: '' });
    setAttribute(this.members.element, 'placeholder', observed.members);
    this.labels.interval.element.hidden = !observed.topics.some(({ lagBefore }) => lagBefore);
    const interval = { value: String(observed.interval ?? ''), draft: draft('observed.interval') };
    this.interval.text.update({ ...interval, label: label('interval'), issue: '' });
    // The notes have the full list.
    const note = said.notes.find(({ id }) => id === 'findings');
    const others = note?.body.flatMap((block) => ('list' in block ? block.list : [])) ?? [];
    this.others.hidden = !note || others.length === said.verdict.next.length;
    setText(
      this.others,
      note ? `${note.title}: ${others.slice(0, 2).map(plain).join(' ')}${others.length > 2 ? ' …' : ''}` : '',
    );
    this.view.element.hidden = !observed.switchable;
    this.view.update(observed.shown ? 'observed' : 'computed', label('view'), (id) =>
      words.text(`observed.view.${id}`),
    );
  }
}
