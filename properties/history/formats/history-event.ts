/** Events of a history, as a recorder writes them, and as a file contains them. */
import type { Operation } from '../history.ts';
import type { TextPlace } from './history-error.ts';

/** The type of an event: an invocation, or one of the three outcomes of an operation (see `Operation`). */
export type EventType = 'invoke' | 'ok' | 'fail' | 'info';

export const eventTypes: readonly EventType[] = ['invoke', 'ok', 'fail', 'info'];

/**
 * The formats that can be read. All except Jepsen's log lines and etcd's reports can be written, too. A
 * report of etcd is a folder, so only `stormglass check` reads it.
 */
export type HistoryFormat = 'jepsen-edn' | 'jepsen-log' | 'porcupine' | 'json-lines' | 'etcd-report';

/** The formats that hold a history in one text, in the order in which messages list them. */
export const historyFormats: readonly HistoryFormat[] = [
  'jepsen-edn',
  'jepsen-log',
  'porcupine',
  'json-lines',
];

export const formatTitles: { readonly [F in HistoryFormat]: string } = {
  'jepsen-edn': 'Jepsen EDN',
  'jepsen-log': "Jepsen's log lines",
  porcupine: "Porcupine's key–value text",
  'json-lines': 'JSON Lines',
  'etcd-report': "a report of etcd's robustness tests",
};

/** The traits of a history that a reader has found besides the format. */
export interface HistoryLayout {
  /** The documents of JSON Lines are the elements of one array. */
  readonly isArray: boolean;
  /** Set if its events mean what Jepsen's do: in EDN that is not ours, in a log, or in Jepsen's JSON. */
  readonly isJepsens?: true;
  /** Values were taken apart as `[key value]`. */
  readonly keyed: boolean;
  /** Values were taken apart as `[version value]`, inside `[key value]` if there are both. */
  readonly versioned: boolean;
  /** Set for transactions that were typed by hand without these. */
  readonly hasNoInvocations?: true;
  readonly hasNoProcesses?: true;
}

/** The value that each object held before the first operation. */
export interface FirstValue {
  readonly value: unknown;
}

/** Data besides the operations. Porcupine's text cannot contain it. */
export interface HistoryWriteOptions {
  /** The name of the model. */
  readonly model?: string;
  /** The initial value of each object, if it differs from the model's. */
  readonly initial?: FirstValue;
}

/** Fields of `Operation` that only the system itself knows, as simulated ones do. */
export type AlsoKnown = Pick<Partial<Operation>, 'place' | 'appliedAt' | 'session'>;

export const alsoKnown = ['place', 'appliedAt', 'session'] as const;

/** One event of a history, in the order of real time. */
export type HistoryEvent =
  | {
      readonly type: 'invoke';
      /** Counted from 0 in the order of invocation, or as in the file. */
      readonly id: number;
      readonly process: number;
      readonly op: unknown;
      /** Position among the events, from 1. This is the clock of `Operation`. */
      readonly at: number;
      /** Microseconds, if the file contains times. */
      readonly us?: number;
      /** Facts that only the system itself knows. */
      readonly also?: AlsoKnown;
    }
  | {
      readonly type: 'ok' | 'fail' | 'info';
      /** The id of the operation that ended. */
      readonly id: number;
      readonly process: number;
      /** The response; `undefined` if there was none. */
      readonly value: unknown;
      /**
       * Replaces the request of the invocation, on the same key. In Jepsen's histories an operation has the
       * value of its `:ok`, which may differ from the one that it was invoked with.
       */
      readonly op?: unknown;
      /** The option `strictCas` has decided how this cas ends. @internal */
      readonly isFailedCas?: true;
      readonly at: number;
      readonly us?: number;
    }
  /** A whole operation on one line, in any order. Only JSON Lines has these. */
  | { readonly type: 'operation'; readonly operation: Operation };

/**
 * The content of one event. `meaning.ts` derives the operation and the answer from it, once the invocation is
 * known.
 */
export interface SaidEvent {
  /** The event names no process, so `process` is 0. */
  readonly isAnonymous?: true;
  readonly type: EventType;
  /** A number, or the name of a client or of another process (`nemesis`). */
  readonly process: number | string;
  /** `read`, `addAndGet`. */
  readonly f: string;
  /** The content of `:value`; `undefined` if there is none. */
  readonly value: unknown;
  /** The key of the object, if the event contains it. */
  readonly key?: string | number | undefined;
  /** The whole operation, if the event contains it. */
  readonly op?: unknown;
  /** Further fields of the request, beside `f`, `key` and `value`. */
  readonly more?: { readonly [field: string]: unknown };
  /** The answer, if the event contains it. Wrapped in an object, so that it can be `undefined`. */
  readonly answer?: { readonly value: unknown };
  /** Whether the event contains an error. */
  readonly hasError?: boolean;
  /** Whether `value` is the answer itself even if it equals the request, as in JSON Lines. */
  readonly isLiteral?: boolean;
  /** The id of the operation, if the file has ids. */
  readonly id?: number;
  /** The number of the event, if the file has numbers. */
  readonly index?: number | undefined;
  readonly us?: number | undefined;
  readonly also?: AlsoKnown;
  /** Whether it reports a fault. Its `value` is then a text. */
  readonly isOfNemesis?: true;
  /** Jepsen records an action of the nemesis twice: when it begins, and with its result. */
  readonly isRecordedTwice?: boolean;
  readonly place: TextPlace;
}
