/** Runs one command: in its session and transaction, with its read and write concern. */
import { Binary, Timestamp } from 'bson';
import { MongoError, Unsupported } from '../errors.ts';
import { Fields } from '../fields.ts';
import type { Server } from '../server.ts';
import type { Session } from '../sessions.ts';
import { directAccess } from '../storage/access.ts';
import { numberOf } from '../values/numbers.ts';
import { show } from '../values/text.ts';
import type { Doc, Value } from '../values/value.ts';
import { docOf, int, isDoc } from '../values/value.ts';
import { collections } from './collections.ts';
import { aboutServer, greetings } from './hello.ts';
import { indexes } from './indexes.ts';
import { checkFields } from './known-fields.ts';
import { logins } from './login.ts';
import { merge } from './merge.ts';
import { reads } from './reads.ts';
import { asReply, isUnsupportedCommand, noteIfUnsupported } from './refusals.ts';
import type { Command, Request } from './request.ts';
import { NOTHING } from './request.ts';
import { checkStable } from './stable-api.ts';
import { sessionOf, transactionOf, transactions } from './transactions.ts';
import { awaitsChanges, moreChanges, watch } from './watch.ts';
import { writes } from './writes.ts';

const commands = new Map(
  [greetings, aboutServer, logins, collections, indexes, reads, writes, transactions].flatMap((some) =>
    Object.entries(some),
  ),
);
const MEMBERS_MAX = 50;
const transient = ['WriteConflict', 'NoSuchTransaction', 'LockTimeout'];
const levels = ['local', 'available', 'majority', 'linearizable', 'snapshot'];
const signature = docOf({ hash: new Binary(Buffer.alloc(20)), keyId: 0n });

export type Caller = Pick<Request, 'server' | 'client' | 'watcher' | 'giveWay'>;

export function commandNameOf(command: Doc): string {
  const [name = ''] = command.keys();
  return name;
}

export function isGreeting(command: Doc): boolean {
  return Object.hasOwn(greetings, commandNameOf(command));
}

/** @returns the reply, also for an error */
export async function replyTo(command: Doc, caller: Caller): Promise<Doc> {
  const fields = new Fields(command, commandNameOf(command));
  const { server } = caller;
  const isCounted = !isGreeting(command) && !awaitsChanges(command, server);
  if (isCounted) server.runningCommands += 1;
  try {
    checkFields(commandNameOf(command), command);
    const session = sessionOf(fields, server);
    const reply = await (session?.inTurn(() => runInSession(fields, caller, session)) ??
      run(fields, caller, null));
    // A write has the time at which it took effect.
    return new Map([...reply, ['ok', 1], ...timesOf(server), ...reply]);
  } catch (thrown) {
    const error = asReply(thrown, commandNameOf(command));
    const isTransient = fields.get('autocommit') === false && transient.includes(error.codeName);
    const reply = failed(error);
    caller.watcher?.ran(reply);
    return new Map([
      ...docOf({ errorLabels: isTransient ? ['TransientTransactionError'] : undefined }),
      ...reply,
      ...timesOf(server),
    ]);
  } finally {
    if (isCounted) server.runningCommands -= 1;
  }
}

export function failed(error: MongoError): Doc {
  const { message: errmsg, code, codeName, details } = error;
  noteIfUnsupported(error);
  return new Map([...docOf({ ok: 0, errmsg, code: int(code), codeName }), ...details]);
}

function timesOf({ store }: Server): Doc {
  const clusterTime = new Timestamp(store.history.now);
  return docOf({ $clusterTime: docOf({ clusterTime, signature }), operationTime: clusterTime });
}

async function runInSession(fields: Fields, caller: Caller, session: Session): Promise<Doc> {
  session.advanceTo(BigInt(fields.count('txnNumber')!));
  try {
    return await run(fields, caller, session);
  } catch (error) {
    // Any error ends a transaction, also one that the client catches.
    session.transaction?.abort();
    throw error;
  }
}

const SEARCHES = new Set(['find', 'aggregate', 'count', 'findAndModify']);

async function run(fields: Fields, caller: Caller, session: Session | null): Promise<Doc> {
  const { store } = caller.server;
  const name = commandNameOf(fields.all);
  const command = commandFor(fields, caller.server);
  if (fields.flag('apiStrict')) checkStable(name, fields);
  const inTransaction = session !== null && fields.get('autocommit') === false;
  const transaction = inTransaction ? transactionOf(session, name, fields, store) : null;
  if (inTransaction && command.inTransactions !== true)
    throw new MongoError(
      'OperationNotSupportedInTransaction',
      `Cannot run '${name}' in a multi-document transaction.`,
    );
  fields.milliseconds('maxTimeMS');
  if (command.writes) checkMembers(fields.inner('writeConcern').get('w'));
  const level = fields.inner('readConcern').oneOf('level', levels);
  if (level === 'snapshot' && !inTransaction)
    throw new Unsupported('a read from a snapshot outside a transaction');
  if (inTransaction && (level === 'available' || level === 'linearizable'))
    throw new MongoError('InvalidOptions', `The readConcern level '${level}' cannot run in a transaction`);
  const target = fields.get(name);
  if (SEARCHES.has(name) && typeof target === 'string')
    caller.server.searched.add(`${fields.text('$db')}.${target}`);
  const access = transaction ?? directAccess(store);
  const reply = await command.run({
    ...caller,
    name,
    fields,
    database: fields.text('$db'),
    access,
    session,
    inTransaction,
  });
  caller.watcher?.ran(reply);
  if (transaction?.state === 'open') return reply;
  const operationTime = new Timestamp(store.history.now);
  // The result of such a read must survive a crash.
  if (level === 'majority' || level === 'linearizable') await store.journal.flush();
  if (!command.writes) return reply;
  const concern = await awaitWriteConcern(fields.inner('writeConcern'), caller.server);
  return new Map([...reply, ...concern, ['operationTime', operationTime]]);
}

function commandFor(fields: Fields, server: Server): Command {
  const name = commandNameOf(fields.all);
  const stages = name === 'aggregate' ? fields.list('pipeline') : [];
  const is = (stage: Value | undefined, wanted: string): boolean =>
    isDoc(stage) && commandNameOf(stage) === wanted;
  if (is(stages[0], '$changeStream')) return watch;
  if (is(stages.at(-1), '$merge')) return merge;
  if (name === 'getMore' && awaitsChanges(fields.all, server)) return moreChanges;
  const command = commands.get(name === 'findandmodify' ? 'findAndModify' : name);
  if (command !== undefined) return command;
  if (isUnsupportedCommand(name)) throw new Unsupported(`the command ${name}`);
  throw new MongoError('CommandNotFound', `no such command: '${name}'`);
}

function checkMembers(w: Value = 'majority'): void {
  const count = numberOf(w) ?? -1;
  if (typeof w === 'string' || isDoc(w) || (count >= 0 && count <= MEMBERS_MAX)) return;
  const text = `w has to be a string, an object, or a number from 0 to ${MEMBERS_MAX}; found: ${show(w)}`;
  throw new MongoError('FailedToParse', text);
}

/** With `w: 1` alone, the reply comes before the journal is on disk. @returns further fields of the reply */
async function awaitWriteConcern(concern: Fields, { store }: Server): Promise<Doc> {
  const w = concern.get('w') ?? 'majority';
  if (concern.flag('j') || w === 'majority') await store.journal.flush();
  if (w === 'majority' || (numberOf(w) ?? Infinity) <= 1) return NOTHING;
  const {
    code,
    codeName,
    message: errmsg,
  } = typeof w === 'string'
    ? new MongoError(
        'UnknownReplWriteConcern',
        `No write concern mode named '${w}' found in replica set configuration`,
      )
    : new MongoError('UnsatisfiableWriteConcern', 'Not enough data-bearing nodes');
  return docOf({ writeConcernError: docOf({ code: int(code), codeName, errmsg }) });
}
