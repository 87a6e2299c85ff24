import { setTimeout as sleep } from 'node:timers/promises';
import { isMainThread } from 'node:worker_threads';
import Piscina from 'piscina';

export default ({ a, b }) => a + b;

export async function slowly(ms) {
  await sleep(ms);
  return `${ms} ms, ${isMainThread ? 'main' : 'worker'} of ${Piscina.workerData.pool}`;
}

export function fail() {
  throw new RangeError('too large');
}

export function double(bytes) {
  return Piscina.move(bytes.map((byte) => byte * 2));
}
