/** The recipe of a bank on two groups, and with it `group()` and `atEachStep()`. */
import { expect, test } from 'vitest';
import { projectOf, recipe } from './manual.test-support.ts';

const project = projectOf([recipe('two-phase-bank')]);
const run = (seeds: number) => project.run(`run --scenario bank.scenario.ts --seeds ${seeds} --no-shrink`);

function restore(...names: string[]): void {
  for (const name of names) project.write(name, project.files.get(name)!);
}

test('the bank passes, with faults at its steps and at the leaders of its groups', async () => {
  const { code, out } = await project.run('run --scenario bank.scenario.ts --seeds 5 --verbose');
  for (const fault of ['crash-at-step', 'pause-at-step', 'leader-crash']) expect(out).toContain(fault);
  expect(code).toBe(0);
});

test('a fault at a step finds the planted bug, as the page shows', async () => {
  project.change('coordinator.ts', "await decide(me, tx, 'abort')", 'false');
  await project.expectAsShown('run --scenario bank.scenario.ts --seeds 2 --no-shrink', 1);
  await project.expectToReplay('bank-2.json');
  restore('coordinator.ts');
});

test.each([
  [' + legs[one]! < 0', ' < 0', /✗ noOverdraft-in-[ab][^]*ran finish\(.*[^]*set\s+account\/\w+\s+=\s+-/],
  [
    "put('fence', token)",
    "put('fence', token + (Date.now() % 2))",
    /depends on Date\.now\(\) at shard\.ts:12/,
  ],
  ["put('fence', token)", "put('fence', token), setTimeout(() => {})", /left a timer running/],
])('a group checks its machine: %s becomes %s', async (from, to, words) => {
  project.change('shard.ts', from, to);
  const { code, out } = await run(1);
  expect(out).toMatch(words);
  expect(code).toBe(1);
  restore('shard.ts');
});

test('--dump prints the keys of a replica', async () => {
  const { out } = await project.run('replay bank --scenario bank.scenario.ts --seed 1 --dump a-1:account/*');
  expect(out).toMatch(/account\/a1 = \d+/);
});
