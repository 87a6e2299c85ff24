/**
 * The order within sessions. An operation precedes another one of its session if it had completed when the
 * other was invoked. So the operations that precede another are a prefix of its session in order of
 * completion, and a number describes them. An operation of unknown result never completed for its client, and
 * precedes nothing.
 */
import { countWhile } from '../../../core/text/count-while.ts';
import type { Operation } from '../history.ts';
import type { Access } from './reads-from.ts';

/** The operations of a session on one object, in order of completion. */
export interface Doings {
  readonly reads: Access[];
  readonly writes: Access[];
  /** The position of each among all reads, or all writes, of the session. */
  readonly readPlaces: number[];
  readonly writePlaces: number[];
}

export interface Session {
  /** Completed reads and writes, in order of completion. */
  readonly reads: Access[];
  readonly writes: Access[];
  readonly byObject: ReadonlyMap<number, Doings>;
}

export interface Sessions {
  readonly all: readonly Session[];
  /** The session of an operation. */
  of(operation: Operation): number;
}

/** Groups accesses by recorded session, or by process if none was recorded. */
export function sessionsOf(accesses: readonly Access[]): Sessions {
  const numbers = new Map<string, number>();
  const sessions: { reads: Access[]; writes: Access[]; byObject: Map<number, Doings> }[] = [];
  for (const { operation } of accesses) {
    const name = sessionName(operation);
    if (numbers.has(name)) continue;
    numbers.set(name, sessions.length);
    sessions.push({ reads: [], writes: [], byObject: new Map() });
  }
  const completed = accesses
    .filter((a) => a.operation.outcome === 'ok')
    .sort((a, b) => a.operation.completedAt - b.operation.completedAt || a.operation.id - b.operation.id);
  for (const access of completed) {
    const session = sessions[numbers.get(sessionName(access.operation))!]!;
    let doings = session.byObject.get(access.object);
    if (doings === undefined) {
      doings = { reads: [], writes: [], readPlaces: [], writePlaces: [] };
      session.byObject.set(access.object, doings);
    }
    if (access.read >= 0) {
      doings.reads.push(access);
      doings.readPlaces.push(session.reads.push(access) - 1);
    }
    if (access.wrote >= 0) {
      doings.writes.push(access);
      doings.writePlaces.push(session.writes.push(access) - 1);
    }
  }
  return { all: sessions, of: (operation) => numbers.get(sessionName(operation))! };
}

/** How many of these accesses, in order of completion, had completed before `time`. */
export function completedBefore(accesses: readonly Access[], time: number): number {
  return countWhile(accesses.length, (i) => accesses[i]!.operation.completedAt < time);
}

/** How many of these ascending positions are below `limit`. */
export function placesBelow(places: readonly number[], limit: number): number {
  return countWhile(places.length, (i) => places[i]! < limit);
}

/** The session as text: `session 7`, otherwise `process 3`. */
export function sessionName(operation: Operation): string {
  return operation.session !== undefined && operation.session > 0
    ? `session ${operation.session}`
    : `process ${operation.process}`;
}
