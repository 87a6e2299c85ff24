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
const chunk = (index = 1): Step => ({ kind: 'chunkSent', follower: 1, term: 1, index, size: 900 });
const holds = (held: number): Step => ({ kind: 'chunkAnswered', follower: 1, term: 1, held });
const append = { kind: 'appendSent', follower: 1, term: 1, prev: 0 };
/** These steps follow each other at intervals of a second. */
const busy = (...steps: Step[]): Step[] => steps.flatMap((step) => [step, 1, heartbeat]);
const writes =
  (index: number): Step =>
  (run) =>
    [0, 1, 2].forEach((node) => run.append(node, index, 1).apply(node, index, 1));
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
  ['endless elections', 'no-leader', [stepsDown, ...busy(...Array<Step>(12).fill(campaigns))]],
  [
    'leaders that never commit',
    'no-commit',
    Array.from({ length: 13 }, (_, i) => [stepsDown, 0.1, { kind: 'leaderElected', term: i + 2 }]).flat(),
  ],
  ['endless appends', 'not-applied', [...behind, ...busy(append, append, append, append)]],
  [
    'a snapshot that starts again and again',
    'not-applied',
    [...behind, chunk(), ...busy(holds(300), holds(0), holds(300), holds(0), holds(300))],
  ],
  [
    'one snapshot after the other',
    'not-applied',
    [...behind, ...busy(chunk(1), chunk(2), chunk(3), chunk(4))],
  ],
  [
    'a read that waits while later entries are applied',
    'silent-member',
    [read, ...busy(...[1, 2, 3, 4, 5, 6, 7].map(writes))],
  ],
  ['a read without a response', 'silent-member', [read, 3]],
])('reports %s', (_, rule, steps) => {
  expect(rulesBroken(keepsMoving, steps)).toEqual([rule]);
});

test.each<[string, Step[]]>([
  [
    'a member that gets its snapshot slowly',
    [...behind, chunk(), ...busy(holds(100), holds(200), holds(300), holds(400))],
  ],
  ['a member that has caught up', [...behind, 2, applies(1), 9]],
  ['a standstill during a fault', [fault(2), ...behind, 9]],
  [
    'a standstill while a member is down',
    [...behind, (run) => run.see(2, { kind: 'crashed', power: false }), 9],
  ],
  ['a host that has not started its member', [atN1({ kind: 'started' }), read, 9]],
  ['a member that its host has stopped', [read, atN1({ kind: 'memberRemoved' }), 9]],
  ['elections that take long', [stepsDown, ...busy(campaigns, campaigns, campaigns)]],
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
  expect(checkedIn([stepsDown, ...busy(campaigns, campaigns, campaigns)])).toEqual([0]);
});

test('says which snapshot is on its way', () => {
  const [finding] = coreRun(keepsMoving, [...behind, chunk(), holds(300), 4]).watchers.findings;
  expect(finding?.message).toContain('A snapshot up to entry 1 is on its way to n1: 300 of 900 bytes.');
});
