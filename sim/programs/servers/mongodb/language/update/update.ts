/** Updates: by operators, by a pipeline, or by a replacement. */
import { compare } from '../../values/order.ts';
import { show } from '../../values/text.ts';
import type { Doc, Value } from '../../values/value.ts';
import { isArray, isDoc } from '../../values/value.ts';
import { fail, firstName, isOperator } from '../fields.ts';
import { compilePipeline } from '../stages/pipeline.ts';
import type { Context, Match, Update } from '../types.ts';
import { describeDifference, describeSteps } from './description.ts';
import { isIdentical } from './edit.ts';
import { checkPositions, compileArrayFilters, isPositional, pathsIn } from './positions.ts';
import { applied, conflictOf, stepsOf } from './steps.ts';
import { seedOf } from './upsert.ts';

const stagesOfUpdates = ['$addFields', '$set', '$project', '$unset', '$replaceRoot', '$replaceWith'];

export function compileUpdate(update: Value, arrayFilters: readonly Doc[], context: Context): Update {
  if (isArray(update)) {
    if (arrayFilters.length > 0)
      fail('FailedToParse', 'arrayFilters may not be specified for pipeline-style updates');
    return byPipeline(update, context);
  }
  if (!isDoc(update)) fail('FailedToParse', 'Update argument must be either an object or an array');
  return isOperator(update) ? byOperators(update, arrayFilters, context) : byReplacement(update);
}

function withIdFirst(doc: Doc, id = doc.get('_id')): Doc {
  return id === undefined || firstName(doc) === '_id' ? doc : new Map([['_id', id], ...doc]);
}

/** Only an insert may make such fields. */
function checkNames(doc: Doc): void {
  for (const name of doc.keys())
    if (/^\$(?!(ref|id|db)$)/.test(name))
      fail(
        'DollarPrefixedFieldName',
        `The dollar ($) prefixed field '${name}' in '${name}' is not allowed in the context of an update's replacement document. Consider using an aggregation pipeline with $replaceWith.`,
      );
}

function replaced(doc: Doc, replacement: Doc): Doc {
  const id = doc.get('_id');
  const result = withIdFirst(replacement, id);
  if (id !== undefined && compare(id, result.get('_id')) !== 0)
    fail(
      'ImmutableField',
      `After applying the update, the (immutable) field '_id' was found to have been altered to _id: ${show(result.get('_id')!)}`,
    );
  return isIdentical(doc, result) ? doc : result;
}

function byReplacement(replacement: Doc): Update {
  function apply(doc: Doc): Doc {
    checkNames(replacement);
    const result = replaced(doc, replacement);
    // The real server compares the bytes before it adds `_id`, so this counts as a change.
    return result === doc && !replacement.has('_id') ? new Map(doc) : result;
  }
  const insert = (filter: Doc): Doc => replaced(seedOf(filter, true), replacement);
  return { isReplacement: true, overwritten: null, apply, describe: () => undefined, insert };
}

function byPipeline(stages: readonly Value[], context: Context): Update {
  const pipeline = compilePipeline(stages, context);
  const other = stages
    .filter(isDoc)
    .map(firstName)
    .find((name) => !stagesOfUpdates.includes(name));
  if (other) fail('InvalidOptions', `${other} is not allowed to be used within an update`);
  const apply = (doc: Doc): Doc => replaced(doc, [...pipeline([doc])][0]!);
  return {
    isReplacement: false,
    overwritten: [],
    apply,
    describe: describeDifference,
    insert: (filter) => apply(seedOf(filter, false)),
  };
}

function byOperators(update: Doc, arrayFilters: readonly Doc[], context: Context): Update {
  const filters = compileArrayFilters(arrayFilters, context);
  const steps = stepsOf(update, context);
  for (const { parts } of steps) checkPositions(parts, filters);
  const conflict = conflictOf(steps);
  if (conflict)
    fail(
      'ConflictingUpdateOperators',
      `Updating the path '${conflict.path}' would create a conflict at '${conflict.at}'`,
    );
  const unused = [...filters.keys()].find((name) => !steps.some(({ parts }) => parts.includes(name)));
  if (unused)
    fail(
      'FailedToParse',
      `The array filter for identifier '${unused.slice(2, -1)}' was not used in the update ${show(update)}`,
    );
  const hasPositions = steps.some(({ parts }) => parts.some(isPositional));
  const hasDollar = steps.some(({ parts }) => parts[0]!.startsWith('$'));

  function stepsIn(doc: Doc, match: Match): typeof steps {
    const placed = steps.flatMap(({ parts, change }) =>
      pathsIn(doc, parts, match, filters).map((path) => ({ parts: path, change })),
    );
    const found = conflictOf(placed);
    if (found) fail('ConflictingUpdateOperators', `Update created a conflict at '${found.at}'`);
    return placed;
  }

  function apply(doc: Doc, match: Match, isInsert = false): Doc {
    const result = applied(doc, hasPositions ? stepsIn(doc, match) : steps, isInsert);
    if (doc.has('_id') && !isIdentical(doc.get('_id'), result.get('_id')))
      fail('ImmutableField', "Performing an update on the path '_id' would modify the immutable field '_id'");
    if (hasDollar && !isInsert) checkNames(result);
    return result;
  }

  return {
    isReplacement: false,
    overwritten: ['$set', '$unset'].flatMap((name) => [
      ...((update.get(name) as Doc | undefined)?.keys() ?? []),
    ]),
    apply: (doc, match) => apply(doc, match),
    describe: (before, after, match) => describeSteps(steps, before, after, match),
    insert: (filter) => withIdFirst(apply(seedOf(filter, false), { position: null }, true)),
  };
}
