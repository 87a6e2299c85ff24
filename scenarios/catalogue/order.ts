/**
 * The order in which the catalogue runs. It decides how soon `run --fail-fast` finds a bug, but not what is
 * tried: every scenario runs once for each seed.
 */
import type { Scenario } from '../engine/author/scenario.ts';

/** A seed of these is cheap, or it sends requests that the first scenario of its subject does not. */
const early: readonly string[] = [
  'leader-isolated',
  'smallest-groups',
  'changes-undone',
  'lease-drift',
  'zombie-changes',
  'falling-asleep',
  'one-link-down-asleep',
  'copies-on-bad-disks',
  'changes-asked-again',
  'changes-interrupted',
  'waiters-die',
  'waits-cancelled',
  'barrier-churn',
  'duplicated-and-reordered',
  'removed-stay-up',
  'removed-go-away',
  'corrupt-minority',
  'empty-logs',
  'long-pause',
  'lossy-and-slow',
];

/** These mostly repeat an earlier scenario with other numbers, or a seed costs as much as several others. */
const late: readonly string[] = [
  'busy-clients',
  'connections-break',
  'flapping-links',
  'late-copies',
  'drifting-clocks',
  'minority-restarts',
  'failing-disks',
  'rotting-snapshots',
  'all-replaced-at-once',
  'coordination-in-slices',
  'coordination-chaos',
  'seven-nodes',
  'lease-reads-drift-beyond',
  'lease-drift-beyond',
  'reentrant-holder-dies',
  'zombie-outside',
  'steady-state',
  'standard-chaos',
  'shared-journal',
  'many-groups',
  'transfer-under-load',
  'three-groups',
  'growing-latency',
  'fifty-one-nodes',
  'keys-full',
  'session-storm',
  'odd-requests',
  'inspected-replicas',
  'members-come-and-go',
  'older-replica',
  'hasty-holder',
];

/** The first scenario of each subject leads. Between the early and the late ones, the subjects take turns. */
export function inRunOrder(subjects: readonly (readonly Scenario[])[]): readonly Scenario[] {
  const listed = [...early, ...late];
  const turns = subjects
    .flatMap((subject) =>
      subject.filter(({ name }) => !listed.includes(name)).map((scenario, turn) => ({ scenario, turn })),
    )
    .sort((a, b) => a.turn - b.turn);
  const named = (names: readonly string[]): Scenario[] =>
    names.flatMap((name) => subjects.flat().filter((scenario) => scenario.name === name));
  return [
    ...turns.filter(({ turn }) => turn === 0).map(({ scenario }) => scenario),
    ...named(early),
    ...turns.filter(({ turn }) => turn > 0).map(({ scenario }) => scenario),
    ...named(late),
  ];
}
