/** Runs that differ from another one in one thing: their delays, or one answer of a stub. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith } from '../../../../sim/programs/harness.test-support.ts';
import { withOverrides } from '../../../../sim/programs/servers/index.ts';
import type { ServerOverrides } from '../../../../sim/programs/servers/index.ts';
import { inMacrotask, runSeed, scenario, services, stub } from '../../../backends/index.ts';
import type { Scenario } from '../../../backends/index.ts';
import type { RunOptions } from '../../../engine/run/run-contract.ts';
import { recorderOf } from '../../../engine/run/what-led-to.ts';

function shopWith(program: string): Scenario {
  const from = folderWith({
    'shop.mjs': program,
    'bank.mjs': "export default { 'GET /': () => Math.random() };",
  });
  const bank = stub(join(from, 'bank.mjs'), {
    errors: 0.3,
    lostAnswers: 0.2,
    lateAnswers: 0.1,
    lateMs: [1_000, 2_000],
  });
  const process = services({ bank, shop: './shop.mjs' }, { from });
  return scenario({ name: 'shop', durationMs: 30_000, process, properties: [] });
}

async function runOf(shop: Scenario, options: RunOptions = {}, overrides: ServerOverrides = {}) {
  const lines: string[] = [];
  const listener: RunOptions['listener'] = {
    printed: ({ text }, { node }) => void (node === 1 && lines.push(text)),
  };
  const { hash } = await inMacrotask(() =>
    withOverrides(overrides, () => runSeed(shop, 1, { ...options, listener })),
  );
  return { lines, hash };
}

test('with another seed of delays, a program draws the same numbers at other times', async () => {
  const shop = shopWith(`
    import { randomUUID } from 'node:crypto';
    import { writeFile } from 'node:fs/promises';
    for (let i = 0; i < 20; i += 1) {
      await Promise.all([writeFile('/tmp/a', 'a'), fetch('http://bank/-/requests')]);
      console.log(Math.random(), randomUUID());
    }
    console.log(performance.now());`);
  const drawn = shop.plan(1);
  const plan = { ...drawn, world: { ...drawn.world, delaySeed: 2 } };
  const [usual, delayed] = [await runOf(shop), await runOf(shop, { plan })];
  expect(delayed.lines.slice(0, 20)).toEqual(usual.lines.slice(0, 20));
  expect(delayed.lines[20]).not.toBe(usual.lines[20]);
  const reseeded = await runOf(shop, { plan, reseedAt: { seq: 1, salt: 1 } });
  expect(reseeded.lines[0]).not.toBe(usual.lines[0]);
});

test('a stub notes its failures, and an override leaves out one of them, or all', async () => {
  const shop = shopWith(`
    await new Promise((resolve) => setTimeout(resolve, 1_000));
    for (let i = 0; i < 20; i += 1) {
      const began = performance.now();
      const how = await fetch('http://bank/').then(({ ok }) => (ok ? 'well' : 'error'), () => 'lost-answer');
      console.log(performance.now() - began > 1_000 ? 'late-answer' : how);
    }`);
  const recorder = recorderOf(shop, shop.plan(1));
  const { lines, hash } = await runOf(shop, { recorder });
  const noted = recorder
    .record('shop', 1, 2)
    .observations.map(({ observation }) => observation)
    .filter(({ kind }) => kind === 'stubFailed');
  const failed = lines.flatMap((how, i) => (how === 'well' ? [] : [{ how, i }]));
  expect(new Set(lines).size).toBe(4);
  expect(noted).toMatchObject(failed.map(({ how, i }, n) => ({ how, nth: n + 1, request: `0.1.${i + 1}` })));
  expect((await runOf(shop, {}, { answersWell: { host: 1 } })).hash).toBe(hash);
  for (const nth of [1, 2, 3]) {
    const spared = await runOf(shop, {}, { answersWell: { host: 0, nth } });
    expect(spared.lines).toEqual(lines.with(failed[nth - 1]!.i, 'well'));
  }
  expect((await runOf(shop, {}, { answersWell: { host: 0 } })).lines).toEqual(lines.map(() => 'well'));
});
