/** Checks what a client says of a new index, and completes it as `listIndexes` shows it. */
import { MongoError } from '../errors.ts';
import type { Fields } from '../fields.ts';
import { completed } from '../values/collation.ts';
import { numberOf } from '../values/numbers.ts';
import { show } from '../values/text.ts';
import type { Doc, Value } from '../values/value.ts';
import { docOf, int, isArray, isDoc } from '../values/value.ts';

const kinds = ['text', 'hashed', '2d', '2dsphere'];
const partialOperators = ['$eq', '$gt', '$gte', '$lt', '$lte', '$in', '$type', '$exists', '$and', '$or'];

const options = `
  key name v ns unique sparse hidden background dropDups clustered prepareUnique partialFilterExpression
  expireAfterSeconds collation storageEngine weights default_language language_override textIndexVersion
  2dsphereIndexVersion coarsestIndexedLevel finestIndexedLevel bits min max bucketSize wildcardProjection`
  .trim()
  .split(/\s+/);

/** @throws MongoError if an option is unknown */
export function checkOptions({ all }: Fields): void {
  const unknown = [...all.keys()].find((name) => !options.includes(name));
  if (unknown !== undefined)
    throw new MongoError(
      'InvalidIndexSpecificationOption',
      `The field '${unknown}' is not valid for an index specification. Specification: ${show(all)}`,
    );
}

/** @param usualCollation that of the collection */
export function specOf(given: Fields, usualCollation: Value | undefined): Doc {
  const missing = ['key', 'name'].find((name) => given.get(name) === undefined);
  if (missing !== undefined)
    throw new MongoError(
      'FailedToParse',
      `The '${missing}' field is a required property of an index specification`,
    );
  const key = given.inner('key').all;
  const collation = completed(given.doc('collation') ?? (usualCollation as Doc | undefined));
  const problem = problemOf(given, key, collation !== undefined);
  if (problem !== undefined)
    throw new MongoError(
      'CannotCreateIndex',
      `Error in specification ${show(given.all)} :: caused by :: ${problem}`,
    );
  const option = ['unique', 'sparse', 'partialFilterExpression', 'expireAfterSeconds'].find((name) =>
    given.all.has(name),
  );
  if (option !== undefined && key.size === 1 && numberOf(key.get('_id')) === 1)
    throw new MongoError(
      'InvalidIndexSpecificationOption',
      `The field '${option}' is not valid for an _id index specification. Specification: ${show(given.all)}`,
    );
  if (given.flag('unique') && [...key.values()].includes('hashed'))
    throw new MongoError(
      16_764,
      'Currently hashed indexes cannot guarantee uniqueness. Use a regular index.',
    );
  return docOf({
    v: int(2),
    key,
    name: given.text('name'),
    ...Object.fromEntries(given.all),
    unique: given.flag('unique') || undefined,
    sparse: given.flag('sparse') || undefined,
    collation,
    ...([...key.values()].includes('text') && fieldsForText(given, key)),
    ...([...key.values()].includes('2dsphere') && { '2dsphereIndexVersion': int(3) }),
  });
}

function problemOf(given: Fields, key: Doc, hasCollation: boolean): string | undefined {
  const isKind = (kind: Value): boolean =>
    typeof kind === 'string' ? kinds.includes(kind) : Boolean(numberOf(kind));
  if (key.size === 0 || ![...key.values()].every(isKind)) return 'bad index key pattern';
  if (hasCollation && [...key.values()].some((kind) => kind === 'text' || kind === '2d'))
    return 'this type of index does not support collation';
  const seconds = given.get('expireAfterSeconds');
  if (seconds !== undefined && !((numberOf(seconds) ?? -1) >= 0))
    return "TTL index 'expireAfterSeconds' option must be numeric, and cannot be less than 0";
  if ((numberOf(seconds) ?? 0) >= 2 ** 31)
    return "TTL index 'expireAfterSeconds' option must be within an acceptable range";
  if (seconds !== undefined && key.size > 1)
    return 'TTL indexes are single-field indexes, compound indexes do not support TTL';
  const partial = given.doc('partialFilterExpression');
  if (partial === undefined) return undefined;
  if (given.flag('sparse')) return 'cannot mix "partialFilterExpression" and "sparse" options';
  const operator = operatorsIn(partial).find((name) => !partialOperators.includes(name));
  return operator && `Expression not supported in partial index: ${operator}`;
}

function operatorsIn(filter: Value): string[] {
  if (isArray(filter)) return filter.flatMap(operatorsIn);
  if (!isDoc(filter)) return [];
  return [...filter].flatMap(([name, value]) => {
    if (name === '$exists' && (value === false || numberOf(value) === 0)) return '$not';
    return name.startsWith('$') ? [name, ...operatorsIn(value)] : operatorsIn(value);
  });
}

/** The fields with text move from the key to `weights`. So a collection can have only one such index. */
function fieldsForText(given: Fields, key: Doc): Record<string, Value> {
  const paths = [...key.keys()].filter((path) => key.get(path) === 'text' && path !== '_fts');
  const weights = new Map([...paths.map((path) => [path, int(1)] as const), ...given.inner('weights').all]);
  const inKey = docOf({ _fts: 'text', _ftsx: int(1) });
  return {
    key: new Map(
      [...key].flatMap(([path, kind]) => (kind === 'text' ? [...inKey] : [[path, kind] as const])),
    ),
    weights: new Map([...weights.keys()].sort().map((path) => [path, weights.get(path)!])),
    default_language: given.get('default_language') ?? 'english',
    language_override: given.get('language_override') ?? 'language',
    textIndexVersion: int(3),
  };
}
