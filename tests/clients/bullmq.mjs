// Adds two delayed jobs to the queue that a fix creates, and prints those that a worker completes, or the error.

import { evaluate, finish, load, task } from './support.mjs';

const { Queue, Worker } = load('bullmq');
const { Cluster } = load('ioredis');
const connection = new Cluster([`redis://${task.address}`], { redisOptions: { maxRetriesPerRequest: null } });

try {
  const queue = await evaluate(task.code, { Queue, connection });
  await queue.add('first', {}, { delay: 50 });
  await queue.add('second', {}, { delay: 100 });
  const completed = [];
  new Worker(queue.name, async () => {}, { connection, prefix: queue.opts.prefix }).on('completed', (job) => {
    if (completed.push(job.name) === 2) finish(completed);
  });
} catch (error) {
  finish(error.message);
}
