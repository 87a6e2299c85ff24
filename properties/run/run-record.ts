/**
 * A recorded run: columns of steps and messages, with the observations of hosts. It is plain data, compact
 * enough for runs of millions of events.
 *
 * A step is what one host did during one event of the world: it received a message, a timer fired, an fsync
 * finished, or a fault took it down. An event is a step of one host, except for faults, which may be steps of
 * several hosts or of none.
 */
import type { Observation } from '../../core/observe.ts';
import { countWhile } from '../../core/text/count-while.ts';
import type { RunHosts } from './hosts.ts';
import type { RecordedState, StateSpan } from './states.ts';
import type { Traits } from '../data/traits.ts';

/** Steps in the order of the run. All columns have the same length. */
export interface StepColumns {
  /** Number of the event. */
  readonly seq: readonly number[];
  /** Virtual microseconds. */
  readonly at: readonly number[];
  readonly host: readonly number[];
  /** `deliver`, `timer`, `fsynced`, `start`, `fault` … */
  readonly kind: readonly string[];
  /** The index of the received message in the columns of messages; -1: none. */
  readonly message: readonly number[];
}

/** Messages in the order in which they were sent. */
export interface MessageColumns {
  /** The step during which it was sent. */
  readonly step: readonly number[];
  readonly to: readonly number[];
  /** The message's number on its link, from 1. With sender and receiver, this identifies it. */
  readonly number: readonly number[];
  /** The number of copies that were sent; 0: lost. */
  readonly copies: readonly number[];
  /** The message's type in one word: `append`. */
  readonly label: readonly string[];
}

/** A copy of a message has reached a host that did not handle it then. */
export interface MissedCopy {
  /** The index of the message. */
  readonly message: number;
  readonly atUs: number;
  /** A copy waits at a paused host. The other two reasons lose it. */
  readonly why: 'paused' | 'down' | 'damaged';
}

/** The possible changes of a server's log. `LogColumns.change` holds indexes of this list. */
export const logChanges = ['appended', 'truncated', 'committed', 'applied', 'restored'] as const;

/**
 * All changes of the servers' logs. (The observations of these changes are too many to keep.) In the order of
 * the run; all columns have the same length.
 */
export interface LogColumns {
  readonly step: readonly number[];
  readonly group: readonly number[];
  /** Index in `logChanges`. */
  readonly change: readonly number[];
  /**
   * `appended`: the entries after the log's last one up to this one, all of `term`. `truncated`: this entry
   * and all later ones were removed. `committed`, `applied`: all entries up to this one. `restored`: a
   * snapshot covers all entries up to this one, and the log has none after it.
   */
  readonly index: readonly number[];
  /** The entry's term; 0: none. */
  readonly term: readonly number[];
}

/** An observation of a host in a step. */
export interface ObservedStep {
  readonly step: number;
  readonly group: number;
  readonly observation: Observation;
}

/** A fault of the plan, from the event that began it. */
export interface RecordedFault {
  readonly fault: string;
  readonly hosts: readonly number[];
  readonly seq: number;
  readonly fromUs: number;
  /** Infinity: it lasts. */
  readonly toUs: number;
  /** The event that ended it. */
  readonly endSeq?: number;
  /** The fault's number in the plan, and the amounts that the plan gives it. */
  readonly episode?: number;
  readonly args?: { readonly [name: string]: number | readonly number[] };
  /** One-way links, `[from, to]`, that were cut; null: unknown. */
  readonly cut: readonly (readonly [from: number, to: number])[] | null;
}

/** A run, or its beginning. */
export interface RunRecord extends RunHosts {
  readonly scenario: string;
  readonly seed: number;
  /** Those of its system. @internal */
  readonly traits?: Traits | undefined;
  readonly hosts: number;
  /** The number of events, and the time of the last one in virtual microseconds. */
  readonly events: number;
  readonly untilUs: number;
  readonly steps: StepColumns;
  readonly messages: MessageColumns;
  /**
   * Observations stand in the order of their steps. At the beginning of a long run, frequent kinds (of every
   * entry and every fsync) are left out.
   */
  readonly observations: readonly ObservedStep[];
  readonly faults: readonly RecordedFault[];
  /** The number of faults in the plan, of which the last ones may not have begun. @internal */
  readonly plannedFaults?: number | undefined;
  readonly log: LogColumns;
  /** The text of each step in a trace. A long run keeps only the last ones. */
  readonly texts: ReadonlyMap<number, string>;
  /** The texts of lost messages, by index. A long run keeps only the last ones. */
  readonly lostTexts: ReadonlyMap<number, string>;
  /** By index, for messages that a sender may repeat: the index of the first one. */
  readonly firstCopies: ReadonlyMap<number, number>;
  /** In the order of the run. @internal */
  readonly missed?: readonly MissedCopy[] | undefined;
  /**
   * In the order of their steps. Absent unless processes of a user's protocol have `describe()`. @internal
   */
  readonly states?: readonly RecordedState[] | undefined;
  /** Large states are recorded only for a part of the run. Absent: for all of it. @internal */
  readonly stateSpan?: StateSpan | undefined;
  /** By the lines of compiled files that its notes name: those of their sources. @internal */
  readonly sourceLines?: ReadonlyMap<string, string> | undefined;
  /** If this record is only the beginning of a run: the record of all of it. @internal */
  readonly whole?: RunRecord | undefined;
}

/**
 * A record that the recorder has made, or one that a program has written without its two newer maps. Their
 * type is `any`, because only that lets one program leave them out and another read them without a check.
 */
export interface AnyRunRecord extends Omit<RunRecord, 'lostTexts' | 'firstCopies'> {
  /* eslint-disable @typescript-eslint/no-explicit-any */
  readonly lostTexts?: any;
  readonly firstCopies?: any;
  /* eslint-enable @typescript-eslint/no-explicit-any */
}

/**
 * The end of whatever lasts until the end of the run. It is after the last instant, so that it differs from
 * the end of something that ended in the last event.
 */
export function behindEnd({ untilUs }: Pick<RunRecord, 'untilUs'>): number {
  return untilUs + 1;
}

export function observationsOf({ observations }: RunRecord, step: number): readonly ObservedStep[] {
  const from = countWhile(observations.length, (i) => observations[i]!.step < step);
  let to = from;
  while (observations[to]?.step === step) to += 1;
  return observations.slice(from, to);
}
