/** Finds the documents that a command or a statement is about. */
import { MongoError } from '../errors.ts';
import type { Fields } from '../fields.ts';
import type { Context, Filter, Match } from '../language/index.ts';
import { compileFilter, compileSort, constantOf, variableName } from '../language/index.ts';
import type { Collection } from '../storage/collection.ts';
import type { Query } from '../storage/plan.ts';
import { planOf } from '../storage/plan.ts';
import { collatorOf } from '../values/order.ts';
import type { Doc } from '../values/value.ts';
import { isDoc } from '../values/value.ts';
import { anyOrderOf } from './any-order.ts';
import type { Request } from './request.ts';
import { NOTHING } from './request.ts';

export interface SelectedDocument {
  readonly id: number;
  readonly doc: Doc;
  readonly match: Match;
}

/** @param options the command or statement that may have a collation */
export function contextOf(request: Request, namespace: string, options: Fields): Context {
  const database = namespace.slice(0, namespace.indexOf('.'));
  const usual = request.server.store.collections.get(namespace)?.options.get('collation') as Doc | undefined;
  const plain: Context = {
    collator: collatorOf(options.doc('collation') ?? usual),
    variables: NOTHING,
    now: new Date(),
    random: Math.random,
    inAnyOrder: anyOrderOf(request),
    find: (name, filter) => new Selection(request, `${database}.${name}`, plain, { filter }).docs(),
  };
  const given = [...(request.fields.doc('let') ?? [])];
  return {
    ...plain,
    variables: new Map(given.map(([name, value]) => [variableName(name), constantOf(value, plain)])),
  };
}

export class Selection {
  readonly matches: Filter;
  readonly #request: Request;
  readonly #namespace: string;
  readonly #query: Query;
  readonly #context: Context;
  readonly #sort: ((docs: Iterable<Doc>) => Doc[]) | null;

  /** @throws MongoError */
  constructor(request: Request, namespace: string, context: Context, query: Omit<Query, 'collator'>) {
    const sort = query.sort?.size === 0 ? undefined : query.sort;
    if (query.hint !== undefined && typeof query.hint !== 'string' && !isDoc(query.hint))
      throw new MongoError('FailedToParse', 'Hint must be a string or an object');
    this.matches = compileFilter(query.filter, context);
    this.#request = request;
    this.#context = context;
    this.#namespace = namespace;
    this.#query = { ...query, sort, collator: context.collator };
    this.#sort = sort === undefined || sort.has('$natural') ? null : compileSort(sort, context);
  }

  get collection(): Collection | undefined {
    return this.#request.server.store.collections.get(this.#namespace);
  }

  /** Unless it must sort them, it finds each one when it is asked for, and so sees later writes. */
  *found(): Generator<SelectedDocument> {
    const { collection } = this;
    const { access } = this.#request;
    if (collection === undefined) return;
    const plan = planOf(collection, this.#query);
    const matching = this.#matching(collection, access.scan(collection, plan));
    if (this.#sort === null || (plan.isSorted && access.keepsOrder)) return yield* matching;
    const byDoc = new Map([...matching].map((one) => [one.doc, one]));
    const docs = plan.ordersTies ? byDoc.keys() : this.#context.inAnyOrder([...byDoc.keys()]);
    for (const doc of this.#sort(docs)) yield byDoc.get(doc)!;
  }

  *docs(): Generator<Doc> {
    for (const { doc } of this.found()) yield doc;
  }

  first(): SelectedDocument | undefined {
    const [found] = this.found();
    return found;
  }

  /** The document as it is now, if it still matches. */
  again(id: number): SelectedDocument | undefined {
    const doc = this.collection === undefined ? null : this.#request.access.read(this.collection, id);
    const match = doc === null ? null : this.matches(doc);
    return match === null ? undefined : { id, doc: doc!, match };
  }

  *#matching(
    collection: Collection,
    candidates: Iterable<readonly [number, Doc]>,
  ): Generator<SelectedDocument> {
    for (const [id, doc] of candidates) {
      if (collection.isDropped) throw new MongoError('QueryPlanKilled', 'collection dropped');
      const match = this.matches(doc);
      if (match !== null) yield { id, doc, match };
    }
  }
}
