/**
 * The result of each property in each scenario, and of the scenario's coverage: the cells of JUnit's cases
 * and of Markdown's table.
 */
import { isSkipped } from './selection.ts';
import type { ScenarioTally, ViolationKind } from './tally.ts';
import { checkedIn, uncheckedIn, type CheckedProperty } from './unchecked.ts';
import { coverageChecked, inWords, missedIn, untestedIn, untriedIn } from './untested.ts';

/** Readers look for these first, so no table folds them into a column with others. */
const headlineProperties = [
  'election-safety',
  'log-matching',
  'fencing-monotonic',
  'no-stale-write',
  'fences-in-order',
  'card-fencing',
  'barrier-not-early',
  'barrier-not-late',
  'barrier-one-outcome',
  'cascade-order',
  'linearizable-barrier',
];

/** Election safety, log matching, and the properties of fencing and of barriers. */
export function hasOwnColumn(property: string): boolean {
  return headlineProperties.includes(property);
}

interface Violated {
  readonly state: 'violated';
  /** The first of `kinds`. */
  readonly kind: ViolationKind;
  readonly kinds: readonly ViolationKind[];
  /** How many seeds have one of them. */
  readonly seeds: number;
}

/** The result of a property in a scenario. An undecided or disabled property never counts as held. */
export type Cell = { readonly property: string } & (
  | Violated
  /** Searches that ran out of budget; none where no seed was run at all. */
  | { readonly state: 'undecided'; readonly searches: readonly { seed: number; message: string }[] }
  /** It was on, but had nothing to check. */
  | { readonly state: 'unchecked'; readonly why: string }
  /** In every seed. */
  | { readonly state: 'switched-off'; readonly assumes: readonly string[] }
  /** All its findings are known ones. */
  | { readonly state: 'known'; readonly seeds: number }
  /** `offIn`: seeds in which it was switched off; it held in the others. */
  | {
      readonly state: 'held';
      readonly offIn: number;
      readonly assumes: readonly string[];
      readonly checked?: CheckedProperty;
    }
);

/**
 * The cells of a scenario: its properties in their order, then others that were violated (of a process that
 * died, say).
 */
export function cellsOf(tally: ScenarioTally): readonly Cell[] {
  const { about, kinds, known = [], undecided } = tally;
  const more = [...kinds, ...known, ...undecided].map(({ property }) => property);
  const idle = untestedIn(tally).find(({ isIdle }) => isIdle);
  return [...new Set([...about.properties, ...more])].map((property): Cell => {
    const cell = cellOf(tally, property);
    // No rule has passed in runs that did not do their work.
    return cell.state === 'held' && idle !== undefined
      ? { property, state: 'unchecked', why: `Too little was tested: ${idle.why}.` }
      : cell;
  });
}

/** As `cellsOf`, with one cell for each kind of violation. */
export function cellsByKind(tally: ScenarioTally): readonly Cell[] {
  return cellsOf(tally).flatMap((cell): Cell | Cell[] =>
    cell.state === 'violated' ? cell.kinds.map((kind) => ({ ...cell, kind })) : cell,
  );
}

function cellOf(tally: ScenarioTally, property: string): Cell {
  const kinds = tally.kinds.filter((one) => one.property === property);
  const seeds = new Set(kinds.flatMap((one) => one.seeds)).size;
  if (kinds.length > 0) return { property, state: 'violated', kind: kinds[0]!, kinds, seeds };
  if (isSkipped(tally))
    return { property, state: 'unchecked', why: 'No seed had a test that --changed selects.' };
  const searches = tally.undecided.filter((one) => one.property === property);
  if (searches.length > 0 || tally.seeds === 0) return { property, state: 'undecided', searches };
  const knownIn = new Set(tally.known?.flatMap((one) => (one.property === property ? one.seeds : [])));
  if (knownIn.size > 0) return { property, state: 'known', seeds: knownIn.size };
  const unchecked = uncheckedIn(tally).find((one) => one.property === property);
  if (unchecked !== undefined) return { property, state: 'unchecked', why: unchecked.why };
  const offIn = tally.switchedOff.find((off) => off.property === property)?.seeds ?? 0;
  const assumes = tally.about.assumptions.find((one) => one.property === property)?.assumes ?? [];
  const checked = checkedIn(tally).find((one) => one.property === property);
  return offIn === tally.seeds
    ? { property, state: 'switched-off', assumes }
    : { property, state: 'held', offIn, assumes, ...(checked && { checked }) };
}

/**
 * Whether a scenario tried all that it names; it is not checked before its `minSeeds`. Null where it names
 * nothing.
 */
export type Coverage =
  | { readonly state: 'met' }
  | { readonly state: 'missed' | 'unchecked'; readonly untried: readonly string[] };

export function coverageOf(tally: ScenarioTally): Coverage | null {
  const missed = missedIn(tally).map(inWords);
  if (missed.length > 0) return { state: 'missed', untried: missed };
  if (Object.keys(tally.faults).length + Object.keys(tally.goalHits).length === 0) return null;
  return coverageChecked(tally) ? { state: 'met' } : { state: 'unchecked', untried: untriedIn(tally) };
}
