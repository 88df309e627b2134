// Adds, removes and reorders the topics of an element's scenario.

/** The prefix of the link fields of the topic at a position. @param {number} index */
const topicId = (index) => ['a', 'b'][index] ?? `t${index + 1}`;

/** The position of a topic. @param {string} id */
const indexOf = (id) => (id.startsWith('t') ? Number(id.slice(1)) - 1 : Number(id === 'b'));

export class Topics {
  #stage;

  /** @param {import('./stage.js').Stage} stage */
  constructor(stage) {
    this.#stage = stage;
  }

  /** Adds a topic with topic A's settings. It becomes topic B, whose controls are on the page. */
  add() {
    const { input, person } = this.#stage;
    const { settings, topics, link } = this.#stage.current().report;
    const count = settings.topics + 1;
    person.edit('topics', String(count));
    // At the limit the engine refuses, and says so.
    if (this.#stage.current().report.settings.topics < count) return;
    const names = [settings.a, settings.b, ...topics].map(({ name }) => name);
    let number = count;
    while (names.includes(`topic-${number}`)) number += 1;
    const id = topicId(count - 1);
    const copied = link.match(/(?<=^v1:a|&a)\.(?!seen=|name=)[^&]*/g) ?? [];
    for (const field of [`=${settings.a.partitions}`, `.name=topic-${number}`, ...copied])
      input.link += `&${id}${field}`;
    // With the user's own keys, the copied values are a guess that the topic's records may correct.
    if (!settings.exampleKeys) input.link += `&assumed=${[...settings.assumed, id, `${id}.client`]}`;
    this.select(id, 'b');
  }

  /** @param {string} id */
  remove(id) {
    this.#rearrange((order) => order.filter((index) => index !== indexOf(id)));
  }

  /** Makes a topic one side of the compared pair. @param {string} id @param {string} side */
  select(id, side) {
    const [from, to] = [id, side].map(indexOf);
    this.#rearrange((order) => order.map((index) => (index === from ? to : index === to ? from : index)));
  }

  /** @param {(order: number[]) => number[]} change */
  #rearrange(change) {
    const { input, person } = this.#stage;
    const { report, view } = this.#stage.current();
    const order = change(Array.from({ length: report.settings.topics }, (_, index) => index));
    input.rearrange(view.rearranged(Uint32Array.from(order)), order);
    person.edit('topics', String(order.length));
  }
}
