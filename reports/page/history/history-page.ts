/** The page of a recorded history, as plain data. */
import type { ComparedField } from '../../../properties/data/compared-field.ts';
import type { DrawnFault } from '../html/fault-lane.ts';
import type { PlacedOperation } from '../run-page.ts';

export interface HistoryPage {
  /** The file that it was read from, or the test that recorded it. */
  readonly name: string;
  /** `untested`: no response could have contradicted the model. */
  readonly state: 'linearizable' | 'not-linearizable' | 'undecided' | 'untested';
  /** The verdict in a sentence, without a full stop. */
  readonly sentence: string;
  /** The checker's full result; '' if the sentence says it all. */
  readonly message: string;
  readonly model: string;
  /** The command to check it again, or to type next; null if there is none. */
  readonly command: string | null;
  /** Headings and texts: counts, format, cost. */
  readonly facts: readonly (readonly [heading: string, text: string])[];
  /** Null where it is linearizable, or undecided. */
  readonly violation: HistoryViolation | null;
  /** For transactions: the verdict, such as `Snapshot isolation holds`, and what is wrong. */
  readonly label?: string;
  readonly anomaly?: ShownAnomaly;
  /** Where it is linearizable. Null if the history was not kept. */
  readonly order?: HistoryOrder | null;
  readonly build: { readonly version: string; readonly commit: string; readonly node: string };
}

export interface ShownAnomaly {
  readonly transactions: readonly (ShownOperation & { readonly label: string })[];
  /** Each leads from a transaction to the next one. Empty if the anomaly is no cycle. */
  readonly dependencies: readonly Readonly<Record<'from' | 'to' | 'type' | 'short' | 'sentence', string>>[];
  /** False if only the beginning of a long cycle is shown. */
  readonly isWhole: boolean;
  readonly faults: readonly DrawnFault[];
}

export interface HistoryOrder {
  readonly keys: readonly OrderOfKey[];
  readonly moreKeys: number;
}

/** The first operations on one object, without the failed ones. */
export interface OrderOfKey {
  readonly key: string | null;
  /** False if the search for an order to show ran out of its budget. */
  readonly hasOrder: boolean;
  readonly operations: readonly ShownOperation[];
  readonly leftOut: number;
  readonly faults?: readonly DrawnFault[];
}

export interface HistoryViolation {
  /** Null where the model has one object only. */
  readonly key: string | null;
  /** The operation that no order has a place for. */
  readonly odd: ShownOperation;
  readonly possible: readonly string[];
  /** For a lock or a barrier: the right and the wrong response in a few words, and field by field. */
  readonly response?: {
    readonly expected: string;
    readonly observed: string;
    readonly fields: readonly ComparedField[];
  };
  /** The page's sentence names the wrong element of a collection. */
  readonly namesElement?: boolean;
  /** The smallest history that fails, the last operations of it; and how many there are. */
  readonly smallest: readonly ShownOperation[];
  readonly smallestSize: number;
  /** The same as a file that can be checked by itself; null where it is too large, or cannot be written. */
  readonly smallestText: string | null;
  /**
   * Operations on the same object around the violation, in the order of asking. Empty where the history was
   * not kept.
   */
  readonly around: readonly ShownOperation[];
  readonly leftOut: { readonly before: number; readonly after: number };
  /** The actions of the nemesis near the operations of `smallest`, and near those of `around`. */
  readonly faults?: { readonly smallest: readonly DrawnFault[]; readonly around: readonly DrawnFault[] };
}

/** An operation; `fromUs` and `toUs` tell the order of beginnings and ends, `when` the times. */
export interface ShownOperation extends PlacedOperation {
  readonly when: string;
  readonly outcome: 'ok' | 'failed' | 'unknown';
  /** The operation's number in the order that was found; 0 where it is not in it. */
  readonly place: number;
}
