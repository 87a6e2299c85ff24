import assert from 'node:assert';
import { setTimeout as sleep } from 'node:timers/promises';
import { ask } from './ask.mjs';

const accepted = new Map();

export async function order({ key, cents }) {
  const { id } = await ask('http://front/orders', { cents }, 5, { 'idempotency-key': key });
  assert.equal(accepted.get(key) ?? id, id, `order ${key} has two ids`);
  accepted.set(key, id);
  return id;
}

export async function eachOrderIsChargedOnce() {
  for (let attempt = 1; ; attempt += 1) {
    const charges = new Map();
    for (const { body, headers } of await ask('http://payments/-/requests', undefined, 20)) {
      const key = headers['idempotency-key'];
      assert.equal(charges.get(body.order) ?? key, key, `order ${body.order} was charged twice`);
      charges.set(body.order, key);
    }
    const missing = [...accepted.keys()].find((key) => !charges.has(key));
    if (missing === undefined) return;
    assert(attempt < 25, `order ${missing} was accepted, and never charged`);
    await sleep(1_000);
  }
}
