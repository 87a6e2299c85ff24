/**
 * A monitor decides the linearizability of one kind of object much faster than the general search. The
 * problem is NP-hard in general, but it takes O(n log n) time for queues and sets into which each value is
 * put once, because a response then shows which write it depends on (Lee and Mathur, "Efficient
 * decrease-and-conquer linearizability monitoring", 2025; Abdulla et al., "Efficient linearizability
 * monitoring", 2025). The monitor of etcd orders most writes by their revisions, and searches for the rest.
 */
import type { Operation } from '../../history.ts';
import type { WrongElement } from '../history-rules.ts';
import type { OnProgress } from '../search/progress.ts';

/**
 * Decides one component exactly. Returns `null` for a history that only the general search can decide.
 *
 * @param operations as `componentsOf` returns them: none has failed, and none of unknown outcome has a value
 * @param maxStates the budget of a monitor that searches, which reports its work as `states`
 */
export type Monitor = (
  operations: readonly Operation[],
  maxStates: number,
  onProgress?: OnProgress,
) => Accepted | Refuted | GivenUp | null;

/** The monitor of etcd has to search, and has used up its budget. The general search would do no better. */
export interface GivenUp {
  readonly verdict: 'undecided';
  readonly states: number;
}

export interface Accepted {
  readonly verdict: 'ok';
  readonly states?: number;
  /**
   * A valid order of all completed operations, and of those of unknown outcome that took effect in it. A
   * dequeue of unknown outcome is a copy whose `value` is the element that it took.
   */
  order(): readonly Operation[];
}

export interface Refuted {
  readonly verdict: 'violation';
  readonly states?: number;
  /** Whether the proof says all that a search could add to the explanation. Default: no. */
  readonly isExplained?: boolean;
  /** The first operation to return whose response cannot be linearized. */
  readonly failed: Operation;
  /** A valid order of the history before `failed` returned, as in `Accepted`; `null` if none is known. */
  order(): readonly Operation[] | null;
  /** @param refused the operations on this object that are recorded as failed */
  proof(refused: readonly Operation[]): Proof;
}

export interface Proof {
  readonly element: WrongElement;
  /**
   * The history restricted to the elements that matter, which is not linearizable by itself. Removing an
   * element from all operations and responses keeps a linearizable history linearizable, so this restriction
   * cannot invent a violation.
   */
  readonly history: readonly Operation[];
}

/** The element that an `enqueue` or an `add` puts in. */
export function elementOf({ op }: Operation): unknown {
  return (op as { readonly value?: unknown }).value;
}

export function isNamed({ op }: Operation, f: string): boolean {
  return (op as { readonly f: string }).f === f;
}

/** When the operation returned. An operation of unknown outcome may take effect at any later time. */
export function returnOf({ outcome, completedAt }: Operation): number {
  return outcome === 'ok' ? completedAt : Infinity;
}

export function byInvocation(a: Operation, b: Operation): number {
  return a.invokedAt - b.invokedAt || a.id - b.id;
}
