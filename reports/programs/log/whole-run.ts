/**
 * A record may end before its run does: a second grant of a lock is reported only when the first holder shows
 * that it still held the lock. Before a step says that something never happened, it looks at the whole run.
 */
import { connectionsOf, type Connection } from '../../../properties/programs/requests/connections.ts';
import { requestsOf, type Request } from '../../../properties/programs/requests/requests.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';

/** The steps of a record have the same indexes in this one. */
export function wholeRun(record: RunRecord): RunRecord {
  return record.whole ?? record;
}

/** The requests of the whole run by their ids. A statement that was only prepared is not among them. */
export function requestsAtEnd(record: RunRecord): ReadonlyMap<string, Request> {
  return new Map(requestsOf(wholeRun(record)).map((one) => [one.id, one]));
}

/** @param name its key in `connectionsOf(record)` */
export function connectionAtEnd(record: RunRecord, name: string): Connection {
  return connectionsOf(wholeRun(record)).get(name)!;
}
