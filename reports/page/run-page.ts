/**
 * All that the page of a run draws: plain data, made of a recorded run and its finding by `run-page-of.ts`,
 * carried in the page as JSON. The page itself decides nothing about the run: what is reported, selected or
 * left out is decided when this is made.
 *
 * Times are virtual microseconds. `event` is a place in `timeline.events`, not the number of an event of the
 * world. Big parts are columns: all columns of one table have one length.
 */
import type { ComparedField } from '../../properties/data/compared-field.ts';
import type { RunHosts } from '../../properties/run/hosts.ts';
import type { BarrierHistory } from '../../properties/run/barrier-history.ts';
import type { HostSpan } from '../../properties/run/host-states.ts';
import type { LockHistory } from '../../properties/run/lock-history.ts';
import type { MessageFate } from '../../properties/run/message-fates.ts';
import type { RoleSpan } from '../../properties/run/roles.ts';
import type { CheckedProperty } from '../result/unchecked.ts';
import type { Explanation } from '../timeline/explanation.ts';
import type { Timeline } from '../timeline/step.ts';
import type { Detail } from '../../properties/finding.ts';
import type { Traits } from '../../properties/data/traits.ts';

/** Rises when an older page could not be drawn from newer data, or the other way round. */
export const runPageSchemaVersion = 3;

export interface RunPage {
  readonly kind: 'run';
  readonly schema: typeof runPageSchemaVersion;
  readonly about: RunAbout;
  readonly verdict: PageVerdict;
  /** The two observations that do not fit; null where nothing was violated, or they say nothing new. */
  readonly pair: ConflictPair | null;
  readonly steps: Timeline;
  /** The results of runs with one change each. Only runs of programs have them. */
  readonly explanation?: Explanation;
  /** The command that goes on with these experiments, if their budget ended. */
  readonly goOn?: string;
  /** Advice for the user, if transactions that overlap are the cause. */
  readonly isolation?: string;
  /**
   * By step of the timeline, its place in `timeline.events`; -1 where it is none (a fault that was a step of
   * no host).
   */
  readonly stepEvents: readonly number[];
  readonly timeline: Lanes;
  readonly linearizability: PlacedHistory | null;
  /** The work of programs around the violation; absent if the run had none. */
  readonly services?: ServiceWork;
  /** Absent unless the processes of a user's protocol have `describe()`. */
  readonly replicas?: ReplicaTable;
  readonly whatIf: WhatIf | null;
  /** Why not, as the rest of a sentence, where there is more to say than that nobody asked. */
  readonly whatIfLeftOut?: string;
}

export interface ServiceWork {
  readonly calls: readonly ServiceCall[];
  /** Changes of keys, rows and files. Null: there was none. */
  readonly changes: readonly {
    readonly atUs: number;
    readonly server: string;
    /** The program that changed it. */
    readonly by: string;
    readonly key: string;
    readonly before: string | null;
    readonly after: string | null;
  }[];
  readonly lines: readonly {
    readonly atUs: number;
    readonly host: string;
    readonly level: 'log' | 'warn' | 'error';
    readonly text: string;
  }[];
}

/** A client's call, or something that a program did by itself, with all requests that it led to. */
export interface ServiceCall {
  readonly title: string;
  readonly fromUs: number;
  readonly toUs: number;
  /** Each is followed by those that it led to. */
  readonly requests: readonly ServiceRequest[];
  readonly leftOut: number;
}

export interface ServiceRequest {
  readonly depth: number;
  readonly server: string;
  readonly text: string;
  /** Null: there was none. */
  readonly answer: string | null;
  /** The line that sent it: `shop.ts:14`; empty: unknown. */
  readonly place: string;
  readonly fromUs: number;
  readonly toUs: number | null;
  /** Whether the answer arrived. */
  readonly wasHeard: boolean;
  /** The step of the timeline that tells it. */
  readonly step: number | null;
  /** How often it was sent, one after another, with the same answer. */
  readonly times: number;
}

export interface RunAbout extends RunHosts {
  readonly traits?: Traits | undefined;
  readonly scenario: string;
  readonly seed: number;
  /** 12 hex digits; null where the run never ended. */
  readonly hash: string | null;
  readonly version: string;
  readonly commit: string;
  readonly node: string;
  readonly hosts: number;
  /** Servers that the run did not start. */
  readonly absent?: readonly number[];
  /** Events of the whole run, and when it ended. */
  readonly events: number;
  readonly untilUs: number;
  /**
   * Where it was the lowest of several seeds of its scenario that came to this kind of violation in a
   * campaign: of how many; else null.
   */
  readonly failingSeeds: number | null;
  readonly command: string;
  readonly vitestTest: string;
  /**
   * Set if the run was shrunk: how much of the whole run is left, in a sentence, and the command that replays
   * the whole one.
   */
  readonly shrunk?: { readonly sentence: string; readonly command: string };
}

export interface PageVerdict {
  /** Only a run without a violation has these counts. */
  readonly checked?: readonly CheckedProperty[];
  /** The checkers of Raft, of locks or of barriers have checked nothing. */
  readonly isUnchecked?: boolean;
  readonly state: 'violated' | 'undecided' | 'held';
  /** The property that was violated, or is undecided; null where all held. */
  readonly property: string | null;
  /** Set if a program's assertion failed. The sentence is then its message. */
  readonly isAssertion?: true;
  /** The rule of that property, in a sentence; null if it is not known. */
  readonly rule: string | null;
  /** The event, in one sentence in the past tense. */
  readonly sentence: string;
  /** When, and during which event of the world; 0 where nothing was violated. */
  readonly atUs: number;
  readonly seq: number;
  readonly details: readonly string[];
  /** The details are the finding itself, so the page opens with them. */
  readonly showsDetails?: boolean;
  /** Takes the place of the details. @internal */
  readonly report?: {
    readonly detail: Detail;
    readonly cause: string;
    readonly code: readonly CodeExcerpt[];
  };
}

export interface CodeExcerpt {
  readonly file: string;
  readonly lines: readonly { readonly number: number; readonly text: string; readonly isMarked: boolean }[];
}

export interface ConflictPair {
  /** The operation, or the objects, that the violation is about; null where that is not known. */
  readonly subject: string | null;
  /** The client and its request: `c1, request 12 → n3`; null if there is none. */
  readonly who: string | null;
  readonly expected: ConflictSide;
  readonly observed: ConflictSide;
  /** The property names no expected value, so the two sides are its first and its last evidence. */
  readonly isOfEvidence?: true;
  /** For a wrong response of a lock or a barrier: both sides, field by field. */
  readonly fields?: readonly ComparedField[];
}

export interface ConflictSide {
  /** The value, in the biggest letters of the page: `STALE_TOKEN`, `ok`, `term 4: n1`. */
  readonly answer: string;
  readonly reason: string;
  readonly atUs: number;
  readonly node: number | null;
  /** The step of the timeline that tells it; null where none does. */
  readonly step: number | null;
  /** Index of the log; null where there is none. */
  readonly entry: number | null;
}

export interface Lanes {
  /**
   * Within it every event and message is there; outside, those of the causal past and of the timeline, and
   * `density`.
   */
  readonly window: TimeWindow;
  readonly events: EventTable;
  readonly messages: MessageTable;
  /** The causal slice: places in `events`, rising. Its columns are drawn equally spaced. */
  readonly slice: readonly number[];
  /** Messages outside the window that are not in `messages`; null where all are there. */
  readonly density: Density | null;
  readonly roles: readonly RoleSpan[];
  readonly hostSpans: readonly HostSpan[];
  readonly operations: OperationTable;
  readonly faults: readonly FaultSpan[];
  readonly locks: readonly LockLane[];
  readonly barriers: readonly BarrierLane[];
  readonly keys: readonly KeyLane[];
  readonly log: LogTable;
}

export interface TimeWindow {
  readonly fromUs: number;
  readonly toUs: number;
}

/** Steps: what one host did during one event of the world. In the order of the run. */
export interface EventTable {
  /** Number of the event in the world. */
  readonly seq: readonly number[];
  readonly atUs: readonly number[];
  readonly host: readonly number[];
  /** Place in `kinds`. */
  readonly kind: readonly number[];
  readonly kinds: readonly string[];
  /** Place in `messages` of the message that was received; -1 where none was. */
  readonly message: readonly number[];
  /**
   * The event before it on its host that is in this table; -1 where there is none. With `message` this is
   * happened-before.
   */
  readonly previous: readonly number[];
  /** 1 where it is in the causal past of the conflict, or is the conflict. */
  readonly past: readonly (0 | 1)[];
  /** In words, of those that anybody may click; by place. */
  readonly texts: { readonly [event: number]: string };
}

/** Messages whose ends, or whose one end, are in `events`. */
export interface MessageTable {
  /** Events that sent and received it; -1: not in the table, or never. */
  readonly sent: readonly number[];
  readonly received: readonly number[];
  readonly from: readonly number[];
  readonly to: readonly number[];
  /** When it left, and when it arrived (-1: it did not). */
  readonly sentUs: readonly number[];
  readonly receivedUs: readonly number[];
  readonly fate: readonly MessageFate[];
  /** When it began to wait at a paused host, or was lost at its host; -1: neither happened. */
  readonly reachedUs: readonly number[];
  /** Place in `labels`. */
  readonly label: readonly number[];
  readonly labels: readonly string[];
  /** 1: keeps things as they are (the heartbeats of Raft); hidden in the causal slice. */
  readonly routine: readonly (0 | 1)[];
}

/** Messages a bin of time, from 0 on. */
export interface Density {
  readonly binUs: number;
  readonly messages: readonly number[];
}

/** The operations of clients, in the order of their invocations. */
export interface OperationTable {
  readonly id: readonly number[];
  readonly host: readonly number[];
  /** Lane of the host, from 0: operations of one lane do not overlap. */
  readonly lane: readonly number[];
  readonly fromUs: readonly number[];
  /** -1: it never ended. */
  readonly toUs: readonly number[];
  readonly outcome: readonly ('ok' | 'fail' | 'unknown')[];
  /** Place in `words`: `put k0 = 3`. */
  readonly asked: readonly number[];
  /** Place in `words`: the answer; -1: none. */
  readonly answered: readonly number[];
  readonly words: readonly string[];
  /**
   * When it took effect (the first replica applied its entry, or a read was served); -1 where that is not
   * known, as for all calls of programs.
   */
  readonly pointUs: readonly number[];
  /** The fencing token that it named or was given; 0: none. */
  readonly token: readonly number[];
  /** Place in `objects`: the lock, barrier or key that it was about; -1: none. */
  readonly object: readonly number[];
  readonly objects: readonly string[];
  /** Places of those that the verdict is about. */
  readonly violating: readonly number[];
}

/**
 * A fault in force. A partition has `sides`: hosts that hear one another; it is drawn as a wall between
 * lanes.
 */
export interface FaultSpan {
  readonly fault: string;
  /** In a run of programs, the label says what the fault did, in plain words with its amount. */
  readonly label?: string;
  readonly hosts: readonly number[];
  readonly sides: readonly (readonly number[])[] | null;
  /**
   * The cut links as `[from, to]`, if the fault has no two sides: it cuts in one direction, or a host reaches
   * both. The lanes of nodes mark them.
   */
  readonly cut: readonly (readonly [from: number, to: number])[];
  readonly fromUs: number;
  /** Behind the end of the run where it lasted. */
  readonly toUs: number;
  /** The damage, if it is known. */
  readonly lost: number | null;
}

/** A lock: what the machine says, and what clients believe. The gap is the zombie. */
export interface LockLane extends LockHistory {
  /** The verdict is about it. */
  readonly violating: boolean;
  /**
   * From when to when a client went on under a token: from the answer that gave it, to its own release or its
   * last use.
   */
  readonly beliefs: readonly {
    readonly host: number;
    readonly token: number;
    readonly nth: number;
    readonly fromUs: number;
    readonly toUs: number;
    /** When its own lease ran out, as it reckoned; null where that is not known. */
    readonly deadlineUs: number | null;
  }[];
}

export interface BarrierLane extends BarrierHistory {
  readonly violating: boolean;
}

export interface KeyLane {
  readonly name: string;
  readonly group: number;
  readonly violating: boolean;
  readonly values: readonly {
    readonly fromUs: number;
    /** The value after the write: `"a"`, `3 | 5`, or a list of dots. */
    readonly text: string;
    readonly dots: readonly string[];
    /** The token under which it was written; 0: none. */
    readonly token: number;
    readonly entry: number;
    readonly violating: boolean;
  }[];
}

/**
 * Changes of the servers' logs, in the order of the run. Those of steps that are no events stand at the next
 * event: so that the logs are known at every event, though not all steps are there.
 */
export interface LogTable {
  readonly event: readonly number[];
  readonly host: readonly number[];
  readonly group: readonly number[];
  /** Place in `logChanges`. */
  readonly change: readonly number[];
  /** See `LogColumns`: an `appended` may be several entries of one term, up to this one. */
  readonly index: readonly number[];
  /** The entry's term; 0 where it has none. */
  readonly term: readonly number[];
  /**
   * The kind of each entry in a word, for the head of its column: `noop`, `put`, `grant`. By `GROUP:INDEX`.
   */
  readonly labels: { readonly [groupAndIndex: string]: string };
  /** The index that the verdict is about; 0: none. The group that it is about. */
  readonly violating: number;
  readonly violatingGroup: number;
}

export type { HostSpan, RoleSpan };

/** What the processes of a user's protocol have returned from `describe()`, field by field. */
export interface ReplicaTable {
  readonly fields: readonly string[];
  /** The number of further fields, for which the page has no room. */
  readonly fieldsLeftOut: number;
  /** JSON texts. '' stands for a field that is absent, and a text that was too long ends in `cutMark`. */
  readonly values: readonly string[];
  /** By event: 1 if `changes` gives the states before and after it. A long run has no room for all. */
  readonly known: readonly (0 | 1)[];
  readonly changes: ReplicaChanges;
}

/** Each row gives one field of one host a new value. In the order of the run. */
export interface ReplicaChanges {
  readonly event: readonly number[];
  /** 1: the event did not make this change, but an earlier step whose states were left out. */
  readonly isEarlier: readonly (0 | 1)[];
  readonly host: readonly number[];
  /** Place in `fields`, or `conditionField`. */
  readonly field: readonly number[];
  /** Place in `values`. */
  readonly value: readonly number[];
}

/** Says whether the process runs. Its value is a `HostState`, or `threw`. */
export const conditionField = -1;
/** No JSON text ends like this. */
export const cutMark = '…';

export interface PlacedHistory {
  readonly model: string;
  /** The object: `l0`, `k3`; null where the model has one object only. */
  readonly key: string | null;
  readonly verdict: 'ok' | 'not-linearizable' | 'undecided';
  /**
   * Operations on it, and those of the smallest part of them that is still not linearizable (0 where all
   * fit).
   */
  readonly operations: number;
  readonly smaller: number;
  /**
   * Operations of the longest linearizable prefix; where all fit, of the whole; 0 where no order was found in
   * time.
   */
  readonly fit: number;
  /** The last of these, in an order that explains them, with the model's state after each. */
  readonly placed: readonly PlacedOperation[];
  readonly unplaced: readonly PlacedOperation[];
  /** The last of the smaller history, the unplaced one among them, in the order of asking. */
  readonly history: readonly PlacedOperation[];
  /**
   * The states of which one would allow the answer of the operation that cannot be placed; empty where all
   * fit.
   */
  readonly possible: readonly string[];
  /** Which operation cannot be placed, and why; '' where all fit. */
  readonly reason: string;
  /** In a passing run: all that the model has checked. The page lists only so many of these objects. */
  readonly whole?: { readonly objects: number; readonly operations: number };
  /** In a passing run: the further objects of all models. The first of each model has `whole`. */
  readonly others?: readonly PlacedHistory[];
}

export interface PlacedOperation {
  /**
   * As in `operations` of the timeline; −1 − id for the half that was answered by *queued*; far below that,
   * the end of a session.
   */
  readonly id: number;
  /** −1: nobody's (the end of a session). */
  readonly process: number;
  /** The client's host; −1 where it is not known. */
  readonly host: number;
  /** `put k0 = 3 → version 4` */
  readonly text: string;
  readonly fromUs: number;
  /** -1: it never ended, or with unknown result. */
  readonly toUs: number;
  /** When it began and ended, in words, where `fromUs` and `toUs` tell the order alone. */
  readonly when?: string;
  /** The model's state afterwards; '' for one that cannot be placed. */
  readonly state: string;
}

export interface WhatIf {
  readonly without: readonly WithoutFault[];
  readonly reseeded: Reseeded | null;
}

/** Without one fault of the plan, checked up to a little after the violation. */
export interface WithoutFault {
  /** The number that `replay --without` takes. */
  readonly episode: number;
  /** `isolated (n1) at 3.741 s` */
  readonly fault: string;
  /** When it began: reseeded runs from before then tell how much the run depends on chance alone. */
  readonly fromUs: number;
  /**
   * `still`: the same violation. `again`: the same property, by another violation. `other`: another property.
   */
  readonly outcome: 'held' | 'still' | 'again' | 'other' | 'undecided';
  /** The difference, for `again`, in a word or two: `elsewhere, 1.027 s later`. */
  readonly difference?: string;
  /** For `other` and `undecided`; else null. */
  readonly property: string | null;
  readonly atUs: number | null;
}

/**
 * The run up to and with an event, then with other streams of random numbers, checked up to a little after
 * the violation.
 */
export interface Reseeded {
  readonly runs: number;
  /** Whether every second run has no faults from the instant on. */
  readonly endsFaults?: boolean;
  /** Rising; what `runs` came to when reseeded from this instant on. The rest of them held. */
  readonly instants: readonly {
    readonly atUs: number;
    readonly seq: number;
    /** How many broke the same property. */
    readonly violated: number;
    /** How many had no verdict on it: they were undecided, did not finish, or ended for another reason. */
    readonly undecided: number;
  }[];
  /** The step of the timeline from which on every reseeded run breaks; null where there is none. */
  readonly inevitableStep: number | null;
  readonly inevitableUs: number | null;
}

/** Whether the hosts talk over connections. Their messages are then requests and responses. */
export function hasConnections({ about }: Pick<RunPage, 'about'>): boolean {
  return about.traits?.hasConnections === true;
}

/** Whether the messages are a user's own objects. The built-in Raft has roles, and records no states. */
export function hasOwnMessages(page: RunPage): boolean {
  return !hasConnections(page) && (page.replicas !== undefined || page.timeline.roles.length === 0);
}
