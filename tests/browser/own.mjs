// Scenarios that are unlike the examples, and a check of how the page lays them out.

import { createHash } from 'node:crypto';

const list = (length, item) => Array.from({ length }, (_, index) => item(index));
const uuid = (index) =>
  createHash('md5')
    .update(String(index))
    .digest('hex')
    .replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');

export const UUIDS = list(40, uuid);
export const TENANTS = list(200, (index) => `tenant-${index + 1},${Math.round(90_000 / (index + 1) ** 1.3)}`);
const REGIONS = ['us-east', 'eu-west', 'us-east', 'ap-south', 'us-east', 'sa-east', 'us-east'];
export const ORDERS = list(280, (index) => `ord-${1000 + index},${REGIONS[index % REGIONS.length]}`);

const ONE = 'v1:origin=own&topics=1&rows=&a=12&a.name=orders&a.client=java&members=4&masters=3';
const JOIN = `${ONE}&topics=2&b=12&b.name=payments&join=keyed`;
const uuids = `rows=${UUIDS.join(';')}`;

export const OWN = {
  'no keys': `${JOIN}&b=18&b.client=java`,
  'one key': `${ONE}&rows=${UUIDS[0]}`,
  '40 UUIDs': `${JOIN}&b.client=librdkafka&${uuids}`,
  'unknown clients': `${JOIN}&${uuids}&assumed=a.client,b.client`,
  '200 weighted tenants': `${ONE}&rows=${TENANTS.join(';')}`,
  'two key columns': `${ONE}&columns=order_id+region&rows=${ORDERS.join(';').replaceAll(',', '+')}&a.key=region`,
  'three topics': `${JOIN}&a=4&b=4&t3=4&t3.name=refunds&join=none&members=8&assignor=range`,
  'a keyless client': `${JOIN}&b.client=kafka-go&${uuids}`,
  '500 partitions': `${JOIN}&a=500&b=480&b.client=java&rows=${TENANTS.join(';')}`,
};

export const PANELS = 'mapping records alignment load consumers plan change lag redis trace producer'.split(' ');
