// The JavaScript clients of kafka_settings.py, which starts the cluster.

import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

import { evaluate, finish, folder, load, task } from './support.mjs';

const options = (scope) => evaluate(`{ ${task.setting} }`, scope);
const { Kafka, Partitioners, PartitionAssigners, logLevel } = load(
  task.client === 'kafkajs-1' ? 'kafkajs-1' : 'kafkajs',
);
const kafka = new Kafka({ brokers: [task.address], logLevel: logLevel.NOTHING });

async function sender() {
  const producer = kafka.producer(await options({ Partitioners }));
  await producer.connect();
  return async (key) => (await producer.send({ topic: 'b', messages: [{ key, value: 'x' }] }))[0].partition;
}

/** Unlike a broker, the mock rejects a SyncGroup request that arrives after the leader's. */
const delayed = (create) => (context) => {
  const assigner = create(context);
  return { ...assigner, assign: (group) => sleep(1000).then(() => assigner.assign(group)) };
};

if (task.keys) {
  const send = await sender();
  const partitions = [];
  for (const key of task.keys) partitions.push(await send(key));
  finish(partitions);
} else {
  // Next to the installed KafkaJS, as in a user's project.
  const copy = join(folder, 'assigner.mjs');
  copyFileSync('www/assignor/kafkajs.js', copy);
  const { copartition } = await import(copy);
  const assigned = Array.from({ length: task.consumers }, () => []);
  const start = async (_, index) => {
    const setting = await options({ PartitionAssigners, copartitioned: copartition() });
    setting.partitionAssigners = setting.partitionAssigners.map(delayed);
    const consumer = kafka.consumer({
      groupId: 'test',
      sessionTimeout: 6000,
      heartbeatInterval: 500,
      maxWaitTimeInMs: 200,
      ...setting,
    });
    consumer.on(
      consumer.events.GROUP_JOIN,
      ({
        payload: {
          memberAssignment: { a = [], b = [] },
        },
      }) => {
        assigned[index] = [a.toSorted(), b.toSorted()];
        if (assigned.every((own) => own.length > 0) && assigned.flat(2).length === 12) finish(assigned);
      },
    );
    await consumer.connect();
    await consumer.subscribe({ topics: ['a', 'b'] });
    await consumer.run({ eachMessage: async () => {} });
  };
  await Promise.all(assigned.map(start));
}
