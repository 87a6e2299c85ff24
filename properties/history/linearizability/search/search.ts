/**
 * Searches for a linearization of one component. It first uses later answers to resolve operations of unknown
 * result (hindsight.ts), and then advances the configurations (frontier.ts) from return to return. The first
 * pass uses a beam, which proves most correct histories. If that does not decide, or not exactly, a second
 * pass keeps all configurations.
 *
 * For a violation, the result includes the first return that cannot be linearized, the states that were
 * possible there, and which operations of unknown result affected the search.
 */
import type { Operation } from '../../history.ts';
import type { Action } from './action.ts';
import { eventsOf } from './events.ts';
import { type Bounds, everyTechnique, type Techniques } from './techniques.ts';
import { Frontier } from './frontier.ts';
import { inHindsight } from './hindsight.ts';
import { nameOfLike, type AnyModel } from '../model.ts';
import type { OnProgress } from './progress.ts';

export type { Techniques } from './techniques.ts';

/**
 * The result of a search. `states` measures its work: visited configurations and their possible successors.
 */
export type SearchResult =
  | { readonly verdict: 'ok' | 'undecided'; readonly states: number }
  | {
      readonly verdict: 'violation';
      readonly states: number;
      /** The position of the operation that cannot be linearized. */
      readonly failed: number;
      /** False: an earlier operation may already be impossible to linearize. */
      readonly isFirst: boolean;
      /** The states in which it was tried, without repetition. */
      readonly possible: readonly unknown[];
      /** More such states, to which only operations of unknown result lead, and which no answer confirms. */
      readonly supposed: readonly unknown[];
      /** By position: false for an operation of unknown result that does not affect the search. */
      readonly bearing: readonly boolean[];
    };

/** The number of configurations kept in the first pass. */
const beam = 64;
/**
 * The greatest number of configurations visited at one return, in the first and in the second pass. It limits
 * memory.
 */
const visitedInBeam = 1_000;
const visitedMax = 2_000_000;

/**
 * Searches one component.
 *
 * @param operations of one component, without failed ones. An operation of unknown result that has a value
 *   can only take effect with that result
 * @param maxStates budget of work, at least 1: see `states` of the result
 * @param without techniques to switch off
 * @param onProgress called regularly
 * @param doubted position of a completed operation whose answer must not be used in advance, so that no other
 *   operation is blamed if it is wrong; −1: none
 */
export function search(
  model: AnyModel,
  operations: readonly Operation[],
  maxStates: number,
  without: Partial<Techniques> = {},
  onProgress?: OnProgress,
  doubted = -1,
): SearchResult {
  const use = { ...everyTechnique, ...without };
  const foreseen = use.hindsight ? (model.foresee?.(operations, doubted) ?? operations) : operations;
  // If the model has `reaches`, the search finds the same conclusions anyway.
  const isHelpful = use.hindsight && model.reaches === undefined;
  const hindsight = inHindsight(model, foreseen, isHelpful, doubted);
  const events = eventsOf(hindsight.operations);
  const returns = new Array<number>(operations.length).fill(0);
  for (let i = 0; i < events.length; i += 1) if ((events[i]! & 1) === 1) returns[events[i]! >>> 1] = i;

  /**
   * Processes events as long as configurations survive. `isExact`: the result would be the same without a
   * beam.
   */
  const follow = (bounds: Bounds): { result: SearchResult; isExact: boolean } => {
    const frontier = new Frontier(model, bounds, use, onProgress, true);
    const actions = new Array<Action | null>(operations.length).fill(null);
    for (const event of events) {
      const position = event >>> 1;
      const { op, value, outcome } = hindsight.operations[position]!;
      const isRanked = position !== doubted;
      if ((event & 1) === 0) {
        const name = (): string =>
          use.symmetry ? nameOfLike([hindsight.alike(position), value], value) : String(position);
        actions[position] =
          outcome === 'ok'
            ? frontier.invoke(op, value, returns[position]!, isRanked)
            : frontier.invokeUnknown(op, value, name, isRanked);
        continue;
      }
      const passage = frontier.return(actions[position]!);
      if (passage === 'survived') continue;
      const states = frontier.work;
      if (passage === 'spent') return { result: { verdict: 'undecided', states }, isExact: false };
      frontier.spreadUse();
      const isFirst = !frontier.wasSplit;
      const result: SearchResult = {
        verdict: 'violation',
        states,
        failed: hindsight.shownBy(position),
        isFirst,
        possible: frontier.possible(),
        supposed: frontier.supposed(),
        bearing: hindsight.operations.map((o, p) => o.outcome === 'ok' || actions[p]?.isUseful === true),
      };
      return { result, isExact: isFirst };
    }
    const isExact = frontier.isProved;
    return { result: { verdict: isExact ? 'ok' : 'undecided', states: frontier.work }, isExact };
  };

  const first = follow({ maxStates, beam, maxVisited: visitedInBeam });
  const { states } = first.result;
  if (first.isExact || states >= maxStates) return first.result;
  const { result } = follow({ maxStates: maxStates - states, beam: Infinity, maxVisited: visitedMax });
  // A refutation in the first pass stays valid, even if the second pass does not find its beginning.
  const reported = result.verdict === 'undecided' ? first.result : result;
  return { ...reported, states: states + result.states };
}
