/**
 * Decides one component for which neither the monitor of a collection nor a witness has a verdict. It tries
 * the cheapest method first:
 *
 * 1. the monitor of registers whose writes are distinct;
 * 2. for a short history, a brief search of all orders;
 * 3. a search for one valid order, which proves most correct histories. Where that gets stuck, a search of a
 *    window around that place, which refutes most others. For a model without windows, a brief search of the
 *    whole history takes its place;
 * 4. a search of all orders. It has a budget of its own, so that steps 2 and 3 cannot cost it a verdict.
 */
import type { Operation } from '../../history.ts';
import { OrderSearch } from './linearize.ts';
import type { AnyModel } from '../model.ts';
import { monitorRegister, type RegisterVerdict } from '../monitors/register-monitor.ts';
import { progressEvery, unlessStopped, type OnProgress } from './progress.ts';
import { search } from './search.ts';
import { hasWindows, windowAround, type Window } from '../explain/window.ts';

/** The states that the components of one history may still use. `decide` subtracts what it has used. */
export interface Budget {
  /** For steps 2 and 3. */
  shortcuts: number;
  /** For step 4. */
  fullSearch: number;
  /** Set if a search was stopped for lack of memory: the sentences that say so. */
  whyStopped?: string;
}

/** `states` are those of the method that has decided. */
export type Decision = { readonly verdict: 'ok' | 'undecided'; readonly states: number } | Refutation;

export interface Refutation {
  readonly verdict: 'violation';
  readonly states: number;
  /** An operation that cannot be linearized. */
  readonly failed: Operation;
  /** The part of the history that a search has refuted; `null` if the monitor has decided. */
  readonly part: Window | null;
  readonly monitored?: RegisterVerdict;
}

/** A history of at most this many operations is short, and its first search gets this many states. */
const short = { operations: 500, states: 20_000 };
/** The steps without progress after which the search for one order first stops. Each round has more. */
const firstPatience = 2_000;
const patienceGrowth = 8;

/** Enough for any history whose answers show versions. For others it limits the cost. */
export function defaultMaxStates(operations: number): number {
  return Math.max(4_000_000, 400 * operations);
}

export function decide(
  model: AnyModel,
  operations: readonly Operation[],
  budget: Budget,
  onProgress?: OnProgress,
): Decision {
  const monitored = monitorRegister(model, operations);
  if (monitored !== null) {
    if (monitored.violation === null) return { verdict: 'ok', states: 0 };
    return { verdict: 'violation', states: 0, failed: monitored.violation.failed, part: null, monitored };
  }
  const methods = [
    [searchBriefly, 'shortcuts'],
    [searchOneOrder, 'shortcuts'],
    [searchAll, 'fullSearch'],
  ] as const;
  for (const [method, account] of methods) {
    if (budget[account] < 1) continue;
    const decision = unlessStopped(
      (report) => method(model, operations, budget[account], report),
      onProgress,
    );
    budget[account] -= decision.states;
    // The memory of a stopped method is free again for the next one.
    if (decision.verdict === 'stopped') budget.whyStopped = decision.why;
    else if (decision.verdict !== 'undecided') return decision;
  }
  return { verdict: 'undecided', states: 0 };
}

/** Searches all orders of a short history. A long one stays undecided. */
export function searchBriefly(
  model: AnyModel,
  operations: readonly Operation[],
  maxStates: number,
  onProgress?: OnProgress,
): Decision {
  if (operations.length > short.operations) return { verdict: 'undecided', states: 0 };
  return searchAll(model, operations, Math.min(maxStates, short.states), onProgress);
}

function searchAll(
  model: AnyModel,
  operations: readonly Operation[],
  maxStates: number,
  onProgress?: OnProgress,
): Decision {
  const result = search(model, operations, maxStates, {}, onProgress);
  const states = Math.min(result.states, maxStates);
  if (result.verdict !== 'violation') return { verdict: result.verdict, states };
  return {
    verdict: 'violation',
    states,
    failed: operations[result.failed]!,
    part: { operations, opening: null },
  };
}

function searchOneOrder(
  model: AnyModel,
  operations: readonly Operation[],
  maxStates: number,
  onProgress?: OnProgress,
): Decision {
  const orders = new OrderSearch(model, operations);
  let inWindows = 0;
  const left = (): number => maxStates - orders.steps - inWindows;
  for (let patience = firstPatience; left() > 0 && !orders.isExhausted;) {
    const before = orders.steps;
    const until = before + Math.min(left(), progressEvery);
    if (orders.run(until, patience) !== null) return { verdict: 'ok', states: orders.steps + inWindows };
    onProgress?.(orders.steps - before);
    if (orders.steps > until) continue;
    patience *= patienceGrowth;
    const states = Math.min(left(), patience);
    if (states < 1) break;
    const local = hasWindows(model)
      ? searchWindows(model, operations, orders.stuckAt, states, onProgress)
      : searchAll(model, operations, states, onProgress);
    inWindows += local.states;
    if (local.verdict !== 'undecided') return { ...local, states: orders.steps + inWindows };
  }
  return { verdict: 'undecided', states: Math.min(maxStates, orders.steps + inWindows) };
}

/** Tries to refute wider and wider windows around the return at `time`. */
export function searchWindows(
  model: AnyModel,
  operations: readonly Operation[],
  time: number,
  maxStates: number,
  onProgress?: OnProgress,
): Decision {
  let states = 0;
  for (const radius of hasWindows(model) ? [0, 16, 128] : []) {
    if (states >= maxStates) break;
    const part = windowAround(model, operations, time, radius);
    const result = searchAll(model, part.operations, maxStates - states, onProgress);
    states += result.states;
    if (result.verdict === 'violation') return { ...result, states, part };
  }
  return { verdict: 'undecided', states };
}
