import assert from 'node:assert';
import { setTimeout as sleep } from 'node:timers/promises';
import { ask } from './ask.mjs';

const ordered = [];

export async function order({ parcel }) {
  await ask('http://post/', { parcel });
  ordered.push(parcel);
}

export async function eachParcelIsSentOnce() {
  for (let attempt = 1; ; attempt += 1) {
    const sent = new Map(await ask('http://post/', undefined, 20));
    for (const [parcel, times] of sent) assert(times === 1, `parcel ${parcel} was sent ${times} times`);
    const missing = ordered.filter((parcel) => !sent.has(parcel));
    if (missing.length === 0) return;
    assert(attempt < 30, `parcel ${missing[0]} was ordered, and never sent`);
    await sleep(1_000);
  }
}
