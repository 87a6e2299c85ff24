/** Checks what a client says of a new index, and completes it as `listIndexes` shows it. */
import { MongoError } from '../errors.ts';
import type { Fields } from '../fields.ts';
import { completed } from '../values/collation.ts';
import { numberOf } from '../values/numbers.ts';
import { compare } from '../values/order.ts';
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

export function namedBy(nameOrKey: Value, specs: readonly Doc[]): Doc {
  const isName = typeof nameOrKey === 'string';
  const spec = specs.find((one) => compare(one.get(isName ? 'name' : 'key')!, nameOrKey) === 0);
  if (spec !== undefined) return spec;
  throw new MongoError(
    'IndexNotFound',
    isName ? `index not found with name [${nameOrKey}]` : `can't find index with key: ${show(nameOrKey)}`,
  );
}

/** For the option `index` of `collMod`. The reply has the old and the new value of each change. */
export function withChangedIndex(
  specs: readonly Doc[],
  command: Fields,
): { specs: readonly Doc[]; reply: Doc } {
  const reply = new Map<string, Value>();
  if (command.get('index') === undefined) return { specs, reply };
  const given = command.inner('index');
  given.refuse('unique', 'prepareUnique', 'forceNonUnique');
  const [wanted, seconds] = [given.get('name') ?? given.get('keyPattern'), given.get('expireAfterSeconds')];
  if (wanted === undefined)
    throw new MongoError('InvalidOptions', 'Must specify either index name or key pattern.');
  if ((seconds ?? given.get('hidden')) === undefined)
    throw new MongoError('InvalidOptions', 'no expireAfterSeconds, hidden, unique, or prepareUnique field');
  const old = namedBy(wanted, specs);
  if (old === specs[0])
    throw new MongoError(seconds === undefined ? 'BadValue' : 'InvalidOptions', "can't change the _id index");
  if (seconds !== undefined && (numberOf(seconds)! < 0 || (old.get('key') as Doc).size > 1))
    throw new MongoError(
      'InvalidOptions',
      "A TTL index has one field, and 'expireAfterSeconds' of at least 0",
    );
  const spec = new Map(old);
  for (const [name, usual] of [
    ['expireAfterSeconds', undefined],
    ['hidden', false],
  ] as const) {
    const [before, after] = [old.get(name) ?? usual, given.get(name)];
    if (after === undefined || compare(before, after) === 0) continue;
    if (after === false) spec.delete(name);
    else spec.set(name, after);
    if (before !== undefined) reply.set(`${name}_old`, before);
    reply.set(`${name}_new`, after);
  }
  return { specs: specs.map((one) => (one === old ? spec : one)), reply };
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
