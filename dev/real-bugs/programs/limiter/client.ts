import assert from 'node:assert';
import { setTimeout as sleep } from 'node:timers/promises';

export async function search(): Promise<void> {
  await sleep(200);
  const { status } = await fetch('http://search/');
  assert(status !== 429, 'a client with at most five requests a second was refused, and the limit is ten');
}
