import assert from 'node:assert';
import { setTimeout as sleep } from 'node:timers/promises';
import { ask } from './ask.mjs';

export async function quote({ article }) {
  const price = await ask(`http://front/prices/${article}`);
  assert.equal(price.cents, article * 100, `article ${article} has the price of another one`);
  return price;
}

/** Twice in a row, so that both replicas answer. */
export async function pricesAreFreshAgain() {
  for (let article = 1; article <= 8; article += 1)
    for (let attempt = 1, fresh = 0; fresh < 2; attempt += 1) {
      assert(attempt < 30, `the price of article ${article} stays old`);
      fresh = (await quote({ article })).isOld ? await sleep(500, 0) : fresh + 1;
    }
}
