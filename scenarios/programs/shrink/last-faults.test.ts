import { expect, test } from 'vitest';
import { faultModelOf } from '../../engine/author/fault-model.ts';
import { faultsOf, withWorld } from '../../engine/author/plan-parts.ts';
import { raftScenario } from '../../backends/index.ts';
import { folderWith } from '../../../dev/build/folders.ts';
import { Course } from '../../engine/shrink/course.ts';
import { withLastFaults } from '../../engine/shrink/last-faults.ts';

const replicas = { a: { run: './raft.mjs' }, b: { run: './raft.mjs' } };
const raft = raftScenario({
  from: folderWith({ 'raft.mjs': '' }),
  replicas,
  electionMs: 200,
  crashes: false,
});

/**
 * Thirty elections, one in each second. A fault strikes each leader, and the last ones come after the moment.
 */
function longWay() {
  const plan = raft.plan(1);
  const first = faultsOf(plan).find(({ when }) => 'match' in when && when.afterUs === 0)!;
  const episodes = Array.from({ length: 30 }, (_, id) => ({
    ...first,
    id,
    when: { ...first.when, nth: id + 1 },
  }));
  const course = new Course();
  for (const { id } of episodes) {
    course.elections.push({ leader: id % 2, atUs: 300_000 + id * 1_000_000 });
    course.strikes.push({ episode: id, atUs: 350_000 + id * 1_000_000 });
  }
  return { plan: withWorld(plan, { episodes }), course, untilUs: 20_000_000 };
}

test.each([1, 2, 3, 4, 5])('round %i repeats two of the last faults from the first election on', (round) => {
  const plan = withLastFaults(longWay(), 2, round, faultModelOf(raft));
  const [earlier, later, other] = faultsOf(plan);
  expect([earlier!.id >= 14, later!.id <= 19, other]).toEqual([true, true, undefined]);
  expect([earlier!.when, later!.when]).toMatchObject([{ nth: 1 }, { nth: 1 + later!.id - earlier!.id }]);
  expect(plan.world.phases.faultPhaseUs).toBeLessThan(8_000_000);
});
