/** A program that changes a class after its start disturbs the other hosts. `runSeed` must not blame them. */
import { expect, test } from 'vitest';
import { folderWith } from '../../../../sim/programs/harness.test-support.ts';
import { inMacrotask, runSeed, scenario, services, verifySeed } from '../../../backends/index.ts';

/** A host for each of these programs in CommonJS. */
function worldOf(...texts: string[]) {
  const from = folderWith(Object.fromEntries(texts.map((text, i) => [`${i}.cjs`, text])));
  const process = services(Object.fromEntries(texts.map((_, i) => [`host-${i}`, `./${i}.cjs`])), { from });
  return scenario({ name: 'late-changes', durationMs: 200, properties: [], process });
}

function runOf(...texts: string[]) {
  const world = worldOf(...texts);
  return inMacrotask(() => runSeed(world, 1, { withTimeline: false }));
}

test('a change that a program makes later is undone after the run; a violation of other hosts is then in doubt', async () => {
  const late = `setTimeout(() => { Array.prototype.late = 1; }, 10);`;
  const victim = `setTimeout(() => { if ([].late) throw new Error('too late'); }, 100);`;
  const disturbed = await runOf(late, victim);
  expect(disturbed.findings).toEqual([]);
  expect(disturbed.undecided).toEqual([
    {
      property: 'process-alive',
      message: expect.stringMatching(/a program changed Array\.prototype\.late .*too late/) as string,
    },
  ]);
  expect('late' in Array.prototype).toBe(false);
  expect((await runOf(victim)).findings).toEqual([]);
});

test('a violation is not in doubt because a program allowed more listeners while it ran', async () => {
  const late = `setTimeout(() => { require('node:events').defaultMaxListeners = 50; }, 10);`;
  const failing = `setTimeout(() => { throw new Error('a mistake'); }, 100);`;
  const { findings, undecided } = await runOf(late, failing);
  expect(findings).toHaveLength(1);
  expect(undecided).toEqual([]);
});

test('a late change does not make a run look as if it depended on more than its seed', async () => {
  const world = worldOf(`setTimeout(() => {
    if (![].late) setTimeout(() => {}, 20);
    Array.prototype.late = 1;
  }, 10);`);
  expect(await inMacrotask(() => verifySeed(world, 1))).toEqual({ same: true });
});
