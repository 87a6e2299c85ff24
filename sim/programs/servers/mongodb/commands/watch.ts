/** Opens change streams, and answers their `getMore`. */
import { Timestamp } from 'bson';
import type { Watch } from '../change-stream.ts';
import { ChangeStream, positionOf } from '../change-stream.ts';
import { FIRST_BATCH } from '../cursors.ts';
import { MongoError } from '../errors.ts';
import type { Fields } from '../fields.ts';
import { compilePipeline } from '../language/index.ts';
import type { Server } from '../server.ts';
import type { History } from '../storage/history.ts';
import { startOf } from '../storage/history.ts';
import { numberOf } from '../values/numbers.ts';
import type { Doc, Value } from '../values/value.ts';
import { docOf } from '../values/value.ts';
import { fieldsOfStage } from './known-fields.ts';
import type { Command, Request } from './request.ts';
import { namespaceOf } from './request.ts';
import { contextOf, Selection } from './selection.ts';

/** Without `maxAwaitTimeMS`. */
const AWAIT_MS = 1_000;
const allowedStages = ['$match', '$project', '$addFields', '$set', '$unset', '$replaceRoot', '$replaceWith'];

export const watch: Command = { run: open };
export const moreChanges: Command = { run: more };

/** Whether it is the `getMore` of a change stream, which waits for events. */
export function awaitsChanges(command: Doc, { streams }: Server): boolean {
  return streams.has(command.get('getMore') as bigint);
}

async function open(request: Request): Promise<Doc> {
  const { fields, server } = request;
  const [first, ...stages] = fields.list('pipeline');
  const options = fieldsOfStage('$changeStream', (first as Doc).get('$changeStream')!);
  options.refuse('showExpandedEvents', 'showSystemEvents', 'showRawUpdateDescription');
  if ((fields.inner('readConcern').get('level') ?? 'majority') !== 'majority')
    throw new MongoError(
      'InvalidOptions',
      "$changeStream cannot run with a readConcern other than 'majority'",
    );
  const { history, journal } = server.store;
  const stream = new ChangeStream(history, watchOf(request, options, stages), startIn(options, history));
  if (options.get('resumeAfter') !== undefined && stream.isAtInvalidate)
    throw new MongoError(
      'InvalidResumeToken',
      "Attempting to resume a change stream using 'resumeAfter' is not allowed from an invalidate notification",
    );
  // After a crash, new changes could get the times of lost ones, which lie before the stream's first token.
  await journal.flush();
  const id = server.cursors.newId();
  server.streams.set(id, stream);
  const size = fields.inner('cursor').count('batchSize') ?? FIRST_BATCH;
  return replyOf(request, id, 'firstBatch', () => stream.read(size));
}

function more(request: Request): Promise<Doc> {
  const { fields, server } = request;
  const id = fields.long('getMore');
  const [ms, size] = [fields.milliseconds('maxTimeMS') ?? AWAIT_MS, fields.count('batchSize') || Infinity];
  return replyOf(request, id, 'nextBatch', () => server.streams.get(id)!.readWithin(ms, size));
}

async function replyOf(
  request: Request,
  id: bigint,
  name: string,
  read: () => Doc[] | Promise<Doc[]>,
): Promise<Doc> {
  const { streams, store } = request.server;
  const stream = streams.get(id)!;
  let batch: Doc[];
  try {
    batch = await read();
  } catch (error) {
    streams.delete(id);
    throw error;
  }
  if (stream.isOver) streams.delete(id);
  const { scope, fullDocument } = stream.watch;
  // A document that was looked up must survive a crash, too.
  if (batch.length > 0 && fullDocument === 'updateLookup') await store.journal.flush();
  const ns = scope.includes('.') ? scope : `${request.database}.$cmd.aggregate`;
  return docOf({
    cursor: docOf({ [name]: batch, postBatchResumeToken: stream.token, id: stream.isOver ? 0n : id, ns }),
  });
}

function watchOf(request: Request, options: Fields, stages: readonly Value[]): Watch {
  const scope = scopeOf(request, options);
  // A stream does not take the collation of its collection.
  const context = contextOf(request, `${request.database}.`, request.fields);
  const other = request.fields
    .each('pipeline')
    .slice(1)
    .flatMap(({ all }) => [...all.keys()])
    .find((name) => !allowedStages.includes(name));
  const pipeline = compilePipeline(stages, context);
  if (other !== undefined)
    throw new MongoError('IllegalOperation', `${other} is not permitted in a $changeStream pipeline`);
  return {
    scope,
    fullDocument:
      options.oneOf('fullDocument', ['default', 'updateLookup', 'whenAvailable', 'required']) ?? 'default',
    fullDocumentBeforeChange:
      options.oneOf('fullDocumentBeforeChange', ['off', 'whenAvailable', 'required']) ?? 'off',
    pipeline,
    lookUp(namespace, id) {
      const filter = docOf({ _id: docOf({ $eq: id }) });
      const usual = contextOf(request, namespace, options);
      return new Selection(request, namespace, usual, { filter }).first()?.doc;
    },
  };
}

function scopeOf(request: Request, options: Fields): string {
  const { database, fields } = request;
  const hasCollection = numberOf(fields.get('aggregate')) !== 1;
  if (options.flag('allChangesForCluster')) {
    if (database === 'admin' && !hasCollection) return '';
    throw new MongoError(
      'InvalidOptions',
      "A $changeStream with 'allChangesForCluster:true' may only be opened on the 'admin' database, and with no collection name",
    );
  }
  if (['admin', 'config', 'local'].includes(database))
    throw new MongoError(
      'InvalidNamespace',
      `$changeStream may not be opened on the internal ${database} database`,
    );
  return hasCollection ? namespaceOf(request) : database;
}

/** The position after which the stream begins. */
function startIn(options: Fields, history: History): bigint {
  const [resumeAfter, startAfter] = [options.doc('resumeAfter'), options.doc('startAfter')];
  const [token, time] = [resumeAfter ?? startAfter, options.get('startAtOperationTime')];
  if (resumeAfter !== undefined && startAfter !== undefined)
    throw new MongoError(
      50_865,
      "Do not specify both 'resumeAfter' and 'startAfter' in a $changeStream stage",
    );
  if (token === undefined) return startOf(time instanceof Timestamp ? time.toBigInt() : history.time + 1n);
  if (time !== undefined)
    throw new MongoError(40_674, 'Only one type of resume option is allowed, but multiple were found');
  return positionOf(token);
}
