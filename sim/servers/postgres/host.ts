/**
 * The part of a simulated PostgreSQL server that belongs to the thread: the database itself, which outlives
 * the program, as files do.
 */
import { CannotRun } from '../../cannot-run.ts';
import type { Guest } from '../../guest/index.ts';
import type { Database } from './backends.ts';
import { BACKENDS, Backends } from './backends.ts';
import { PostgresModule } from './module.ts';
import type { Schema } from './schema.ts';
import type { Trial } from '../trial.ts';
import { trialHere } from '../trial.ts';
export interface Answer {
  readonly bytes: Uint8Array;
  /** The statement met a lock of another connection, and was cancelled. */
  readonly isBlocked: boolean;
  /** It changed data, which must be on disk before the client gets the answer. */
  readonly isDurable: boolean;
  /** How long it waited by itself, as with `pg_sleep`. */
  readonly waitedMs: number;
}

export interface Server {
  readonly backends: number;
  readonly trial: Trial;
  /**
   * Backends that have run since the database was created. After a crash, some are in the middle of a
   * transaction.
   */
  inUse(): readonly number[];
  /** Lets a backend answer protocol messages. */
  run(backend: number, message: Uint8Array): Answer;
}

export interface Host {
  /** @param schema for a new database. @throws CannotRun */
  open(schema: Schema): Promise<Server>;
}

/** By schema. Starting PostgreSQL takes a second or more, so a thread does it once. */
const started = new Map<string, Promise<Backends>>();
/** By the random stream of their host, which stays the same across boots. */
const databases = new WeakMap<object, Database>();

async function start(schema: Schema): Promise<Backends> {
  try {
    return new Backends(await PostgresModule.load(), schema);
  } catch (error) {
    started.delete(schema.text);
    if (error instanceof CannotRun) throw error;
    const reason = error instanceof Error ? error.message : String(error);
    throw new CannotRun(
      'CANNOT_RUN',
      `PostgreSQL did not start: ${reason}`,
      'See that the machine has free memory, and run the command again.',
    );
  }
}

export function makePostgresHost(guest: Guest): Host {
  const { random } = guest.ports;
  return {
    async open(schema) {
      let starting = started.get(schema.text);
      if (starting === undefined || (await starting).isBroken)
        started.set(schema.text, (starting = start(schema)));
      const postgres = await starting;
      let database = databases.get(random);
      if (database === undefined) databases.set(random, (database = postgres.create()));
      const own = database;
      const below = (bound: number): number => random.below(bound);
      return {
        backends: BACKENDS,
        trial: trialHere(),
        inUse: () => [...own.used].sort((a, b) => a - b),
        run: (backend, message) => postgres.run(own, backend, message, { nowMs: guest.wallMs(), below }),
      };
    },
  };
}
