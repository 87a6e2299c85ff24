/** Turns the filter of a read into the unique indexes that enforce it. */
import type { Json, UniqueIndex } from '../../store.ts';
import { allOf, isConstant, type Statement } from '../fixes.ts';

type Fields = { readonly [name: string]: Json };
type Condition = readonly [field: string, wanted: Json];

const ERROR = { code: '11000', text: 'E11000' };

export function uniqueIndexes(read: Statement, write: Statement, request: string): readonly UniqueIndex[] {
  const [asked, written] = [callOf(read.text), callOf(write.text)];
  if (asked === null || written === null || asked.collection !== written.collection) return [];
  const [, update, options] = written.args;
  const isInsert = written.method.startsWith('insert') || (isFields(options) && options['upsert'] === true);
  const isChanged = ([field]: Condition): boolean =>
    field !== '_id' && JSON.stringify(update ?? {}).includes(`${JSON.stringify(field)}:`);
  return alternativesOf(filterOf(asked.args))
    .filter((conditions) => isInsert || conditions.some(isChanged))
    .flatMap((conditions) => indexOf(asked.collection, conditions, request) ?? []);
}

/** `countDocuments()` sends a pipeline with a group that adds 1 for each document. */
export function isCount(read: Statement): boolean {
  const { method, args: [stages] = [] } = callOf(read.text) ?? {};
  const addsOnes = (field: Json): boolean => isFields(field) && field['$sum'] === 1;
  const counts = (stage: Json): boolean =>
    isFields(stage) &&
    ('$count' in stage || (isFields(stage['$group']) && Object.values(stage['$group']).some(addsOnes)));
  return method === 'count' || (Array.isArray(stages) && (stages as Json[]).some(counts));
}

/** Reads `orders.findOne({"n":1})`. Null: it is something else, or it was cut. */
function callOf(text: string): { collection: string; method: string; args: readonly Json[] } | null {
  const [, collection, method, args] = /^(.+?)\.(\w+)\(([{["].*)\)$/s.exec(text) ?? [];
  if (collection === undefined || method === undefined) return null;
  try {
    return { collection, method, args: JSON.parse(`[${args}]`) as Json[] };
  } catch {
    return null;
  }
}

/** Drivers count documents with a pipeline. */
function filterOf(args: readonly Json[]): Json {
  const [stage] = Array.isArray(args[0]) ? (args[0] as Json[]) : [];
  return (isFields(stage) ? stage['$match'] : args.find(isFields)) ?? {};
}

function alternativesOf(filter: Json): readonly (readonly Condition[])[] {
  return allOf(
    Object.entries(isFields(filter) ? filter : {}).map(([field, wanted]) => {
      if (field === '$or') return (wanted as Json[]).flatMap(alternativesOf);
      return field === '$and' ? allOf((wanted as Json[]).map(alternativesOf)) : [[[field, wanted] as const]];
    }),
  );
}

/** Null: no index says the same as these conditions. */
function indexOf(collection: string, all: readonly Condition[], request: string): UniqueIndex | null {
  // An update leaves its own document out of its check, and so does an index.
  const conditions = all.filter(
    ([field, wanted]) => field !== '_id' || !isFields(wanted) || !('$ne' in wanted),
  );
  const lacksKey = ([field, wanted]: Condition): boolean =>
    /^(_id$|\$)/.test(field) || valuesOf(wanted) === null;
  if (conditions.some(lacksKey)) return null;
  const filters = conditions.filter(([field, wanted]) =>
    valuesOf(wanted)?.every((value) => isConstant(field, String(value), request)),
  );
  const plain = conditions.filter((one) => !filters.includes(one));
  const keys = plain.length > 0 ? plain : filters;
  if (keys.every(([, wanted]) => valuesOf(wanted)?.[0] === null)) return null;
  const fields = [...new Set(keys.map(([field]) => field))];
  const partial = filters.length === 0 ? undefined : Object.fromEntries(filters);
  const args = [
    Object.fromEntries(fields.map((field) => [field, 1])),
    // An index on these fields that is not unique may have the usual name.
    { name: `${fields.join('_')}_unique`, unique: true, partialFilterExpression: partial },
  ];
  const owner = /^[a-z]\w*$/i.test(collection) ? collection : `getCollection(${JSON.stringify(collection)})`;
  return {
    place: collection,
    label: `${collection} (${fields.join(', ')})${partial === undefined ? '' : ` for ${JSON.stringify(partial)}`}`,
    statement: `db.${owner}.createIndex(${args.map((one) => JSON.stringify(one)).join(', ')})`,
    error: ERROR,
  };
}

/** The values that a field may have. An index has null for a missing one. Null: it is another condition. */
function valuesOf(wanted: Json): readonly Json[] | null {
  if (!isFields(wanted)) return typeof wanted === 'string' && /^\/.*\/\w*$/s.test(wanted) ? null : [wanted];
  const [[operator, operand] = ['', null], ...more] = Object.entries(wanted);
  if (more.length > 0) return null;
  if (operator === '$eq') return [operand];
  if (operator === '$in') return operand as Json[];
  return operator === '$exists' && operand === false ? [null] : null;
}

function isFields(value: Json | undefined): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
