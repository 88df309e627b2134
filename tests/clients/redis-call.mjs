// Evaluates a printed fix with ioredis or iovalkey.

import { evaluate, finish, load, task } from './support.mjs';

const { Cluster } = load(task.client);
finish(await evaluate(task.code, { cluster: new Cluster([`redis://${task.address}`]) }));
