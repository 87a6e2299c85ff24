/** The lines of `replay --trace`: each event, and what its process printed, observed and sent. */
import type { KnownObservation, Observation } from '../../../core/observe.ts';
import type { DeliveredMessage, RecordedEvent, SentMessage } from '../../../sim/observer.ts';

export interface TraceLine extends RecordedEvent {
  /** The line tells what happened during its event. Files of traces only have the events themselves. */
  readonly isDetail?: true;
  /** An acknowledgement, or a wake-up of a program's machine. */
  readonly isMinor?: true;
  /** Replaces the kind and the text of an event, for people. */
  readonly shown?: Pick<RecordedEvent, 'kind' | 'text'>;
  /** For the kind `sent`: the receiver, whose own line shows the message again. */
  readonly to?: number;
}

/** Whether a line is an event, as in a trace file, and not a detail such as a program's output. */
export function isEvent(line: TraceLine): boolean {
  return line.isDetail !== true;
}

/** An expression, and the line of a program where it is evaluated. */
export interface PrintPoint {
  /** The end of a path: `wallet.ts`, `src/wallet.ts`, `undici/lib/core/request.js`. */
  readonly file: string;
  readonly line: number;
  readonly expression: string;
}

export type Detail = Pick<TraceLine, 'kind' | 'text' | 'to'> & { readonly host?: number };

/** What the traces of all kinds of systems have. */
export abstract class TraceLines {
  /** The lines about the current event. */
  protected details: Detail[] = [];

  observed(observation: Observation, host: number): void {
    const known = observation as KnownObservation;
    if (known.kind === 'printed') this.details.push({ kind: 'printed', text: known.text, host });
  }

  /** Synchronous code has written a line to the console during the current event. */
  printed(text: string): void {
    this.details.push({ kind: 'printed', text });
  }

  /** What was printed after the last event, as by the check of a property at the end of the run. */
  linesAfter(seq: number, at: number): readonly TraceLine[] {
    const printed = this.details.splice(0).filter(({ kind }) => kind === 'printed');
    return printed.map((one) => ({ seq, at, host: -1, hash: '', ...one, isDetail: true }));
  }

  /** `--print` has found a value during the current event. */
  value(text: string): void {
    this.details.push({ kind: 'value', text });
  }

  abstract sent(message: SentMessage): void;

  /** The event is over. */
  linesOf(event: RecordedEvent, _delivered: DeliveredMessage | null): readonly TraceLine[] {
    const { seq, at, host, hash } = event;
    const details = this.details.map((one): TraceLine => ({ seq, at, host, hash, ...one, isDetail: true }));
    this.details = [];
    return [{ ...event }, ...details];
  }
}
