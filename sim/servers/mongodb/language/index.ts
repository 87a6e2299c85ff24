/** The query language, as pure functions of documents. The server imports nothing else from this folder. */
import type { Collator } from '../values/order.ts';
import type { Doc, Value } from '../values/value.ts';

/** What one command gives to its filters, updates and pipelines. */
export interface Context {
  readonly collator: Collator | null;
  /** The values of its `let`. */
  readonly variables: Doc;
  readonly now: Date;
  /** From 0 to below 1. */
  random(): number;
  /** The documents of another collection of the same database that match, for `$lookup` and its kind. */
  find(collection: string, filter: Doc): Iterable<Doc>;
}

export interface Match {
  /** The index of the array element that has matched, for `$` in updates and projections. */
  readonly position: number | null;
}

/** @returns null if the document does not match */
export type Filter = (doc: Doc) => Match | null;

export interface Update {
  readonly isReplacement: boolean;
  /** @returns `doc` itself if nothing has changed */
  apply(doc: Doc, match: Match): Doc;
  /** The document that an upsert inserts. If it has an `_id`, that is its first field. */
  insert(filter: Doc): Doc;
  /** The paths that get a given value, whatever they had (`$set`, `$unset`); null: all, by a replacement. */
  readonly overwritten: readonly string[] | null;
}

export type Pipeline = (source: Iterable<Doc>) => Iterable<Doc>;

// All of them throw MongoError or Unsupported.
export declare function compileFilter(filter: Doc, context: Context): Filter;
export declare function compileUpdate(update: Value, arrayFilters: readonly Doc[], context: Context): Update;
export declare function compileProjection(spec: Doc, context: Context): (doc: Doc, match: Match) => Doc;
export declare function compileSort(spec: Doc, context: Context): (docs: Iterable<Doc>) => Doc[];
/** Stages that need no more than one document are lazy. */
export declare function compilePipeline(stages: readonly Value[], context: Context): Pipeline;
/** The value of an expression without a document, for `let`. */
export declare function constantOf(expression: Value, context: Context): Value;
