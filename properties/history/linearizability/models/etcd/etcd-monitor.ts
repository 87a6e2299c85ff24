/** Decides a history of etcd, and finds the first response that cannot be linearized. */
import type { Accepted, GivenUp, Monitor, Refuted } from '../../monitors/monitor.ts';
import type { OnProgress } from '../../search/progress.ts';
import { firstConflict } from './conflicts.ts';
import type { Budget } from './guesser.ts';
import { prove, type EtcdProof } from './prove.ts';
import { asRecorded, byReturn, refutedTail, upTo, type Refutation } from './relaxations.ts';
import type { EtcdOperation } from './requests.ts';
import { searchByRevision } from './revision-search.ts';

/** The steps that a search may take without reaching a higher revision, in the first round. */
const firstPatience = 5_000;
const patienceGrowth = 8;
/** The steps of the searches that explain a violation. */
const explanationStepsMax = 1_000_000;

export const monitorEtcd: Monitor = (operations, maxStates, onProgress) =>
  monitor(operations as readonly EtcdOperation[], maxStates, onProgress);

function monitor(
  operations: readonly EtcdOperation[],
  maxStates: number,
  onProgress?: OnProgress,
): Accepted | Refuted | GivenUp {
  const conflict = firstConflict(operations);
  if (conflict !== null) {
    const { failed, other, sentence } = conflict;
    const before = decide(historyBefore(operations, failed), { left: explanationStepsMax });
    return refutedBy({ failed, sentence, history: [other, failed] }, before, operations, 0);
  }
  const budget = { left: maxStates, onProgress };
  const decision = decide(operations, budget);
  const states = maxStates - Math.max(0, budget.left);
  if (decision.verdict === 'ok') return { verdict: 'ok', order: () => decision.order, states };
  if (decision.verdict === 'undecided') return { verdict: 'undecided', states };
  // A tail believes the first response about each key. If that one is wrong, the proof blames a later one.
  const proving = { left: explanationStepsMax };
  const blaming = { left: explanationStepsMax };
  for (let refuted = decision; ;) {
    const proof = prove(refuted.refutation, proving, refuted.patience);
    const before = decide(historyBefore(operations, proof.failed), blaming);
    if (before.verdict !== 'violation') return refutedBy(proof, before, operations, states);
    refuted = before;
  }
}

type Decision =
  | { readonly verdict: 'ok'; readonly order: readonly EtcdOperation[] }
  | { readonly verdict: 'violation'; readonly refutation: Refutation; readonly patience: number }
  | { readonly verdict: 'undecided' };

/**
 * A search that fails has to try all guesses about writes of unknown outcome, also those long before the
 * wrong response. So where a search is stuck, short tails of the history are tried before it gets more
 * patience.
 */
function decide(operations: readonly EtcdOperation[], budget: Budget): Decision {
  for (let patience = firstPatience; budget.left > 0; patience *= patienceGrowth) {
    const search = searchByRevision(operations, budget, patience);
    if (search.verdict === 'ok') return search;
    const refutation =
      refutedTail(operations, search.reached, budget, patience) ??
      (search.verdict === 'violation' ? { operations, search } : null);
    if (refutation !== null) return { verdict: 'violation', refutation, patience };
  }
  return { verdict: 'undecided' };
}

/** The history at the last return before that of `failed`. */
function historyBefore(
  operations: readonly EtcdOperation[],
  failed: EtcdOperation,
): readonly EtcdOperation[] {
  const earlier = operations.filter((one) => one.outcome === 'ok' && byReturn(one, failed) < 0);
  const last = earlier.sort(byReturn).at(-1);
  return last === undefined ? [] : upTo(operations, last);
}

function refutedBy(
  { failed, sentence, history: proof }: EtcdProof,
  before: Decision,
  operations: readonly EtcdOperation[],
  states: number,
): Refuted {
  const history = asRecorded(proof, operations);
  const hasOrder = before.verdict === 'ok' && before.order.every(({ id }) => id !== failed.id);
  return {
    verdict: 'violation',
    failed: asRecorded([failed], operations)[0]!,
    states,
    isExplained: true,
    order: () => (hasOrder ? asRecorded(before.order, operations) : null),
    proof: () => ({ element: { sentence, operations: history }, history }),
  };
}
