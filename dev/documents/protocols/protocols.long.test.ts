/** The examples of protocols that explore a world or need a long run. */
import { expect, test } from 'vitest';
import { projectOf } from '../manual.test-support.ts';

const project = projectOf(['protocols/explore']);
const options = '--scenario figure-8.ts --operations 0 --crashes 3 --deviations 0 --events 26';

test('figure 8 of the Raft paper is found in a world of three servers, and its repro replays', async () => {
  await project.expectAsShown(`explore mistaken ${options}`, 1);
  await project.expectToReplay('mistaken-explored.json');
});

test('with the right rule, the same space is covered without a violation', () =>
  project.expectAsShown(`explore right ${options}`, 0));

test('a change of the members in one step, as the page describes it, loses an entry', async () => {
  project.write(
    'one-step.ts',
    `import { crashes, memberChanges, mix, partitions, raftSafety, replica, scenario } from 'stormglass';
     import { raftRules } from 'stormglass/core';
     export default scenario({
       name: 'one-step', nodes: 5, clients: 3, durationMs: 10_000,
       process: replica({ founders: 3 }, { options: { rules: { ...raftRules, changeIsJoint: () => false } } }),
       workload: memberChanges({ founders: 3 }, mix({ put: 3, get: 5 })),
       faults: [partitions(), crashes()], properties: raftSafety,
     });`,
  );
  const { code, out } = await project.run('run --scenario one-step.ts --seed 17 --no-shrink');
  expect(out).toContain('✗ leader-completeness');
  expect(code).toBe(1);
});
