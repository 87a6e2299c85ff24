/** The order in which the catalogue runs. It decides how soon `run --fail-fast` finds a bug. */
import type { Scenario } from '../../engine/author/scenario.ts';

/** A seed of these takes a fraction of the usual time, so they delay the others little. */
const cheap: ReadonlySet<string> = new Set([
  'falling-asleep',
  'one-link-down-asleep',
  'smallest-groups',
  'power-cuts-in-changes',
  'changes-asked-again',
  'removed-stay-up',
  'removed-go-away',
  'any-operator-request',
  'pipelined-requests',
  'empty-logs',
  'long-pause',
  'corrupt-minority',
  'copies-on-bad-disks',
  'lossy-and-slow',
  'duplicated-and-reordered',
  'bridge',
]);

/** A seed of these costs as much as several of the others, or it has no faults of its own. */
const last: ReadonlySet<string> = new Set([
  'steady-state',
  'standard-chaos',
  'transfer-under-load',
  'three-groups',
  'session-storm',
  'keys-full',
  'fifty-one-nodes',
  'many-groups',
  'shared-journal',
]);

/** The first scenario of each subject comes first, then the cheap ones, and then the subjects take turns. */
export function inRunOrder(subjects: readonly (readonly Scenario[])[]): readonly Scenario[] {
  const turns = subjects.flatMap((subject) =>
    subject
      .filter(({ name }) => !last.has(name))
      .map((scenario, turn) => ({ scenario, turn: cheap.has(scenario.name) ? Math.min(turn, 0.5) : turn })),
  );
  const early = turns.sort((a, b) => a.turn - b.turn).map(({ scenario }) => scenario);
  return [...early, ...subjects.flat().filter(({ name }) => last.has(name))];
}
