/** The commands that read documents. */
import { MongoError, Unsupported } from '../errors.ts';
import type { Context } from '../language/index.ts';
import { compilePipeline, compileProjection, stagesIn } from '../language/index.ts';
import { numberOf } from '../values/numbers.ts';
import { compare } from '../values/order.ts';
import { noElements, valuesAt } from '../values/paths.ts';
import type { Doc, Value } from '../values/value.ts';
import { docOf, int, isDoc } from '../values/value.ts';
import type { Commands, Request } from './request.ts';
import { namespaceOf, NOTHING } from './request.ts';
import { contextOf, Selection } from './selection.ts';

export const reads: Commands = {
  find: { inTransactions: true, run: find },
  aggregate: { inTransactions: true, run: aggregate },
  distinct: { inTransactions: true, run: distinct },
  count: { run: count },
  getMore: {
    inTransactions: true,
    run(request) {
      const { fields, server } = request;
      fields.required('collection');
      const size = fields.count('batchSize') || Infinity;
      return server.cursors.more(fields.long('getMore'), size, transactionIn(request));
    },
  },
  killCursors: { inTransactions: true, run: killCursors },
};

function transactionIn({ inTransaction, fields }: Request): number | undefined {
  return inTransaction ? fields.count('txnNumber') : undefined;
}

function select(request: Request, filter: Doc = NOTHING, sort?: Doc) {
  const { fields } = request;
  const namespace = namespaceOf(request);
  const context = contextOf(request, namespace, fields);
  const selection = new Selection(request, namespace, context, { filter, sort, hint: fields.get('hint') });
  return { namespace, context, selection };
}

function find(request: Request): Doc {
  const { fields, server } = request;
  fields.refuse('tailable', 'min', 'max', 'returnKey', 'showRecordId');
  const { namespace, context, selection } = select(request, fields.doc('filter'), fields.doc('sort'));
  const project = compileProjection(fields.doc('projection') ?? NOTHING, context);
  let skipped = fields.count('skip') ?? 0;
  function* docs(): Generator<Doc> {
    for (const { doc, match } of selection.found()) {
      if ((skipped -= 1) >= 0) continue;
      const shown = project(doc, match);
      request.watcher?.read(namespace, doc, shown === doc ? undefined : wholeFields(shown, doc));
      yield shown;
    }
  }
  const [size, limit] = [fields.count('batchSize'), fields.count('limit')];
  const [isSingle, transaction] = [fields.flag('singleBatch'), transactionIn(request)];
  return server.cursors.open(namespace, docs(), { size, limit, isSingle, transaction });
}

/** The fields that a projection has left as they are. */
export function wholeFields(shown: Doc, doc: Doc): string[] {
  return [...shown].flatMap(([name, value]) => (doc.get(name) === value ? name : []));
}

function aggregate(request: Request): Doc {
  const { fields, server } = request;
  const { namespace, docs } = runPipeline(request, fields.list('pipeline'));
  const size = fields.inner('cursor').count('batchSize');
  return server.cursors.open(namespace, docs, { size, transaction: transactionIn(request) });
}

/** The results of these stages of an `aggregate`. They are computed when they are asked for. */
export function runPipeline(
  request: Request,
  given: readonly Value[],
): { namespace: string; context: Context; docs: Iterable<Doc> } {
  const { fields } = request;
  fields.refuse('explain');
  const number = numberOf(fields.get('aggregate'));
  if (number === 1) throw new Unsupported('a pipeline without a collection');
  if (number !== undefined)
    throw new MongoError('BadValue', "The 'aggregate' field must specify a collection name or 1");
  if (fields.get('cursor') === undefined)
    throw new MongoError(
      'FailedToParse',
      "The 'cursor' option is required, except for aggregate with the explain argument",
    );
  fields.required('pipeline');
  const stages = stagesIn(given);
  // The first stages may use an index.
  const take = (name: string): Doc | undefined => {
    const spec = stages[0]?.get(name);
    if (!isDoc(spec) || spec.size === 0 || spec.has('$natural')) return undefined;
    stages.shift();
    return spec;
  };
  const filters: Doc[] = [];
  for (let one = take('$match'); one !== undefined; one = take('$match')) filters.push(one);
  const filter = filters.length > 1 ? docOf({ $and: filters }) : filters[0];
  const { namespace, context, selection } = select(request, filter, take('$sort'));
  const pipeline = compilePipeline(stages, context);
  function* docs(): Generator<Doc> {
    for (const doc of selection.docs()) {
      request.watcher?.used(namespace, doc);
      yield doc;
    }
  }
  return { namespace, context, docs: pipeline(docs()) };
}

function count(request: Request): Doc {
  const { fields } = request;
  const { length } = [...select(request, fields.doc('query')).selection.found()];
  const skipped = fields.count('skip') ?? 0;
  const limit = numberOf(fields.get('limit') ?? 0);
  if (limit === undefined) throw new MongoError('BadValue', 'limit value is not a valid number');
  return docOf({ n: int(Math.min(Math.max(0, length - skipped), Math.trunc(Math.abs(limit)) || Infinity)) });
}

function distinct(request: Request): Doc {
  const { fields } = request;
  const { selection, context } = select(request, fields.doc('query'));
  const key = fields.text('key');
  const all = [...selection.docs()]
    .flatMap((doc) => valuesAt(doc, key).values)
    .filter((value) => value !== noElements)
    .sort((a, b) => compare(a, b, context.collator));
  return docOf({
    values: all.filter((one, i) => i === 0 || compare(all[i - 1]!, one, context.collator) !== 0),
  });
}

function killCursors(request: Request): Doc {
  const { fields, server } = request;
  // The cursor of `listCollections` has a name that no collection may have, so any text passes.
  if (typeof fields.get('killCursors') !== 'string') namespaceOf(request);
  fields.required('cursors');
  const ids = fields.list('cursors') as readonly bigint[];
  for (const id of ids) server.streams.get(id)?.kill();
  const cursorsKilled = ids.filter((id) => server.cursors.kill(id) || server.streams.delete(id));
  const cursorsNotFound = ids.filter((id) => !cursorsKilled.includes(id));
  return docOf({ cursorsKilled, cursorsNotFound, cursorsAlive: [], cursorsUnknown: [] });
}
