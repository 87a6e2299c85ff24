/** A sample of the planted bugs. proof.long.test.ts runs the others. */
import { describe, expect, test } from 'vitest';
import { agentProperties } from '../../properties/built-in.ts';
import { changeAnswers, configurationOrder } from '../../properties/index.ts';
import { clientsSucceed } from '../../properties/liveness/clients-succeed.ts';
import { keepsMoving } from '../../properties/liveness/keeps-moving.ts';
import { waitsEnd } from '../../properties/liveness/waits-end.ts';
import { caughtUpFirst } from '../../properties/raft/members/caught-up-first.ts';
import { commitsAcknowledged } from '../../properties/raft/commits-acknowledged.ts';
import { deadWaiterPassedOver } from '../../properties/locks/dead-waiter-passed-over.ts';
import { sessionKept } from '../../properties/sessions/session-kept.ts';
import { idleGroupsRest } from '../../properties/raft/idle-groups-rest.ts';
import { leaderStays } from '../../properties/raft/leader-stays.ts';
import { readsConfirmed } from '../../properties/raft/reads-confirmed.ts';
import { removedRetires } from '../../properties/raft/members/removed-retires.ts';
import { repairAbstains } from '../../properties/raft/repair-abstains.ts';
import { replicationAdvances } from '../../properties/raft/replication/replication-advances.ts';
import { invariantsHold, recoveryRehearsed } from '../../properties/raft/self-checks.ts';
import { givenUpTakenBack } from '../../properties/locks/given-up-taken-back.ts';
import { votersWait } from '../../properties/raft/voters-wait.ts';
import { barrierSafety, lockSafety, siblingSafety } from '../catalogue/standards.ts';
import { runSeed } from '../engine/run/run-seed.ts';
import { bugs } from './all.ts';
import { plant } from './bug.ts';
import { catalogued, catchBug, withoutBug } from './catch.ts';
import { decidingEvents } from './deciding-events.test-support.ts';
import { others, proofs, wrongAnswers } from './known-seeds.ts';
import { sampledProofs, testPlantedRuns } from './proof.test-support.ts';

const checked = [
  ...agentProperties,
  ...lockSafety,
  ...barrierSafety,
  ...siblingSafety,
  configurationOrder,
  changeAnswers,
  idleGroupsRest,
  leaderStays,
  removedRetires,
  repairAbstains,
  caughtUpFirst,
  sessionKept,
  clientsSucceed,
  deadWaiterPassedOver,
  waitsEnd,
  keepsMoving,
  replicationAdvances,
  commitsAcknowledged,
  votersWait,
  readsConfirmed,
  invariantsHold,
  recoveryRehearsed,
  givenUpTakenBack,
  ...catalogued('changing-code').properties.filter(({ id }) => id === 'outcomes-kept'),
];
const ids = [...new Set(checked.map((property) => property.id))];

/** Some runs are in two lists. */
const runs = new Map([...proofs, ...wrongAnswers, ...others].map((run) => [run.join(' '), run]));

test('every property of the catalogue has a proof', () => {
  expect(proofs.map(([property]) => property).toSorted()).toEqual(ids.toSorted());
});

test('every planted bug is run, and every deciding event belongs to a run', () => {
  const run = new Set<string>([...runs.values()].map(([, bug]) => bug));
  expect(bugs.map(({ id }) => id).filter((id) => !run.has(id))).toEqual([]);
  expect([...runs.keys()]).toEqual(expect.arrayContaining([...decidingEvents.keys()]));
});

testPlantedRuns(sampledProofs);

describe('the planted bugs', () => {
  test.each(bugs.map((bug) => [bug.id, bug] as const))(
    '%s names properties and scenarios that exist',
    (_, bug) => {
      expect(ids).toEqual(expect.arrayContaining([...bug.breaks]));
      expect(bug.scenarios.map((name) => catalogued(name).name)).toEqual(bug.scenarios);
    },
  );

  test('are caught only by a property that they break', () => {
    const bug = bugs.find((one) => one.id === 'truncate-on-match')!;
    const hunt = { first: 1, seedsMax: 3 };
    expect(catchBug(bug, hunt)).toMatchObject({ property: 'committed-durable', otherFindings: 0 });
    expect(catchBug({ ...bug, breaks: ['monotonic'] }, hunt)).toBeNull();
    expect(withoutBug(bug, hunt)).toEqual([]);
  });
});

test('a bug of the machine does not keep the replicas of own-machine from starting', () => {
  const bug = bugs.find(({ id }) => id === 'key-keeps-old-session')!;
  expect(runSeed(plant(catalogued('own-machine'), bug), 1).findings).toEqual([]);
});
