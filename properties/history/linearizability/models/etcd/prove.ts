/**
 * Cuts a history of etcd that has no valid order down to the operations that prove it, and says what is
 * wrong.
 */
import { countWhile } from '../../../../../core/text/count-while.ts';
import { describeCall } from './describe.ts';
import type { Budget } from './guesser.ts';
import { byReturn, refutedTail, upTo, type Refutation } from './relaxations.ts';
import { hasRevision, isReadOnly, type EtcdOperation } from './requests.ts';
import { claimedRevisions, firstJump } from './revision-order.ts';
import { searchByRevision } from './revision-search.ts';

export interface EtcdProof {
  /** The operation that cannot be linearized. */
  readonly failed: EtcdOperation;
  /** Why, in words that follow a colon. */
  readonly sentence: string;
  /** A part of the history that is not linearizable by itself. */
  readonly history: readonly EtcdOperation[];
}

/** The reads are divided into at most about so many groups, because each group costs a search. */
const groupsOfReadsMax = 64;

export function prove(whole: Refutation, budget: Budget, patience: number): EtcdProof {
  let best = whole;
  /** Takes the operations as the proof if they are refuted. */
  const attempt = (operations: readonly EtcdOperation[]): boolean => {
    const search = searchByRevision(operations, budget, patience);
    if (search.verdict === 'violation') best = { operations, search };
    return search.verdict === 'violation';
  };
  const returned = whole.operations.filter(({ outcome }) => outcome === 'ok').sort(byReturn);
  const fitting = countWhile(returned.length - 1, (i) => !attempt(upTo(whole.operations, returned[i]!)));
  const failed = returned[fitting]!;
  best = refutedTail(best.operations, best.search.reached, budget, patience) ?? best;
  // Leaves out the other reads: all at once, and then in smaller and smaller groups.
  const reads = best.operations.filter((one) => one !== failed && isReadOnly(one.op, one.value));
  for (let size = reads.length; size >= 1 && size * groupsOfReadsMax >= reads.length; size >>= 1) {
    for (let from = 0; from < reads.length; from += size) {
      const group = new Set(reads.slice(from, from + size));
      const rest = best.operations.filter((one) => !group.has(one));
      if (rest.length < best.operations.length) attempt(rest);
    }
  }
  const { operations, search } = best;
  const history = operations.filter((one) => one.outcome === 'ok' || search.guessed.has(one));
  return { failed, sentence: sentenceOf(best, failed), history };
}

const mayLackClient = 'That is also what a history looks like if it lacks a client that has written';

function sentenceOf({ operations, search }: Refutation, failed: EtcdOperation): string {
  const { refusals, guessed, reached } = search;
  const jump = firstJump(operations);
  if (jump !== null) {
    return `the revision rose from ${jump.from} to ${jump.to}, but too few writes had begun to create these revisions. ${mayLackClient}`;
  }
  const refusal = refusals.get(failed.id);
  if (refusal !== undefined) {
    const isGuess = [...guessed].some(({ value }) => value === undefined);
    const otherwise = isGuess
      ? '. No other choice among the writes of unknown outcome explains it either'
      : '';
    return `at revision ${refusal.revision}, ${refusal.why}${otherwise}`;
  }
  const other = operations.findLast(
    (one) => one.outcome === 'ok' && (refusals.get(one.id)?.revision ?? 0) >= reached,
  );
  if (other !== undefined) return `it contradicts the response to process ${describeCall(other)}`;
  const next = reached + 1;
  return hasRevision(failed) && failed.value.revision >= next && !claimedRevisions(operations).has(next)
    ? `no write can have created revision ${next} and left the keys as the responses show them. ${mayLackClient}`
    : 'no order of the listed operations explains all of their responses';
}
