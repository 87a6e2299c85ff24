import type { Collator } from '../values/order.ts';
import type { Doc, Value } from '../values/value.ts';

/** The filters, updates and pipelines of one command share this. */
export interface Context {
  readonly collator: Collator | null;
  /** The values of its `let`. That of a `$lookup` can name a missing field. */
  readonly variables: ReadonlyMap<string, Value | undefined>;
  readonly now: Date;
  /** From 0 to below 1. */
  random(): number;
  /** For ties and groups, whose order the real server does not promise. */
  inAnyOrder<T>(items: readonly T[]): T[];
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
  /** The `updateDescription` of its change event; undefined if that is a `replace`. */
  describe(before: Doc, after: Doc, match: Match): Doc | undefined;
  /** The document that an upsert inserts. If it has an `_id`, that is its first field. */
  insert(filter: Doc): Doc;
  /** The paths that get a given value, whatever they had (`$set`, `$unset`); null: all, by a replacement. */
  readonly overwritten: readonly string[] | null;
}

/** Stages that need no more than one document are lazy. */
export type Pipeline = (source: Iterable<Doc>) => Iterable<Doc>;
