/** A message that has been read, and what it proves. */
import type { Breach, MessageDoubt, RaftMessage } from '../../../core/observe-messages.ts';
import type { RaftNote } from '../../../core/observe-notes.ts';

export type Heard<T extends RaftMessage['type'] = RaftMessage['type']> = Hop & {
  readonly message: RaftMessage & { readonly type: T };
};

/** The way of one message. `number` counts the messages of the run. */
export interface Hop {
  readonly number: number;
  readonly from: number;
  /** The number of the sender's start. */
  readonly boot: number;
  readonly to: number;
}

export interface Proof {
  readonly shows: readonly RaftNote[];
  readonly doubt?: MessageDoubt | null;
  readonly breach?: Breach | null;
}

export const noProof: Proof = { shows: [] };

/** Object spread would make this and its like several times slower, and they run for every message. */
export function heardAs<M extends RaftMessage>(
  { number, from, boot, to }: Hop,
  message: M,
): Hop & { message: M } {
  return { number, from, boot, to, message };
}
