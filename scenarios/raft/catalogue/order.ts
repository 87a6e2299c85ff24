/** The order in which the catalogue runs. It decides how soon `run --fail-fast` finds a bug. */
import type { Scenario } from '../../engine/author/scenario.ts';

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

/** The subjects take turns, so the first seconds of a campaign try each of them. */
export function inRunOrder(subjects: readonly (readonly Scenario[])[]): readonly Scenario[] {
  const turns = subjects.flatMap((subject) =>
    subject.filter(({ name }) => !last.has(name)).map((scenario, turn) => ({ scenario, turn })),
  );
  const early = turns.sort((a, b) => a.turn - b.turn).map(({ scenario }) => scenario);
  return [...early, ...subjects.flat().filter(({ name }) => last.has(name))];
}
