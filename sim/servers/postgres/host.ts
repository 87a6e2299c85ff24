/**
 * The part of a simulated PostgreSQL server that belongs to the thread: the database itself, which outlives
 * the program, as files do.
 */
import { CannotRun } from '../../cannot-run.ts';
import type { Guest, SetUpData } from '../../guest/index.ts';
import type { Database } from './backends.ts';
import { Backends } from './backends.ts';
import type { SavedFiles } from './files.ts';
import type { Surroundings } from './module.ts';
import { CONNECTIONS, PostgresModule } from './module.ts';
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
  /** How many backends there were when it was opened. */
  readonly backends: number;
  /** Starts another one. @returns its number; undefined at the limit of connections */
  addBackend(): number | undefined;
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
  open(schema: readonly Schema[]): Promise<Server>;
}

/** By schema or set-up. Starting PostgreSQL takes a second or more, so a thread does it once. */
const started = new Map<string, Promise<Backends>>();
/** By the random stream of their host, which stays the same across boots. */
const databases = new WeakMap<object, Database>();

async function start(
  key: string,
  schema: readonly Schema[],
  setUp: SetUpData | undefined,
): Promise<Backends> {
  try {
    if (setUp === undefined) return new Backends(await PostgresModule.load(), schema);
    // The set-up has run on the schema.
    return new Backends(await PostgresModule.load(setUp.read() as SavedFiles), []);
  } catch (error) {
    started.delete(key);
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
      const { setUp } = guest.program;
      const key = setUp?.id ?? JSON.stringify(schema.map(({ text }) => text));
      let starting = started.get(key);
      if (starting === undefined || (await starting).isBroken)
        started.set(key, (starting = start(key, schema, setUp)));
      const postgres = await starting;
      let database = databases.get(random);
      if (database === undefined) databases.set(random, (database = postgres.create()));
      const own = database;
      const below = (bound: number): number => random.below(bound);
      const here = (): Surroundings => ({ nowMs: guest.wallMs(), below });
      guest.machine.saveData = () => postgres.save(own, here());
      return {
        backends: own.backends.length,
        addBackend: () => (own.backends.length < CONNECTIONS ? postgres.addBackend(own) : undefined),
        trial: trialHere(),
        inUse: () => [...own.used].sort((a, b) => a - b),
        run: (backend, message) => postgres.run(own, backend, message, here()),
      };
    },
  };
}
