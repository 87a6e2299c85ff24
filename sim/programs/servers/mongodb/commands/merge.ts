/** `$merge` writes the results of a pipeline with ordinary statements, so it is not atomic either. */
import { ObjectId } from 'bson';
import { MongoError, Unsupported } from '../errors.ts';
import { Fields } from '../fields.ts';
import { fieldAt } from '../language/fields.ts';
import type { Context } from '../language/index.ts';
import { compileExpression, compileUpdate, variableName } from '../language/index.ts';
import type { Doc, Value } from '../values/value.ts';
import { docOf, isArray, isDoc } from '../values/value.ts';
import { fieldsOfStage } from './known-fields.ts';
import { runPipeline } from './reads.ts';
import type { Command, Request } from './request.ts';
import { checkedName, NOTHING } from './request.ts';
import { change, insert } from './statements.ts';

export const merge: Command = { writes: true, run };

interface Target {
  readonly namespace: string;
  /** The paths by which a result finds its document. */
  readonly on: readonly string[];
  readonly whenMatched: 'merge' | 'replace' | 'keepExisting' | 'fail' | readonly Value[];
  readonly whenNotMatched: 'insert' | 'discard' | 'fail';
  variablesFor(doc: Doc): Context['variables'];
}

async function run(request: Request): Promise<Doc> {
  const stages = request.fields.list('pipeline');
  const spec = (stages.at(-1) as Doc).get('$merge')!;
  const { namespace, context, docs } = runPipeline(request, stages.slice(0, -1));
  const target = targetOf(
    request,
    fieldsOfStage('$merge', typeof spec === 'string' ? docOf({ into: spec }) : spec),
    context,
  );
  const results = [...docs].map((given) => {
    const needsId = target.on.includes('_id') && !given.has('_id');
    const doc = needsId ? new Map([['_id', new ObjectId()], ...given]) : given;
    return { doc, filter: filterFor(doc, target.on) };
  });
  // An error does not stop the other writes of the batch.
  const errors: MongoError[] = [];
  for (const [index, { doc, filter }] of results.entries()) {
    await request.giveWay();
    await write(request, target, index, doc, filter).catch((error: unknown) => {
      if (
        !(error instanceof MongoError) ||
        error instanceof Unsupported ||
        error.codeName === 'MaxTimeMSExpired'
      )
        throw error;
      errors.push(error);
    });
  }
  if (errors[0] === undefined) return request.server.cursors.open(namespace, []);
  await request.server.store.journal.flush();
  throw errors[0];
}

async function write(request: Request, target: Target, index: number, doc: Doc, filter: Doc): Promise<void> {
  const { namespace, whenMatched, whenNotMatched } = target;
  if (whenMatched === 'fail') return void (await insert(request, { index, namespace }, doc));
  const updates = { merge: docOf({ $set: doc }), replace: doc, keepExisting: docOf({ $setOnInsert: doc }) };
  const options = docOf({ upsert: whenNotMatched === 'insert', collation: request.fields.get('collation') });
  const { n } = await change(request, {
    index,
    namespace,
    filter,
    isMulti: false,
    options: new Fields(options, '$merge'),
    ...(isArray(whenMatched)
      ? { update: whenMatched, variables: target.variablesFor(doc), newDoc: doc }
      : { update: updates[whenMatched] }),
  });
  if (n === 0 && whenNotMatched === 'fail')
    throw new MongoError(
      'MergeStageNoMatchingDocument',
      '$merge could not find a matching document in the target collection for at least one document in the source collection',
    );
}

function filterFor(doc: Doc, on: readonly string[]): Doc {
  return new Map(
    on.map((path) => {
      const value = fieldAt(doc, path.split('.'));
      if (value != null && !isArray(value)) return [path, docOf({ $eq: value })];
      const text = `$merge write error: 'on' field '${path}' cannot be missing, null, undefined or an array`;
      throw new MongoError(isArray(value) ? 51_185 : 51_132, text);
    }),
  );
}

function targetOf(request: Request, options: Fields, context: Context): Target {
  const namespace = namespaceIn(options.required('into'), request.database);
  const given = options.get('whenMatched');
  const whenMatched = isArray(given)
    ? given
    : (options.oneOf('whenMatched', ['merge', 'replace', 'keepExisting', 'fail']) ?? 'merge');
  const whenNotMatched = options.oneOf('whenNotMatched', ['insert', 'discard', 'fail']) ?? 'insert';
  if ((whenMatched === 'keepExisting' || whenMatched === 'fail') && whenNotMatched !== 'insert')
    throw new MongoError(
      51_181,
      `Combination of {whenMatched: ${whenMatched}, whenNotMatched: ${whenNotMatched}} modes is not supported`,
    );
  if (options.get('let') !== undefined && !isArray(whenMatched))
    throw new MongoError(51_199, `Cannot use 'let' variables with 'whenMatched: ${whenMatched}' mode`);
  const variables = variablesIn(options.doc('let') ?? NOTHING, context);
  // A mistake in the pipeline is an error also if no document comes.
  if (isArray(whenMatched)) {
    const unbound = variables.map(([name]) => [name, undefined] as const);
    compileUpdate(whenMatched, [], { ...context, variables: new Map([...context.variables, ...unbound]) });
  }
  return {
    namespace,
    on: uniquePaths(options.get('on') ?? '_id', request.server.store.collections.get(namespace)?.specs ?? []),
    whenMatched,
    whenNotMatched,
    variablesFor: (doc) => new Map(variables.map(([name, valueOf]) => [name, valueOf(doc)])),
  };
}

function variablesIn(given: Doc, context: Context): (readonly [string, (doc: Doc) => Value | undefined])[] {
  if ((given.get('new') ?? '$$ROOT') !== '$$ROOT')
    throw new MongoError(
      51_273,
      "'let' may not define a value for the reserved 'new' variable other than '$$ROOT'",
    );
  return [...new Map(given).set('new', '$$ROOT')].map(([name, value]) => [
    variableName(name),
    compileExpression(value, context),
  ]);
}

function namespaceIn(into: Value, usualDatabase: string): string {
  const [database, collection] = isDoc(into)
    ? [into.get('db') ?? usualDatabase, into.get('coll')]
    : [usualDatabase, into];
  if (typeof database !== 'string' || typeof collection !== 'string')
    throw new MongoError(isDoc(into) ? 5_786_801 : 51_178, "$merge 'into' field must name a collection");
  if (database !== usualDatabase && /^(admin|config|local)$/.test(database))
    throw new MongoError(31_320, `Cannot $merge to internal database: ${database}`);
  return checkedName(database, collection);
}

/** @param indexes one of them must make the paths unique */
function uniquePaths(on: Value, indexes: readonly Doc[]): readonly string[] {
  const paths = isArray(on) ? on : [on];
  if (!paths.every((path) => typeof path === 'string'))
    throw new MongoError(51_186, "$merge 'on' field must be either a string or an array of strings");
  if (paths.length === 0)
    throw new MongoError(51_187, "If explicitly specifying $merge 'on', must include at least one field");
  if (new Set(paths).size < paths.length) throw new MongoError(31_465, "Found a duplicate field in 'on'");
  const isKey = (spec: Doc): boolean => {
    const key = spec.get('key') as Doc;
    const isUnique = spec.has('unique') && !spec.has('partialFilterExpression');
    return isUnique && key.size === paths.length && paths.every((path) => key.has(path));
  };
  if (paths.join() === '_id' || indexes.some(isKey)) return paths;
  throw new MongoError(51_183, 'Cannot find index to verify that join fields will be unique');
}
