/** Begins, continues and ends the transactions of sessions. */
import { MongoError } from '../errors.ts';
import type { Fields } from '../fields.ts';
import type { Server } from '../server.ts';
import type { Session } from '../sessions.ts';
import { COMMIT } from '../sessions.ts';
import type { Store } from '../storage/store.ts';
import { Transaction } from '../storage/transaction.ts';
import { toJson } from '../values/text.ts';
import type { Doc } from '../values/value.ts';
import { docOf } from '../values/value.ts';
import type { Commands, Request } from './request.ts';
import { NOTHING } from './request.ts';

export const transactions: Commands = {
  commitTransaction: { writes: true, inTransactions: true, run: commit },
  abortTransaction: { writes: true, inTransactions: true, run: abort },
  endSessions: {
    run: (request) =>
      abortAll(
        request,
        request.fields.list('endSessions').map((id) => toJson(id)),
      ),
  },
  killAllSessions: { run: (request) => abortAll(request, [...request.server.sessions.byId.keys()]) },
};

/** @returns null unless it is a retryable write, or belongs to a transaction. @throws MongoError */
export function sessionOf(fields: Fields, { sessions }: Server): Session | null {
  const lsid = fields.doc('lsid');
  if (lsid !== undefined) fields.inner('lsid').required('id');
  for (const [name, needed] of [
    ['startTransaction', 'autocommit'],
    ['autocommit', 'txnNumber'],
    ['txnNumber', 'lsid'],
  ] as const)
    if (fields.get(name) !== undefined && fields.get(needed) === undefined)
      throw new MongoError(
        'InvalidOptions',
        `'${name}' field requires '${needed}' field to also be specified`,
      );
  if (fields.flag('autocommit'))
    throw new MongoError('InvalidOptions', 'Specifying autocommit=true is not allowed.');
  return fields.get('txnNumber') === undefined ? null : sessions.of(toJson(lsid!));
}

/**
 * Call it after the session has the command's number.
 * @returns null: it has committed, and the command is a retry of that
 */
export function transactionOf(
  session: Session,
  name: string,
  fields: Fields,
  store: Store,
): Transaction | null {
  const { number, results, transaction } = session;
  if (fields.flag('startTransaction')) {
    if (transaction !== null || results.size > 0)
      throw new MongoError(
        'ConflictingOperationInProgress',
        `Cannot restart transaction ${number} in session ${session.id}`,
      );
    return (session.transaction = new Transaction(store));
  }
  if (transaction?.state === 'open') return transaction;
  if (!results.has(COMMIT))
    throw new MongoError('NoSuchTransaction', `Transaction with { txnNumber: ${number} } has been aborted.`);
  if (name === 'commitTransaction') return null;
  throw new MongoError(
    'TransactionCommitted',
    `Transaction with { txnNumber: ${number} } has been committed.`,
  );
}

function ownSession({ name, session, inTransaction }: Request): Session {
  if (inTransaction) return session!;
  throw new MongoError('InvalidOptions', `${name} must be run within a transaction`);
}

function commit(request: Request): Doc {
  const session = ownSession(request);
  const identity = docOf({ txnNumber: session.number, lsid: request.fields.get('lsid') });
  if (!session.results.has(COMMIT)) session.transaction!.commit(session.receiptOf(COMMIT, NOTHING), identity);
  session.results.set(COMMIT, NOTHING);
  return NOTHING;
}

function abort(request: Request): Doc {
  ownSession(request).transaction!.abort();
  return NOTHING;
}

function abortAll({ server }: Request, ids: readonly string[]): Doc {
  for (const id of ids) server.sessions.byId.get(id)?.transaction?.abort();
  return NOTHING;
}
