/** The log of a run: its entries, each with the work that it belongs to, and a name that other runs share. */
import type { Request } from '../../../properties/programs/requests/requests.ts';
import type { StepArrow } from '../../timeline/step.ts';
import type { Entry } from './entry.ts';

/**
 * Work that goes on in the order of its code: a client's call with all that it led to, a final check, or one
 * run of a timer. A call that sends several requests at once has a strand for each.
 */
export interface Strand {
  /** The same in all runs of an experiment. */
  readonly key: string;
  readonly kind: 'call' | 'check' | 'timer';
  /** The client's call, by the `id` in `invoked`. */
  readonly call: number | null;
}

/** The text of an entry that describes one message, and the arrow of that message. */
export type Described = Required<Pick<Entry, 'text' | 'arrow'>>;

/** @param opening the words before the message, such as `got from api` */
export function described(opening: string, arrow: StepArrow): Described {
  return { text: `${opening}: ${arrow.text}`, arrow };
}

/** An entry with what the log's own sources know about it. */
export interface Draft extends Entry {
  readonly request?: Request;
  /** The event in which the request was sent. */
  readonly sentIn?: number;
  /**
   * The gist says what happened in this event, without when, and without what became of it. Default: the
   * text.
   */
  readonly gist?: string;
  /** The text and the arrow of an HTTP request together with its response. */
  readonly withAnswer?: Described;
  /** The beginning of a fault has its episode, and a clause that names it: `worker crashed`. */
  readonly fault?: {
    readonly episode: number;
    readonly clause: string;
    /** The clause without the name of the line's host: `crashed`. */
    readonly action: string;
    /** The clause in the present tense, if one host has paused, crashed or lost power: `worker crashes`. */
    readonly presentClause: string | undefined;
    readonly kills: boolean;
  };
  /** The request was answered, or its response arrived, only after the end of the timeline. */
  readonly endsLater?: true;
  /** One of two statements that raced. It is not folded into its like. */
  readonly hasRaced?: true;
  /** The request replaced a value that had changed since its sender read it. */
  readonly isStaleWrite?: true;
  /** The finding cites it. */
  readonly isEvidence?: boolean;
}

export interface Line extends Draft {
  /** Null: a program did it by itself, or it is a fault. */
  readonly strand: Strand | null;
  /** Stands for the process that acted, and the one at the other end. A restart begins another process. */
  readonly processes: string;
  /** Lines that differ only in their numbers have the same shape. */
  readonly shape: string;
  /** The same in all runs of an experiment in which this happens. */
  readonly id: string;
}

/** From this many times on, the same words are a loop. */
export const loopMin = 4;

export function inOrderOfRun(a: Pick<Entry, 'seq' | 'order'>, b: Pick<Entry, 'seq' | 'order'>): number {
  return a.seq - b.seq || a.order - b.order;
}

/** The gist of a line without what other timing changes: durations, timestamps and random ids. */
export function timeless({ text, gist = text }: Pick<Draft, 'text' | 'gist'>): string {
  return gist.replaceAll(
    /\b[\d.,]+ m?s\b|\d{10,}|\b[\da-f]{8}-[\da-f-]{27}\b|\b[\da-f]{16,}\b|T[\d:.]{8,12}Z/g,
    '#',
  );
}

/** The effect of a fault: `[subject, what]`. Without a host, the subject is a part of the text. */
export interface Effect {
  readonly host: number | null;
  readonly what: string;
  /** `what` in the present tense, if it is a plain verb. */
  readonly inPresent?: string | undefined;
  /** Leads to its length: ` for`. Null: it takes no time. */
  readonly lasts: string | null;
  readonly kills?: true;
}
