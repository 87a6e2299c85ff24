import { expect, test } from 'vitest';
import { coreRun, rulesBroken, type Step } from './core-run.test-support.ts';
import { keepsMoving } from './keeps-moving.ts';

const atN1 =
  (observation: Step & object): Step =>
  (run) =>
    run.see(1, observation as never);
const heartbeat = atN1({ kind: 'heartbeatArrived', leader: 0, term: 1 });
const applies =
  (node: number): Step =>
  (run) =>
    run.apply(node, 1, 1);
/** n1 alone has not applied the committed entry. The bound is a little over 2 s. */
const behind: Step[] = [
  (run) => run.append(0, 1, 1).commit(0, 1, 1, true),
  applies(0),
  applies(2),
  0.2,
  heartbeat,
];
const chunk = { kind: 'chunkSent', follower: 1 };
const fault = (...targets: number[]): Step => ({ kind: 'faultStarted', episode: 1, fault: 'pause', targets });
const faultEnds = { kind: 'faultEnded', episode: 1, fault: 'pause' };
const stepsDown = { kind: 'steppedDown', term: 1, reason: 'check-quorum' };
const campaigns = atN1({ kind: 'campaigned', term: 2, pre: true });
const read = atN1({
  kind: 'attemptArrived',
  client: 3,
  attempt: 1,
  type: 'read',
  patienceUs: 0,
  watched: null,
});

test.each<[string, string, Step[]]>([
  ['a member that is sent nothing', 'not-applied', [...behind, 3]],
  ['that, although a client has a fault', 'not-applied', [fault(3), ...behind, 3]],
  ['that, after a fault', 'not-applied', [fault(1), ...behind, 9, faultEnds, 3]],
  ['that, although it campaigns', 'not-applied', [...behind, 2, campaigns, 2, campaigns, 1]],
  ['a group in which nobody campaigns', 'no-leader', [stepsDown, 3]],
  ['a read without a response', 'silent-member', [read, 3]],
])('reports %s', (_, rule, steps) => {
  expect(rulesBroken(keepsMoving, steps)).toEqual([rule]);
});

test.each<[string, Step[]]>([
  ['a member that gets its snapshot slowly', [...behind, 2, chunk, 2, chunk, 2, chunk, 2]],
  ['a member that has caught up', [...behind, 2, applies(1), 9]],
  ['a standstill during a fault', [fault(2), ...behind, 9]],
  [
    'a standstill while a member is down',
    [...behind, (run) => run.see(2, { kind: 'crashed', power: false }), 9],
  ],
  ['a host that has not started its member', [atN1({ kind: 'started' }), read, 9]],
  ['a member that its host has stopped', [read, atN1({ kind: 'memberRemoved' }), 9]],
  ['elections that take long', [stepsDown, 2, campaigns, 2, campaigns, 2]],
])('accepts %s', (_, steps) => {
  expect(rulesBroken(keepsMoving, steps)).toEqual([]);
});

test('has checked nothing in a run that ends with its faults, or in elections', () => {
  const checkedIn = (steps: Step[]) =>
    Object.values(coreRun(keepsMoving, steps).watchers.counters.taken()?.['checked'] ?? {});
  expect([checkedIn([fault(1), 9, faultEnds, 1]), checkedIn([fault(1), 9, faultEnds, 3])]).toEqual([
    [0],
    [1],
  ]);
  expect(checkedIn([stepsDown, 2, campaigns, 2, campaigns, 1])).toEqual([0]);
});
