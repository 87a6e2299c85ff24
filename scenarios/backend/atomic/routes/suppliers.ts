/** Chooses the routes that may write what a refused request has missed. */
import { isAmong } from '../../../../properties/atomic/areas.ts';
import type { Path } from './paths.ts';

/** What the requests of a route have done so far. */
export interface Trace {
  /** The names of their steps. */
  readonly steps: Set<string>;
  /** The areas that its successes have changed. */
  readonly commits: Set<string>;
}

export interface Read {
  /** The name of its step. */
  readonly name: string;
  readonly areas: readonly string[];
  readonly hasResult: boolean;
  /** Its values and its keys. */
  readonly words: readonly string[];
}

/** With fewer routes, a step that all share may be the work itself. */
const ROUTES_LEAST = 5;
const SAYS_LACK = /^(402|409)|insufficient|enough|balance|funds/i;

/**
 * Nearly every request looks up its session. That says nothing about a refusal, unless the refusal speaks of
 * a lack: the row of a user may hold a balance.
 * @param refusal begins with its status
 */
export function decidingReads(
  reads: readonly Read[],
  refusal: string,
  traces: readonly Trace[],
): readonly Read[] {
  if (traces.length < ROUTES_LEAST || SAYS_LACK.test(refusal)) return reads;
  return reads.filter(({ name }) => 4 * traces.filter(({ steps }) => steps.has(name)).length <= 3 * traces.length);
}

/**
 * A service stops at the first check that fails, so the writers of the last read come first. Then come the
 * routes that act on the same thing: one that has never succeeded may still move it to the next state.
 * @param isLate such a route goes after the other writers of its area
 */
export function suppliersOf(
  refused: Path,
  reads: readonly Read[],
  writing: readonly Path[],
  traces: ReadonlyMap<string, Trace>,
  isLate: (path: Path) => boolean,
): readonly Path[] {
  const others = writing
    .filter((one) => one !== refused && one.method !== 'DELETE')
    .toSorted((a, b) => Number(isLate(a)) - Number(isLate(b)));
  const commitsOf = ({ route }: Path): readonly string[] => [...(traces.get(route)?.commits ?? [])];
  const writers = reads
    .toReversed()
    .flatMap(({ areas }) => others.filter((one) => areas.some((area) => isAmong(area, commitsOf(one)))));
  const thing = refused.parameters.at(-1)?.thing;
  const siblings = others.filter(
    (one) => thing !== undefined && reads.length > 0 && one.parameters.at(-1)?.thing === thing,
  );
  return [...new Set([...writers, ...siblings])];
}
