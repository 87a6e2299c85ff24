/** The transactions of a recorded run that have several statements. */
import type { ObservationOf } from '../../../core/observe.ts';
import type { RunRecord } from '../../run/run-record.ts';

export interface Transaction {
  /** Ids of its requests, in order. The first one begins it. */
  readonly requests: readonly string[];
  /** Steps. */
  readonly from: number;
  readonly to: number;
}

export function transactionsOf({ observations }: RunRecord): readonly Transaction[] {
  const open = new Map<string, { requests: string[]; from: number; to: number }>();
  const found: Transaction[] = [];
  /** The stops, by request. A script may begin its transaction, and then wait. */
  const stops = new Map<string, number>();
  for (const { step, observation } of observations) {
    if (observation.kind === 'statementPaused' || observation.kind === 'statementWaited') {
      const { request } = observation as ObservationOf<'statementPaused'>;
      if (!stops.has(request)) stops.set(request, step);
    }
    if (observation.kind !== 'statementRan') continue;
    const { request, session, inTransaction } = observation as ObservationOf<'statementRan'>;
    let transaction = open.get(session);
    if (transaction === undefined) {
      if (!inTransaction) continue;
      transaction = { requests: [], from: stops.get(request) ?? step, to: step };
      open.set(session, transaction);
      found.push(transaction);
    }
    transaction.requests.push(request);
    transaction.to = step;
    if (!inTransaction) open.delete(session);
  }
  return found;
}
