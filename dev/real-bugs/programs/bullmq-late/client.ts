import assert from 'node:assert';
import { setTimeout as sleep } from 'node:timers/promises';
import { get } from '../common/get.ts';

export function offer({ validMs }: { validMs: number }): Promise<string> {
  return get(`http://offers/${validMs}`);
}

export async function offersExpireInTime(): Promise<void> {
  await sleep(20_000);
  const lateMs = Number(await get('http://offers/worst'));
  assert(lateMs < 20_000, `an offer was withdrawn ${lateMs} ms late`);
}
