/** The commands that write documents. */
import { MongoError } from '../errors.ts';
import type { Fields } from '../fields.ts';
import { compileProjection } from '../language/index.ts';
import { numberOf } from '../values/numbers.ts';
import type { Doc } from '../values/value.ts';
import { docOf, int, isArray, isDoc } from '../values/value.ts';
import { wholeFields } from './reads.ts';
import { noteIfUnsupported } from './refusals.ts';
import type { Commands, Request } from './request.ts';
import { fullNameIn, namespaceOf, NOTHING } from './request.ts';
import { contextOf, Selection } from './selection.ts';
import type { Result } from './statements.ts';
import { change, insert } from './statements.ts';

export const BATCH_MAX = 100_000;

export const writes: Commands = Object.fromEntries(
  Object.entries({ insert: insertAll, update: updateAll, delete: deleteAll, findAndModify, bulkWrite }).map(
    ([name, run]) => [name, { writes: true, inTransactions: true, run }],
  ),
);

type Outcome = Result | MongoError;

async function insertAll(request: Request): Promise<Doc> {
  const namespace = namespaceOf(request);
  return replyOf(
    await runEach(
      request,
      'documents',
      ({ all }, index) =>
        () =>
          insert(request, { index, namespace }, all),
    ),
  );
}

async function updateAll(request: Request): Promise<Doc> {
  const namespace = namespaceOf(request);
  const outcomes = await runEach(request, 'updates', (options, index) => {
    const [filter, update, isMulti] = [
      options.requiredDoc('q'),
      options.required('u'),
      options.flag('multi'),
    ];
    if (isArray(update)) options.each('u');
    else if (!isDoc(update))
      throw new MongoError('FailedToParse', 'Update argument must be either an object or an array');
    options.each('arrayFilters');
    return () => change(request, { index, namespace, filter, update, isMulti, options });
  });
  const upserted = outcomes.flatMap((one, index) =>
    isError(one) || one.upserted === undefined ? [] : docOf({ index: int(index), _id: one.upserted }),
  );
  const own = docOf({
    upserted: upserted.length > 0 ? upserted : undefined,
    nModified: sumOf(outcomes, ({ modified }) => modified),
  });
  return new Map([...replyOf(outcomes), ...own]);
}

async function deleteAll(request: Request): Promise<Doc> {
  const namespace = namespaceOf(request);
  const outcomes = await runEach(request, 'deletes', (options, index) => {
    const [filter, limit] = [options.requiredDoc('q'), numberOf(options.required('limit')) ?? 0];
    if (limit !== 0 && limit !== 1)
      throw new MongoError('FailedToParse', `The limit field in delete objects must be 0 or 1. Got ${limit}`);
    const isMulti = limit === 0;
    return () => change(request, { index, namespace, filter, update: undefined, isMulti, options });
  });
  return replyOf(outcomes);
}

async function findAndModify(request: Request): Promise<Doc> {
  const { fields: options } = request;
  const namespace = namespaceOf(request);
  const [filter, update] = [options.inner('query').all, options.get('update')];
  if (options.flag('remove') === (update !== undefined))
    throw new MongoError('FailedToParse', 'Either an update or remove=true must be specified');
  if (options.flag('new') && [...options.inner('fields').all.keys()].some((path) => path.endsWith('.$')))
    throw new MongoError('BadValue', 'cannot use a positional projection and return the new document');
  const context = contextOf(request, namespace, options);
  const project = compileProjection(options.doc('fields') ?? NOTHING, context);
  const { n, upserted, before, after } = await change(request, {
    index: 0,
    namespace,
    filter,
    update,
    isMulti: false,
    options,
    returnsDoc: true,
  });
  const doc = options.flag('new') ? after : before;
  const match = (before && new Selection(request, namespace, context, { filter }).matches(before)) ?? {
    position: null,
  };
  if (doc !== undefined && doc === after)
    request.watcher?.read(namespace, doc, wholeFields(project(doc, match), doc));
  const updatedExisting = update === undefined ? undefined : before !== undefined;
  return docOf({
    lastErrorObject: docOf({ n: int(n), updatedExisting, upserted }),
    value: doc === undefined ? null : project(doc, match),
  });
}

/** Statements for any collections, from `client.bulkWrite()`. */
async function bulkWrite(request: Request): Promise<Doc> {
  const { fields, server } = request;
  const namespaces = fields.each('nsInfo').map((one) => fullNameIn(one, 'ns'));
  const kinds = fields.each('ops').map(({ all }) => [...all.keys()][0] ?? '');
  const outcomes = await runEach(request, 'ops', (options, index) => {
    const namespace = namespaces[options.count(kinds[index]!) ?? -1];
    if (namespace === undefined)
      throw new MongoError('BadValue', `BulkWrite ops entry ${index} has an invalid nsInfo index.`);
    if (kinds[index] === 'insert') {
      const doc = options.requiredDoc('document');
      return () => insert(request, { index, namespace }, doc);
    }
    const update = kinds[index] === 'update' ? options.required('updateMods') : undefined;
    const [filter, isMulti] = [options.requiredDoc('filter'), options.flag('multi')];
    return () => change(request, { index, namespace, filter, update, isMulti, options });
  });
  const items = outcomes.flatMap((one, index) => {
    if (isError(one)) return new Map([...docOf({ ok: 0, idx: int(index), n: int(0) }), ...errorFields(one)]);
    const nModified = kinds[index] === 'update' ? int(one.modified) : undefined;
    const upserted = one.upserted === undefined ? undefined : docOf({ _id: one.upserted });
    return fields.flag('errorsOnly')
      ? []
      : docOf({ ok: 1, idx: int(index), n: int(one.n), nModified, upserted });
  });
  const sum = (kind: string, of: (result: Result) => number) =>
    sumOf(
      outcomes.filter((_, i) => kinds[i] === kind),
      of,
    );
  const counts = docOf({
    nErrors: int(outcomes.filter(isError).length),
    nInserted: sum('insert', ({ n }) => n),
    nMatched: sum('update', ({ n, upserted }) => (upserted === undefined ? n : 0)),
    nModified: sum('update', ({ modified }) => modified),
    nUpserted: sum('update', ({ upserted }) => Number(upserted !== undefined)),
    nDeleted: sum('delete', ({ n }) => n),
  });
  return new Map([...server.cursors.open('admin.$cmd.bulkWrite', items, { size: Infinity }), ...counts]);
}

/**
 * An error does not undo earlier statements, unless they belong to a transaction.
 * @param read checks the fields of a statement. Unless all are right, none runs
 */
async function runEach(
  request: Request,
  name: string,
  read: (statement: Fields, index: number) => () => Promise<Result>,
): Promise<Outcome[]> {
  const { fields, session, inTransaction } = request;
  fields.required(name);
  const [statements, isOrdered] = [fields.each(name).map(read), fields.flag('ordered', true)];
  if (statements.length === 0 || statements.length > BATCH_MAX)
    throw new MongoError(
      'InvalidLength',
      `Write batch sizes must be between 1 and ${BATCH_MAX}. Got ${statements.length} operations.`,
    );
  const outcomes: Outcome[] = [];
  for (const [index, run] of statements.entries()) {
    if (index > 0) await request.giveWay();
    try {
      outcomes.push(await run());
    } catch (error) {
      if (!(error instanceof MongoError) || endsCommand.includes(error.codeName)) throw error;
      noteIfUnsupported(error);
      outcomes.push(error);
      if (inTransaction) session!.transaction!.abort();
      if (inTransaction || isOrdered) break;
    }
  }
  return outcomes;
}

const endsCommand = ['WriteConflict', 'NoSuchTransaction', 'LockTimeout', 'MaxTimeMSExpired'];

function replyOf(outcomes: readonly Outcome[]): Doc {
  const errors = outcomes.flatMap((one, index) =>
    isError(one) ? new Map([['index', int(index)], ...errorFields(one)]) : [],
  );
  return docOf({ n: sumOf(outcomes, ({ n }) => n), writeErrors: errors.length > 0 ? errors : undefined });
}

function errorFields({ code, message, details }: MongoError): Doc {
  return new Map([...docOf({ code: int(code), errmsg: message }), ...details]);
}

function isError(outcome: Outcome): outcome is MongoError {
  return outcome instanceof MongoError;
}

function sumOf(outcomes: readonly Outcome[], of: (result: Result) => number) {
  return int(outcomes.reduce((sum, one) => sum + (isError(one) ? 0 : of(one)), 0));
}
