/** What became of the messages of a run. One that no step received need not be lost. */
import type { RunRecord } from './run-record.ts';

/**
 * - `received`: a step has handled a copy of it.
 * - `lost`: the network has dropped it.
 * - `down`, `damaged`: its last copy was lost at a host that was down, or in a frame that was damaged.
 * - `paused`: when the run ended, it waited at a paused host.
 * - `on-its-way`: the run ended before it arrived.
 */
export type MessageFate = 'received' | 'lost' | 'down' | 'damaged' | 'paused' | 'on-its-way';

export interface Journey {
  readonly fate: MessageFate;
  /** When it began to wait at a paused host, or was lost at its host; -1: neither happened. */
  readonly reachedUs: number;
}

/** @returns the journey of a message, given its index and whether a step has received it */
export function journeysOf(record: RunRecord): (message: number, isReceived: boolean) => Journey {
  const { messages, missed = [], untilUs } = record;
  // The world may drop further messages after its last event, where reports end.
  const byMessage = Map.groupBy(
    missed.filter(({ atUs }) => atUs <= untilUs),
    ({ message }) => message,
  );
  return (message, isReceived) => {
    const copies = messages.copies[message] ?? 0;
    const all = byMessage.get(message) ?? [];
    const losses = all.filter(({ why }) => why !== 'paused');
    // A crash loses every copy that waits, so only a later one can still be there.
    const waiting = all
      .slice(all.findLastIndex(({ why }) => why === 'down') + 1)
      .find(({ why }) => why === 'paused');
    if (isReceived) return { fate: 'received', reachedUs: copies === 1 ? (waiting?.atUs ?? -1) : -1 };
    if (copies === 0) return { fate: 'lost', reachedUs: -1 };
    const lastLoss = losses.length >= copies ? losses.at(-1) : undefined;
    const last = lastLoss ?? waiting;
    return last === undefined
      ? { fate: 'on-its-way', reachedUs: -1 }
      : { fate: last.why, reachedUs: last.atUs };
  };
}
