/**
 * Single inserts, updates and deletes. Only the change of one document is atomic: other commands may come
 * between two documents, and between the search and the insert of an upsert.
 */
import { BSONRegExp, ObjectId } from 'bson';
import { MongoError } from '../errors.ts';
import type { Fields } from '../fields.ts';
import type { Context, Update } from '../language/index.ts';
import { compileUpdate } from '../language/index.ts';
import type { Write } from '../storage/store.ts';
import { boundsOf } from '../storage/plan.ts';
import { sizeOf } from '../values/codec.ts';
import type { Doc, Value } from '../values/value.ts';
import { depthOf, docOf, isArray, isDoc } from '../values/value.ts';
import type { Request } from './request.ts';
import { NOTHING, whenUnlocked } from './request.ts';
import type { SelectedDocument } from './selection.ts';
import { contextOf, Selection } from './selection.ts';
import { checkValid } from './validation.ts';

export const DOC_BYTES_MAX = 16 << 20;
const DEPTH_MAX = 180;

export interface Statement {
  /** The position among the statements of one command. */
  readonly index: number;
  readonly namespace: string;
}

/** An update or a delete. */
export interface Change extends Statement {
  readonly filter: Doc;
  /** Undefined: it deletes. */
  readonly update: Value | undefined;
  readonly isMulti: boolean;
  /** Has `upsert`, `sort`, `hint`, `collation` and `arrayFilters`. */
  readonly options: Fields;
  /** Whether its result has the document. */
  readonly returnsDoc?: true;
  /** Its pipeline knows these besides those of the command. */
  readonly variables?: Context['variables'];
  /** An upsert inserts this as it is. */
  readonly newDoc?: Doc | undefined;
}

export type Result = {
  /** The documents that it has found or inserted. */
  readonly n: number;
  readonly modified: number;
  /** The `_id` of the document that an upsert has inserted. */
  readonly upserted?: Value | undefined;
  readonly before?: Doc | undefined;
  readonly after?: Doc | undefined;
};

const NONE: Result = { n: 0, modified: 0 };

export async function insert(request: Request, statement: Statement, doc: Doc): Promise<Result> {
  const result = { n: 1, modified: 0 };
  return (
    earlierResult(request, statement) ??
    whenUnlocked(request, () => add(request, statement, withId(doc), result))
  );
}

export async function change(request: Request, statement: Change): Promise<Result> {
  if (statement.isMulti && request.session !== null && !request.inTransaction)
    throw new MongoError('InvalidOptions', 'Cannot use (or request) retryable writes with multi=true');
  return earlierResult(request, statement) ?? new Changing(request, statement).run();
}

/** A retry gets the first result again. */
function earlierResult({ session }: Request, { index }: Statement): Result | undefined {
  const result = session?.results.get(index);
  return result === undefined ? undefined : (Object.fromEntries(result) as Result);
}

function add(request: Request, statement: Statement, doc: Doc, result: Result): Result {
  const collection = request.access.target(statement.namespace);
  const onCommit = () => request.watcher?.wrote(statement.namespace, null, doc, []);
  return write(request, statement, { collection, id: (collection.lastId += 1), doc, onCommit }, result);
}

function write(
  { fields, access, session, inTransaction, watcher }: Request,
  { index }: Statement,
  one: Write,
  result: Result,
): Result {
  if (one.doc !== null && sizeOf(one.doc) > DOC_BYTES_MAX)
    throw new MongoError(
      'BSONObjectTooLarge',
      `object to insert too large. size in bytes: ${sizeOf(one.doc)}, max size: ${DOC_BYTES_MAX}`,
    );
  if (one.doc !== null && depthOf(one.doc) > DEPTH_MAX)
    throw new MongoError('Overflow', `Document exceeds maximum nesting depth of ${DEPTH_MAX}`);
  if (one.doc !== null && !fields.flag('bypassDocumentValidation'))
    checkValid(one.collection.options, access.read(one.collection, one.id), one.doc);
  const retryable = inTransaction ? null : session;
  access.write(one, retryable?.receiptOf(index, docOf(result)));
  watcher?.changed();
  retryable?.results.set(index, docOf(result));
  return result;
}

/** With `_id` as its first field. */
function withId(doc: Doc): Doc {
  const id = doc.has('_id') ? doc.get('_id')! : new ObjectId();
  if (isArray(id) || id instanceof BSONRegExp)
    throw new MongoError(
      'InvalidIdField',
      `The '_id' value cannot be of type ${isArray(id) ? 'array' : 'regex'}`,
    );
  const operator = isDoc(id) ? [...id.keys()].find((name) => /^\$(?!(ref|id|db)$)/.test(name)) : undefined;
  if (operator !== undefined)
    throw new MongoError(
      'DollarPrefixedFieldName',
      `_id fields may not contain '$'-prefixed fields: ${operator} is not valid for storage.`,
    );
  return new Map([['_id', id], ...doc]);
}

function hasExpression(filter: Value): boolean {
  if (isArray(filter)) return filter.some(hasExpression);
  return (
    isDoc(filter) &&
    (filter.has('$expr') || ['$and', '$or', '$nor'].some((name) => hasExpression(filter.get(name) ?? null)))
  );
}

class Changing {
  readonly #request: Request;
  readonly #statement: Change;
  readonly #selection: Selection;
  readonly #update: Update | null;

  constructor(request: Request, statement: Change) {
    const { namespace, options, filter, update, isMulti, variables = [] } = statement;
    const usual = contextOf(request, namespace, options);
    const context = { ...usual, variables: new Map([...usual.variables, ...variables]) };
    const arrayFilters = options.each('arrayFilters').map(({ all }) => all);
    this.#request = request;
    this.#statement = statement;
    this.#selection = new Selection(request, namespace, context, {
      filter,
      sort: options.doc('sort'),
      hint: options.get('hint'),
    });
    this.#update = update === undefined ? null : compileUpdate(update, arrayFilters, context);
    if (options.flag('upsert') && hasExpression(filter))
      throw new MongoError(
        'QueryFeatureNotAllowed',
        '$expr is not allowed in the query predicate for an upsert',
      );
    if (isMulti && this.#update?.isReplacement === true)
      throw new MongoError('FailedToParse', 'multi update is not supported for replacement-style update');
  }

  async run(): Promise<Result> {
    const request = this.#request;
    for (;;) {
      const result = await (this.#statement.isMulti
        ? this.#changeAll()
        : whenUnlocked(request, () => this.#changeOne(this.#selection.first())));
      if (result.n > 0 || this.#update === null || !this.#statement.options.flag('upsert')) return result;
      await request.giveWay();
      try {
        return await whenUnlocked(request, () => this.#upsert(this.#update!));
      } catch (error) {
        if (!this.#triesAgainAfter(error)) throw error;
      }
    }
  }

  async #changeAll(): Promise<Result> {
    const seen = new Set<number>();
    let [n, modified] = [0, 0];
    for (const { id } of this.#selection.found()) {
      // A changed document may move ahead in the index.
      if (seen.has(id)) continue;
      if (seen.size > 0) await this.#request.giveWay();
      seen.add(id);
      const one = await whenUnlocked(this.#request, () => this.#changeOne(this.#selection.again(id)));
      [n, modified] = [n + one.n, modified + one.modified];
    }
    return { n, modified };
  }

  #changeOne(found: SelectedDocument | undefined): Result {
    if (found === undefined) return NONE;
    const { id, doc: before, match } = found;
    const doc = this.#update?.apply(before, match) ?? null;
    const docs = this.#statement.returnsDoc && { before, after: doc ?? undefined };
    // An update that changes nothing locks nothing, also in a transaction.
    if (doc === before) return { n: 1, modified: 0, ...docs };
    const collection = this.#selection.collection!;
    const updateDescription = doc === null ? undefined : this.#update!.describe(before, doc, match);
    const onCommit = () =>
      this.#request.watcher?.wrote(collection.name, before, doc, this.#overwritten(before));
    return write(
      this.#request,
      this.#statement,
      { collection, id, doc, updateDescription, onCommit },
      { n: 1, modified: 1, ...docs },
    );
  }

  /** None if the filter is a guard: if it has more than equalities, or tests a field that is set. */
  #overwritten(before: Doc): readonly string[] {
    const { filter } = this.#statement;
    const paths = this.#update === null ? [] : (this.#update.overwritten ?? [...before.keys()].slice(1));
    const bounds = boundsOf(filter);
    const isGuard = (path: string): boolean =>
      bounds.get(path)?.points?.length !== 1 || paths.some((one) => one.split('.')[0] === path.split('.')[0]);
    return [...filter.keys()].some((path) => path !== '_id' && isGuard(path)) ? [] : paths;
  }

  #upsert(update: Update): Result {
    const doc = withId(this.#statement.newDoc ?? update.insert(this.#statement.filter));
    const result = { n: 1, modified: 0, upserted: doc.get('_id'), after: this.#statement.returnsDoc && doc };
    return add(this.#request, this.#statement, doc, result);
  }

  /** The real server repeats an upsert that lost a race, if its filter is just the unique key. */
  #triesAgainAfter(error: unknown): boolean {
    const { filter, isMulti } = this.#statement;
    const pattern = (error instanceof MongoError && (error.details.get('keyPattern') as Doc)) || NOTHING;
    const bounds = boundsOf(filter);
    const isKey =
      bounds.size === pattern.size &&
      [...pattern.keys()].every((path) => bounds.get(path)?.points?.length === 1);
    return (
      pattern.size > 0 &&
      isKey &&
      !isMulti &&
      !this.#request.inTransaction &&
      this.#selection.first() !== undefined
    );
  }
}
