/**
 * How anything listens to a world: checkers, recorders, selectors and traces are all observers. They change
 * nothing in a run, and the world does the work for a hook only if some observer has it.
 */
import type { Envelope, Observation, Process, SelfChecking } from '../core/ports.ts';
import type { Withholding } from './streams/withheld.ts';

/** Each envelope names the host and the event. It is reused, so copy what you keep. */
export interface Observer {
  /** Gets every observation of processes and of the world. One without a host has node 0. */
  readonly observe?: ((observation: Observation, envelope: Envelope, kind: string) => void) | undefined;
  /** Gets the notes of processes, which are not in the hash. */
  readonly note?: ((observation: Observation, envelope: Envelope) => void) | undefined;
  /** Called right before each event. If an event never ends, it is the last one reported. */
  readonly begins?: ((seq: number, atUs: number, host: number) => void) | undefined;
  /** Called when a message is sent, also if it will be lost. */
  readonly sent?: ((to: number, message: unknown, envelope: Envelope, transit: Transit) => void) | undefined;
  /** Called before a process handles a message. */
  readonly delivered?: ((from: number, message: unknown, envelope: Envelope) => void) | undefined;
  /** Called when a copy of a message reaches a host that does not handle it now. This is no event. */
  readonly missed?: ((message: MissedMessage, envelope: Envelope) => void) | undefined;
  /** Called when a process has handled an input, or has thrown. */
  readonly stepped?: ((process: Process, envelope: Envelope) => void) | undefined;
  /** Called when a part of the core offers itself for a check, near the end of its step. @internal */
  readonly inspect?: ((part: SelfChecking, envelope: Envelope) => void) | undefined;
  /** Gets each event as text, after it has ended. This costs time, so only a replay uses it. */
  readonly ended?: ((event: RecordedEvent, delivered: DeliveredMessage | null) => void) | undefined;
}

/** What the network does with a message. It is reused, like an envelope. */
export type Transit = Pick<SentMessage, 'number' | 'copies' | 'delayUs'>;

/** One event as text. */
export interface RecordedEvent extends Withholding {
  readonly seq: number;
  readonly at: number;
  readonly host: number;
  readonly kind: string;
  readonly text: string;
  /** The trace hash after the event, 12 hex digits. */
  readonly hash: string;
  /** For faults and healing, whose `host` is 0: the hosts that they act on. @internal */
  readonly hits?: readonly number[];
}

/** The message of a `deliver` event: `number` is its position on the link from `from`, from 1. */
export interface DeliveredMessage {
  readonly from: number;
  readonly number: number;
}

export interface MissedMessage extends DeliveredMessage {
  /**
   * - `paused`: it waits until its host resumes.
   * - `down`: it is lost, because its host is down, or has crashed while the message waited.
   * - `damaged`: it is lost, because its frame cannot be decoded.
   */
  readonly why: 'paused' | 'down' | 'damaged';
}

/** A message as it was given to the network. (from, to, number) identifies it. */
export interface SentMessage {
  readonly from: number;
  readonly to: number;
  /** The message's position on its link, from 1. */
  readonly number: number;
  /**
   * Number of copies on their way; 0: lost. A copy may still be lost if its host is down or its frame
   * damaged.
   */
  readonly copies: number;
  /** How long its first copy takes, in microseconds. */
  readonly delayUs: number;
  /** Number of the event during which it was sent. */
  readonly seq: number;
  /** Virtual time in microseconds. */
  readonly at: number;
  readonly message: unknown;
}

/** One observer that calls these in their order. It lacks each hook that all of them lack. */
export function allOf(observers: readonly Observer[]): Observer {
  return observers.reduce(
    (first, second) => ({
      observe: both(first.observe, second.observe),
      note: both(first.note, second.note),
      begins: both(first.begins, second.begins),
      sent: both(first.sent, second.sent),
      delivered: both(first.delivered, second.delivered),
      missed: both(first.missed, second.missed),
      stepped: both(first.stepped, second.stepped),
      inspect: both(first.inspect, second.inspect),
      ended: both(first.ended, second.ended),
    }),
    {},
  );
}

function both<A extends unknown[]>(
  first: ((...args: A) => void) | undefined,
  second: ((...args: A) => void) | undefined,
): ((...args: A) => void) | undefined {
  if (first === undefined || second === undefined) return first ?? second;
  return (...args) => {
    first(...args);
    second(...args);
  };
}

/** The hook `sent`, for a listener that wants each message as one value that it may keep. */
export function sentTo(listener: ((sent: SentMessage) => void) | undefined): Observer['sent'] {
  if (listener === undefined) return undefined;
  return (to, message, { node: from, seq, at }, { number, copies, delayUs }) =>
    listener({ from, to, number, copies, delayUs, seq, at, message });
}
