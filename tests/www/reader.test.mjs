// The page's side of the reader's worker.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { DataReader } from '../../www/keys/reader.js';

test('closing the reader while its worker starts rejects the task that waits for it', async () => {
  let worker;
  globalThis.Worker = class extends EventTarget {
    tasks = [];
    constructor() {
      super();
      worker = this;
    }
    postMessage(task) {
      this.tasks.push(task);
    }
    terminate() {}
  };
  const reader = new DataReader();
  const detected = reader.detect('maple');
  reader.close();
  worker.dispatchEvent(new MessageEvent('message', { data: { type: 'ready' } }));
  await assert.rejects(detected, { name: 'AbortError' });
  assert.deepEqual(worker.tasks, []);
});
