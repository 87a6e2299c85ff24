/** Turns the filter of a read into the unique indexes that enforce it. */
import { isRecord, jsonIn } from '../../../../core/text/plain-data.ts';
import type { Json, UniqueIndex } from '../../../store.ts';
import { allOf, ruleOf, type IsConstant, type Statement } from '../fixes.ts';

type Fields = { readonly [name: string]: Json };
type Condition = readonly [field: string, wanted: Json];

const ERROR = { code: '11000', text: 'E11000' };
/** `/^text$/i` asks for one text in any case of letters, as this collation does. */
const ANY_CASE = { locale: 'en', strength: 2 };
const TEXT_IN_ANY_CASE = /^\/\^(?:\\\W|[^\\^$*+?()[\]{}|])+\$\/i$/;

export function uniqueIndexes(
  read: Statement,
  write: Statement,
  isConstant: IsConstant,
): readonly UniqueIndex[] {
  const [asked, written] = [callOf(read.text), callOf(write.text)];
  if (asked === null || written === null || asked.collection !== written.collection) return [];
  const [, update, options] = written.args;
  const isInsert = written.method.startsWith('insert') || (isRecord(options) && options['upsert'] === true);
  const isChanged = ([field]: Condition): boolean =>
    field !== '_id' && JSON.stringify(update ?? {}).includes(`${JSON.stringify(field)}:`);
  const given = read.facts?.collation;
  const collation = given === undefined ? undefined : (JSON.parse(given) as Fields);
  return alternativesOf(filterOf(asked.args))
    .filter((conditions) => isInsert || conditions.some(isChanged))
    .flatMap((conditions) => indexOf(asked.collection, conditions, isConstant, collation) ?? []);
}

/** `countDocuments()` sends a pipeline with a group that adds 1 for each document. */
export function isCount(read: Statement): boolean {
  const { method, args: [stages] = [] } = callOf(read.text) ?? {};
  const addsOnes = (field: Json): boolean => isRecord(field) && field['$sum'] === 1;
  const counts = (stage: Json): boolean =>
    isRecord(stage) &&
    ('$count' in stage || (isRecord(stage['$group']) && Object.values(stage['$group']).some(addsOnes)));
  return method === 'count' || (Array.isArray(stages) && (stages as Json[]).some(counts));
}

/** Reads `orders.findOne({"n":1})`. Null: it is something else, or it was cut. */
function callOf(text: string): { collection: string; method: string; args: readonly Json[] } | null {
  const [, collection, method, args] = /^(.+?)\.(\w+)\(([{["].*)\)$/s.exec(text) ?? [];
  if (collection === undefined || method === undefined) return null;
  const values = jsonIn(`[${args}]`) as Json[] | undefined;
  return values === undefined ? null : { collection, method, args: values };
}

/** Drivers count documents with a pipeline. */
function filterOf(args: readonly Json[]): Json {
  const [stage] = Array.isArray(args[0]) ? (args[0] as Json[]) : [];
  return (isRecord(stage) ? stage['$match'] : args.find(isRecord)) ?? {};
}

function alternativesOf(filter: Json): readonly (readonly Condition[])[] {
  return allOf(
    Object.entries(isRecord(filter) ? filter : {}).map(([field, wanted]) => {
      if (field === '$or') return (wanted as Json[]).flatMap(alternativesOf);
      return field === '$and' ? allOf((wanted as Json[]).map(alternativesOf)) : [[[field, wanted] as const]];
    }),
  );
}

/** Null: no index says the same as these conditions. */
function indexOf(
  collection: string,
  all: readonly Condition[],
  isConstant: IsConstant,
  ofRead: Fields | undefined,
): UniqueIndex | null {
  // An update leaves its own document out of its check, and so does an index.
  const conditions = all.filter(
    ([field, wanted]) => field !== '_id' || !isRecord(wanted) || !('$ne' in wanted),
  );
  const lacksKey = ([field, wanted]: Condition): boolean =>
    /^(_id$|\$)/.test(field) || (valuesOf(wanted) === null && !isInAnyCase(wanted));
  if (conditions.some(lacksKey)) return null;
  const filters = conditions.filter(([, wanted]) =>
    valuesOf(wanted)?.every((value) => isConstant(String(value))),
  );
  const plain = conditions.filter((one) => !filters.includes(one));
  const keys = plain.length > 0 ? plain : filters;
  if (keys.every(([, wanted]) => valuesOf(wanted)?.[0] === null)) return null;
  const fields = [...new Set(keys.map(([field]) => field))];
  const partial = filters.length === 0 ? undefined : Object.fromEntries(filters);
  const collation = conditions.some(([, wanted]) => isInAnyCase(wanted)) ? ANY_CASE : ofRead;
  const args = [
    Object.fromEntries(fields.map((field) => [field, 1])),
    // An index on these fields that is not unique may have the usual name.
    { name: `${fields.join('_')}_unique`, unique: true, partialFilterExpression: partial, collation },
  ];
  const owner = /^[a-z]\w*$/i.test(collection) ? collection : `getCollection(${JSON.stringify(collection)})`;
  return {
    place: collection,
    label: `${collection} (${fields.join(', ')})${partial === undefined ? '' : ` for ${JSON.stringify(partial)}`}`,
    rule: ruleOf(
      collection,
      fields.map((field, i) => (i === fields.length - 1 ? field + inWords(collation) : field)),
      filters.map(
        ([field, wanted]) =>
          `${field} ${valuesOf(wanted)
            ?.map((value) => JSON.stringify(value))
            .join(' or ')}`,
      ),
    ),
    columns: fields,
    equalFields: fields,
    filterColumns: filters.map(([field]) => field),
    statement: `db.${owner}.createIndex(${args.map((one) => JSON.stringify(one)).join(', ')})`,
    error: ERROR,
  };
}

function isInAnyCase(wanted: Json): boolean {
  const { $regex: pattern = wanted, $options: flags } = isRecord(wanted) ? wanted : {};
  return (
    typeof pattern === 'string' &&
    TEXT_IN_ANY_CASE.test(flags === undefined ? pattern : `/${pattern}/${String(flags)}`)
  );
}

/** The strengths 1 and 2 ignore the case of letters, and 1 ignores accents, too. */
function inWords(collation: Fields | undefined): string {
  if (collation === undefined) return '';
  const { strength, caseLevel } = collation;
  if (caseLevel === true || (strength !== 1 && strength !== 2)) return ' (by the collation of the read)';
  return ` (in any case of letters${strength === 1 ? ', with or without accents' : ''})`;
}

/** The values that a field may have. An index has null for a missing one. Null: it is another condition. */
function valuesOf(wanted: Json): readonly Json[] | null {
  if (!isRecord(wanted)) return typeof wanted === 'string' && /^\/.*\/\w*$/s.test(wanted) ? null : [wanted];
  const [[operator, operand] = ['', null], ...more] = Object.entries(wanted);
  if (more.length > 0) return null;
  if (operator === '$eq') return [operand];
  if (operator === '$in') return operand as Json[];
  return operator === '$exists' && operand === false ? [null] : null;
}
