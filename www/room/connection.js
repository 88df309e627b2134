// Long-polls the room's snapshot, and posts actions. Joining, waking and a restart of the server are all one path.

/** In milliseconds. The server answers a poll within 20 seconds. */
const [POLL_TIMEOUT, POST_TIMEOUT, RETRY] = [30_000, 8000, 1500];

/** Plain HTTP has no `crypto.randomUUID`. */
export const randomId = () =>
  Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, '0')).join('');

/** Resolves to the answer. It has `refused` with the server's code, or `offline`. @param {string} path @param {unknown} body @param {Record<string, string>} [headers] */
export const post = (path, body, headers) =>
  fetch(`/room/${path}`, {
    method: 'POST',
    headers,
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(POST_TIMEOUT),
  })
    .then((response) => response.json())
    .catch(() => ({ refused: 'offline' }));

/** @template {{version: string}} Snapshot */
export class Connection {
  #headers;
  #listener;
  #version = '';
  /** @type {AbortController | null} */
  #polling = null;
  /** @type {Promise<unknown>} */
  #sent = Promise.resolve();

  /**
   * @param {Record<string, string>} headers say who asks
   * @param {{onSnapshot: (snapshot: Snapshot) => void, onRefusal: (code: string) => void}} listener
   * @param {AbortSignal} signal
   */
  constructor(headers, listener, signal) {
    this.#headers = headers;
    this.#listener = listener;
    // A browser allows six connections to a host, so a hidden page gives up its own.
    const restart = () => {
      this.#polling?.abort();
      this.#polling = document.hidden || signal.aborted ? null : new AbortController();
      if (this.#polling) this.#poll(this.#polling.signal);
    };
    document.addEventListener('visibilitychange', restart, { signal });
    for (const type of ['pageshow', 'online']) addEventListener(type, restart, { signal });
    signal.addEventListener('abort', restart);
    restart();
  }

  /** @param {AbortSignal} stopped */
  async #poll(stopped) {
    while (!stopped.aborted) {
      const signal = AbortSignal.any([stopped, AbortSignal.timeout(POLL_TIMEOUT)]);
      const answer = await fetch(`/room/state?version=${this.#version}`, { headers: this.#headers, signal })
        .then((response) => response.json())
        .catch(() => ({ refused: 'offline' }));
      if (stopped.aborted) return;
      this.#version = answer.version ?? '';
      if (answer.refused) {
        this.#listener.onRefusal(answer.refused);
        await new Promise((resolve) => setTimeout(resolve, RETRY));
      } else this.#listener.onSnapshot(answer);
    }
  }

  /** Sends actions in order. Resolves to the code of a refusal, or to nothing. @param {import('./protocol.js').AttendeeAction | import('./protocol.js').PresenterAction} action @returns {Promise<string | undefined>} */
  send(action) {
    const sent = this.#sent.then(() => post('action', action, this.#headers)).then(({ refused }) => refused);
    this.#sent = sent;
    return sent;
  }
}
