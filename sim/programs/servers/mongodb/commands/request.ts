/** One command of a client, and what it runs with. */
import { MongoError } from '../errors.ts';
import type { Fields } from '../fields.ts';
import type { Server } from '../server.ts';
import type { Session } from '../sessions.ts';
import type { Access } from '../storage/access.ts';
import { Locked } from '../storage/access.ts';
import { typeOf } from '../values/types.ts';
import type { Doc } from '../values/value.ts';

/** A connection keeps this between its commands. */
export interface Client {
  readonly id: number;
  /** Set after a login. */
  user?: string;
  /** The next step of a login that has begun. */
  login: ((message: string) => string) | null;
}

/** Hears what one command does, in a recorded run. */
export interface Watcher {
  /** @param fields those that the client gets; undefined: all */
  read(namespace: string, doc: Doc, fields?: readonly string[]): void;
  /** The command has used the document in a way that no later write builds on. */
  used(namespace: string, doc: Doc): void;
  /** The command has changed a document, perhaps in a transaction. */
  changed(): void;
  /** The command waits for a transaction. */
  waits(): void;
  /** Others can see the change now. @param overwritten the paths that got a value, whatever they had */
  wrote(namespace: string, before: Doc | null, after: Doc | null, overwritten: readonly string[]): void;
  /** The command has done its work, and may still wait for the disk. */
  ran(reply: Doc): void;
}

export interface Request {
  readonly name: string;
  readonly fields: Fields;
  readonly database: string;
  readonly server: Server;
  readonly client: Client;
  readonly access: Access;
  /** Null unless it is a retryable write, or belongs to a transaction. */
  readonly session: Session | null;
  readonly inTransaction: boolean;
  readonly watcher: Watcher | null;
  /** Call it where other commands may come between. Null: none does this time. */
  giveWay(): Promise<void> | null;
}

export interface Command {
  /** Whether it waits for its write concern. */
  readonly writes?: true;
  readonly inTransactions?: true;
  /** @returns the fields of the reply. @throws MongoError */
  run(request: Request): Doc | Promise<Doc>;
}

export interface Commands {
  readonly [name: string]: Command;
}

export const NOTHING: Doc = new Map();

/** The collection that a field names, with its database: `shop.orders`. */
export function namespaceOf({ fields, database, name }: Request, field = name): string {
  const collection = fields.get(field);
  if (typeof collection === 'string') return checkedName(database, collection);
  throw new MongoError('InvalidNamespace', `collection name has invalid type ${typeOf(collection)}`);
}

/** For a field that names the database too. */
export function fullNameIn(fields: Fields, field: string): string {
  const [database, ...rest] = fields.text(field).split('.');
  return checkedName(database!, rest.join('.'));
}

export function checkedName(database: string, collection: string): string {
  const name = `${database}.${collection}`;
  if (/^[^$.\0][^$\0]*$/.test(collection) && /^[^/\\. "$\0]{1,63}$/.test(database)) return name;
  throw new MongoError('InvalidNamespace', `Invalid namespace specified '${name}'`);
}

/** Calls `step` again whenever a transaction that was in its way has ended. */
export async function whenUnlocked<T>({ fields, watcher }: Request, step: () => T): Promise<T> {
  const untilMs = performance.now() + (fields.count('maxTimeMS') || Infinity);
  for (;;) {
    try {
      return step();
    } catch (error) {
      if (!(error instanceof Locked)) throw error;
      watcher?.waits();
      await within(untilMs - performance.now(), error.ended);
    }
  }
}

function within(ms: number, ended: Promise<void>): Promise<void> {
  if (ms === Infinity) return ended;
  return new Promise((resolve, reject) => {
    const timer = setTimeout(
      () => reject(new MongoError('MaxTimeMSExpired', 'operation exceeded time limit')),
      ms,
    );
    void ended.then(() => clearTimeout(timer)).then(resolve);
  });
}
