import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Finding } from '../../../properties/finding.ts';
import { atEnd } from '../../engine/author/at-end.ts';
import { scenario } from '../scenario.ts';
import { calls } from '../services/clients/calls.ts';
import { services } from '../services/services.ts';
import { inMacrotask } from '../../engine/run/macrotask.ts';
import { runSeed } from '../../engine/run/run-seed.ts';

const client = `
  import assert from 'node:assert';
  export const pay = () => {};
  export const sentence = () => assert.fail('order 7 was charged twice');
  export const count = () => assert.fail('7 orders are missing');
  export const balance = () => assert.fail('the balance is -7');
  export const compares = () => assert.equal(2, 1, 'order 7 was charged twice');
  export const differs = () => assert.notEqual(2, 2, 'order 7 has the number of another one');
  export const holds = () => assert(0, 'order 7 was not charged');
  export const data = () => { throw Object.assign(new Error('charged twice'), { about: { order: 8, left: null } }); };`;

/**
 * The first violation of a run whose clients call `pay({ order: 7 })`, and whose end is checked by a function
 * of the client.
 */
async function checkedBy(name: string): Promise<Finding> {
  const from = mkdtempSync(join(tmpdir(), 'assertions-'));
  try {
    writeFileSync(join(from, 'shop.mjs'), 'setInterval(() => {}, 1000);');
    writeFileSync(join(from, 'client.mjs'), client);
    const shop = scenario({
      name: 'shop',
      clients: 1,
      durationMs: 1_000,
      properties: [atEnd(name)],
      process: services({ shop: './shop.mjs' }, { from, client: './client.mjs' }),
      workload: calls({ pay: { order: 7 } }),
    });
    return (await inMacrotask(() => runSeed(shop, 1, { withTimeline: false }))).findings[0]!;
  } finally {
    rmSync(from, { recursive: true });
  }
}

test.each([
  ['the value that its sentence names', 'sentence', { order: 7 }],
  ['a number that clients passed', 'count', { order: 7 }],
  ['a negative number under its own name, not that of clients', 'balance', { balance: -7 }],
  ['the values that the error carries', 'data', { order: 8 }],
])('a failed assertion is about %s', async (_, name, about) => {
  expect((await checkedBy(name)).about).toEqual(about);
});

test('an assertion that compares two values says both', async () => {
  expect(await checkedBy('compares')).toMatchObject({ expected: { answer: '1' }, observed: { answer: '2' } });
  for (const name of ['sentence', 'differs', 'holds'])
    expect(await checkedBy(name)).not.toHaveProperty('expected');
});
