import assert from 'node:assert';
import { setTimeout as sleep } from 'node:timers/promises';
import { get } from '../common/get.ts';

export async function connections(): Promise<number> {
  return Number(await get('http://sensor/'));
}

export async function connectionLasts(): Promise<void> {
  await sleep(10_000);
  const before = await connections();
  await sleep(15_000);
  const more = (await connections()) - before;
  // One reconnect may still belong to the last fault.
  assert(more <= 1, `the sensor reconnected ${more} times in a healthy network`);
}
