/** These tests take too long for `protocols.test.ts`. */
import { expect, test } from 'vitest';
import { project } from './protocol-examples.test-support.ts';

test('the register is not linearizable, and holds without the line of the mistake', async () => {
  await project.expectAsShown('run --scenario register.ts --seed 3 --no-shrink', 1);
  const fixed = project.files.get('register.ts')!.replace(/^.*\/\/ The mistake\.\n/m, '');
  // Coverage is checked, too.
  project.write('fixed.ts', fixed.replace('export default scenario({', '$& minSeeds: 10,'));
  await project.expectToHold('fixed.ts', 10);
});

test('the log arrives without a gap, unless the primary forgets what it has not sent', async () => {
  await project.expectToHold('log.ts', 10);
  project.change('log.ts', 'log.slice(length as number)', 'log.slice(-1)', 'forgetful.ts');
  const { out } = await project.run('run --scenario forgetful.ts --seeds 5 --fail-fast --no-shrink');
  expect(out).toContain('no-gap violated');
});

test('the scenario of the built-in Raft holds, and reaches what it names', async () => {
  project.change('kv.ts', 'minSeeds: 50', 'minSeeds: 20', 'kv-soon.ts');
  await project.expectToHold('kv-soon.ts', 20);
});

test('the property with a deadline holds, unless leaders never step down', async () => {
  const scenarioWith = (rules: string): string => `
    import { mix, partitions, replica, scenario } from 'stormglass';
    import { raftRules } from 'stormglass/core';
    import { oldLeaderStepsDown } from './steps-down.ts';
    export default scenario({
      name: 'deadline', nodes: 3, clients: 2, durationMs: 10_000, workload: mix({ put: 1 }),
      process: replica({}, { options: { rules: { ...raftRules, ${rules} } } }),
      faults: [partitions({ kinds: { isolatedLeader: 1 }, everyMs: 5_000, lastMs: 4_000 })],
      properties: [oldLeaderStepsDown],
    });`;
  project.write('deadline.ts', scenarioWith(''));
  await project.expectToHold('deadline.ts', 3);
  project.write('late.ts', scenarioWith('mustStepDown: () => false'));
  expect((await project.run('run --scenario late.ts --seeds 3 --no-shrink')).out).toContain('still leads.');
});

test('early acknowledgements are caught, and their repro replays', async () => {
  await project.expectAsShown('run --scenario early-acks.ts --seed 1 --no-shrink', 1);
  await project.expectToReplay('early-acks-1.json');
});
