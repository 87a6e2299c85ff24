/** The timeline of a violation as plain data. */
import type { Mistake } from '../../properties/data/mistake.ts';
import { hostName, type RunHosts } from '../../properties/run/hosts.ts';

/** The number of steps of a timeline. It has fewer if the causal past has, and more if more must stay. */
export const timelineStepsMin = 5;
export const timelineStepsMax = 12;
/** The same for a property without evidence, whose timeline also follows a value through the messages. */
export const ownStepsMax = 16;
/** The same for a small run of programs, which is shown whole. */
export const programStepsMax = 25;
/** The same if it also shows the writes to the key of a lock. No timeline is longer. */
export const lockStepsMax = 200;
/** The same for the short form of a failure. */
export const keyStepsMax = 10;
/**
 * The same for a finding that cites messages of Raft, whose votes and acknowledgements take steps of their
 * own.
 */
export const raftKeyStepsMax = 15;
/**
 * Reports wrap a long step, because its reason usually comes last. This bound is only for a process that puts
 * a whole document into a step. No sentence of ours comes near it.
 */
export const stepTextMax = 2_000;
/** The reason why the timeline contains a step: see `rules.ts`. */
export type TimelineRule =
  | 'conflict'
  | 'operation'
  | 'entry'
  | 'election'
  | 'host'
  | 'fault'
  | 'object'
  | 'message'
  | 'near';

/** One step of the timeline that leads to a violation. */
export interface TimelineStep {
  /** From 1. */
  readonly number: number;
  /** Number of the event. */
  readonly seq: number;
  /** Virtual microseconds. */
  readonly at: number;
  /** The host that did it; `null` for a fault of the plan. */
  readonly node: number | null;
  /** The host's action, as the rest of a sentence that begins with its name. */
  readonly text: string;
  readonly rule: TimelineRule;
  /** Experiments have shown that the violation goes if this step is moved or removed. At most one has it. */
  readonly decides?: true;
  /** The message that broke a rule of Raft, with which the finding opens. At most one step has it. */
  readonly isMistake?: true;
  /** The line of a program that led to it: `shop.ts:14`. */
  readonly place?: string;
  /** The line within a package that did it: `undici/lib/core/request.js:332`. */
  readonly within?: string;
  /** The line of a package that called the program's function: a queue, a cache, a retry. */
  readonly wrapper?: string;
  /** A letter for the call or request that it belongs to, if the timeline has several. */
  readonly strand?: string;
  /** No report may leave it out: see `deciding-steps.ts`. @internal */
  readonly isRequired?: true;
  /** The short form of a failure leaves it out. */
  readonly isMinor?: true;
  /** Beside another run: that run lacks this step, or the cause names it. */
  readonly differs?: true;
  /** The number of steps right before this one that the timeline leaves out. */
  readonly skipped?: number;
  /** Only the last step may have it: what the whole run says about the lines to change. @internal */
  readonly mistake?: PlacedMistake;
  /** Only the last step may have it: each server's `describe()` at the violation. @internal */
  readonly states?: readonly ServerState[];
  /** Only beside `states`, if those were too large to record throughout: since when they were. @internal */
  readonly statesFromUs?: number;
  /** The message that it received in this step: its sender, its label, and the event that sent it. */
  readonly message?: { readonly from: number; readonly label: string; readonly seq: number };
  /** A sequence diagram draws this arrow for the step. A step without one is drawn as a note. @internal */
  readonly arrow?: StepArrow;
  /** @internal */
  readonly dispensable?: DispensableParts;
}

export interface ServerState {
  readonly node: number;
  /** `status normal, view 3` */
  readonly text: string;
}

/** Who sent what to whom in a step. */
export interface StepArrow {
  /** The numbers of the sending and the receiving host. */
  readonly from: number;
  readonly to: number;
  /** A message that arrived and is no response counts as a request. */
  readonly kind: 'request' | 'response' | 'lost';
  /** What was sent, without the names of the two hosts: `GET price → 100`. */
  readonly text: string;
}

/** Exact pieces of a step's text, which a report may drop or cut first when the text does not fit. */
export interface DispensableParts {
  /** ` (connection 2, in a transaction)` */
  readonly connection?: string;
  /** `, sent at 1.204 s` */
  readonly sentAt?: string;
  /** A statement or command that the server refused. Its error matters more than its full text. */
  readonly failedRequest?: string;
}

export interface PlacedMistake extends Mistake {
  /** The main one first. */
  readonly places: readonly string[];
}

/**
 * The steps that led to a violation: about twelve, or 16 if its property gave no evidence, or 25 in a small
 * run of programs. If processes have `describe()`, there are about 25. If a lock was granted twice, the
 * writes to its key are added to these.
 */
export type Timeline = readonly TimelineStep[];

/** Whether the finding rests on this step. A report that lacks room may only shorten or drop other steps. */
export function isDeciding({
  rule,
  decides,
  isMistake,
}: Pick<TimelineStep, 'rule' | 'decides' | 'isMistake'>): boolean {
  return rule === 'conflict' || decides === true || isMistake === true;
}

/** Whether a report that lacks room must keep this step. It may still shorten one that is not deciding. */
export function mustStay(step: Pick<TimelineStep, 'rule' | 'decides' | 'isMistake' | 'isRequired'>): boolean {
  return isDeciding(step) || step.isRequired === true;
}

/** Empty unless the processes of a user's protocol have `describe()`. */
export function statesIn(timeline: Timeline = []): readonly ServerState[] {
  return timeline.at(-1)?.states ?? [];
}

/** A step as a sentence: `n2 voted for n1 in term 3`. */
export function timelineSentence({ node, text, strand }: TimelineStep, run: RunHosts): string {
  const sentence = node === null ? text : `${hostName(node, run)} ${text}`;
  return strand === undefined ? sentence : `[${strand}] ${sentence}`;
}

/** A place without its folder, which the reader knows: `shop.ts:14`. */
export function fileAndLine(place: string): string {
  return place.slice(place.lastIndexOf('/') + 1);
}

/** The lines of code of a step: the program's own, then those of packages. */
export function placesOf({ place, within, wrapper }: TimelineStep): readonly string[] {
  return [
    ...(place === undefined ? [] : [fileAndLine(place)]),
    ...(within === undefined ? [] : [within]),
    ...(wrapper === undefined ? [] : [`called by ${wrapper}`]),
  ];
}

/** A fault that killed a process while it worked on a call. */
export interface Kill {
  readonly episode: number;
  readonly host: number;
  readonly atUs: number;
  readonly call: number;
}

/** The calls and crashes that a timeline is about. A smaller run needs these, and perhaps no others. */
export interface TimelineCalls {
  /** The ids of operations, as in `invoked`. */
  readonly ids: readonly number[];
  /** When the last of them began. */
  readonly fromUs: number;
  /** The operations that ran at the same time. */
  readonly beside: readonly number[];
  /** Faults that killed a process while it worked on one of the calls, the latest first. */
  readonly kills: readonly Kill[];
}
