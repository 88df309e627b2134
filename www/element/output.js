// Adds pasted output of Kafka and Redis tools to an element's scenario.

import { linkField } from './engine.js';
import { EMPTY } from './input.js';
import { WORK } from './loop.js';

export class ClusterOutput {
  #stage;

  /** @param {import('./stage.js').Stage} stage */
  constructor(stage) {
    this.#stage = stage;
  }

  /** Applies what the reader detected. Returns whether it came as link fields. @param {import('../keys/read.js').Detected} found */
  take({ kind, value }) {
    const { person, session } = this.#stage;
    const isExample = session.report?.settings.exampleKeys;
    const isFresh = isExample && person.example.edited.size === 0;
    if (kind === 'redis-keys' && isFresh) {
      person.edit('panel', 'redis');
      person.edit('redis.keys', 'literal');
    }
    if (!['cluster-output', 'configuration', 'redis-command'].includes(kind)) return false;
    if (isExample) person.open(EMPTY + value);
    else {
      if (person.example.key !== null) person.replace(person.example.added);
      this.#append(value);
    }
    return true;
  }

  /** Shows another group or topic. @param {string} field @param {string} name */
  select(field, name) {
    this.#append(`observed.topic=&observed.add=&${linkField(field, name)}`);
  }

  /** Removes a source by its index, or the keys. @param {string} source */
  remove(source) {
    const { person, input, session } = this.#stage;
    if (source === 'keys') {
      input.see('a', null);
      person.edit('a.seen', '');
      person.replace('');
    } else if (session.report?.observed?.sources.length === 1 && !session.report.observed.hasKeys) person.open(EMPTY);
    else this.#append(`observed.remove=${source}`);
  }

  /** @param {string} fields */
  #append(fields) {
    const { host, input, person, loop } = this.#stage;
    person.untouched ??= input.asked;
    person.changed.add('link');
    person.held = null;
    host.removeAttribute('panel');
    for (const field of fields.split('&')) input.drafts.delete(field.split('=')[0]);
    input.link += `&${fields}`;
    loop.ask(WORK);
  }
}
