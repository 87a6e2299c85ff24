/**
 * The part of a simulated PostgreSQL server that belongs to the thread: its data and its backends. The data
 * outlives the program, as files do.
 */
import { CannotRun } from '../../../cannot-run.ts';
import type { Guest, SetUpData } from '../../index.ts';
import { heartbeat } from '../../../heartbeat.ts';
import { HeldStatements } from '../../../faults/held-statements.ts';
import type { HostPorts } from '../../../host.ts';
import { streamOf } from '../../../random/random.ts';
import type { Store } from '../../../store.ts';
import type { ServerOverrides } from '../overrides.ts';
import { overridesHere } from '../overrides.ts';
import { addLocales } from './locales/catalog.ts';
import { Names } from './names.ts';
import type { InDatabase } from './own-session.ts';
import { inOwnSession, OWN_PID } from './own-session.ts';
import { dataDirectory } from './package.ts';
import { Pauses } from './pauses.ts';
import type { SavedFiles } from './pglite/files.ts';
import type { Surroundings } from './processes/clock.ts';
import type { Cluster, Step } from './processes/kernel.ts';
import { Kernel } from './processes/kernel.ts';
import type { Asked } from './processes/login.ts';
import { DEFAULT_NAME } from './processes/login.ts';
import type { Pause, Process } from './processes/process.ts';
import { Signal } from './processes/process.ts';
import { rowsIn, schemaIn } from './rows.ts';
import { SavedPages } from './saving/saved-pages.ts';
import type { Schema } from './schema/load.ts';
import { loadSchema } from './schema/load.ts';
import type { Settings } from './settings.ts';
import { argumentsOf, connectionsOf } from './settings.ts';
import { endWithRun } from '../run-scope.ts';

export type { Pause, Step };

export interface Backend {
  readonly pid: number;
  /** Gives it messages of its client. @param pause for the statement among them */
  send(bytes: Uint8Array, pause?: Pause | null): void;
  /** How often its statement has written or locked a row. */
  touched(): number;
  hangUp(): void;
  /** Cancels its statement, if it has one. */
  cancel(): void;
  /** Runs it until it waits or ends. */
  run(): Step;
}

export interface Server {
  readonly overrides: ServerOverrides;
  /** Starts a backend, which waits for the start message. @returns null at the limit of connections */
  connect(asked: Asked): Backend | null;
  readonly pauses: Pauses;
  readonly held: HeldStatements;
  readonly store: Store;
  /** How long it refuses clients after a crash; 0: there was none. */
  readonly recoveryMs: number;
  /** Makes all commits survive a crash. */
  flushLog(): void;
  /** Call it if the program ends without a crash. */
  shutDown(): void;
}

export interface Host {
  /** @param schema for a new server. @throws CannotRun */
  open(schema: readonly Schema[], settings: Settings): Promise<Server>;
}

/** A host keeps this across its boots. */
interface Kept {
  readonly cluster: Cluster;
  lastPid: number;
  /** The store of the latest boot. */
  store?: SavedPages;
  /** Whether the program of the latest boot has not shut the server down. */
  isUp?: boolean;
}

/**
 * A real server with little data needs about this long to recover. It must be over before the final checks of
 * a run begin (`BOOT_US` in final-calls.ts).
 */
const [RECOVERY_MS, RECOVERY_MS_MAX] = [100, 800];

/** By schema or set-up. Starting PostgreSQL takes a second or more, so a thread does it once. */
const started = new Map<string, Promise<Kernel>>();
/** By the random stream of their host, which stays the same across boots. */
const keptByHost = new WeakMap<object, Kept>();

export function makePostgresHost(guest: Guest): Host {
  const { random, statements = new HeldStatements() } = guest.ports as HostPorts;
  const below = (bound: number): number => random.below(bound);
  const here = (): Surroundings => ({ wallMs: guest.wallMs(), monotonicMs: guest.clockUs / 1_000, below });
  return {
    async open(schema, settings) {
      const kernel = await kernelFor(schema, argumentsOf(settings), guest.program.setUp);
      const kept = keptByHost.get(random) ?? created(kernel);
      keptByHost.set(random, kept);
      const { cluster } = kept;
      const inDatabase: InDatabase = (database, work) =>
        inOwnSession(kernel, cluster, { database, at: here() }, work);
      const names = new Names(cluster, inDatabase);
      // The monotonic clock begins anew with each boot.
      cluster.reachedMs = 0;
      const hasCrashed = kept.isUp === true;
      kept.isUp = true;
      kept.store?.releaseAll();
      kept.store = new SavedPages(kernel, cluster, here, names);
      if (hasCrashed && cluster.wasPutBack !== true) kernel.recover(cluster, here());
      else endBackends(kernel, cluster, here());
      guest.machine.saveData = () => {
        inDatabase(DEFAULT_NAME, (run) => run('CHECKPOINT'));
        return kernel.saveFiles(cluster);
      };
      guest.machine.listData = (isWanted) => rowsIn(inDatabase, isWanted);
      guest.machine.listSchema = () => schemaIn(inDatabase);
      return {
        overrides: overridesHere(),
        pauses: new Pauses(below(2 ** 30)),
        held: statements,
        store: kept.store,
        recoveryMs: hasCrashed ? RECOVERY_MS + below(RECOVERY_MS_MAX - RECOVERY_MS) : 0,
        flushLog: () => kernel.flushLog(cluster, here()),
        shutDown() {
          kernel.flushLog(cluster, here());
          kept.isUp = false;
        },
        connect(asked) {
          if (cluster.processes.size >= connectionsOf(settings)) return null;
          names.addLogin(asked.user, asked.database);
          const process = kernel.connect(cluster, (kept.lastPid += 1), asked);
          return backendOf(process, () => kernel.run(cluster, process, here()));
        },
      };
    },
  };
}

function backendOf(process: Process, run: () => Step): Backend {
  return {
    pid: process.pid,
    send(bytes, pause = null) {
      process.input.push(bytes);
      process.pause = pause;
      process.touched = 0;
    },
    touched: () => process.touched,
    hangUp: () => void (process.isHungUp = true),
    cancel: () => void process.signals.push(Signal.cancel),
    run,
  };
}

function created(kernel: Kernel): Kept {
  const cluster = kernel.create();
  endWithRun(() => kernel.end(cluster));
  return { cluster, lastPid: OWN_PID + 1 };
}

/** Undoes the transactions that were open when the last program ended. */
function endBackends(kernel: Kernel, cluster: Cluster, at: Surroundings): void {
  const { processes } = cluster;
  for (const process of processes.values()) {
    process.isHungUp = true;
    process.signals.push(Signal.terminate);
  }
  // One that drops its temporary tables may wait for the locks of another.
  while (processes.size > 0) for (const process of processes.values()) kernel.run(cluster, process, at);
}

async function kernelFor(
  schema: readonly Schema[],
  settings: readonly string[],
  setUp: SetUpData | undefined,
): Promise<Kernel> {
  const key = JSON.stringify([settings, setUp?.id ?? schema.map(({ text }) => text)]);
  const known = started.get(key);
  if (known !== undefined && !(await known).isBroken) return known;
  // The set-up has run on the schema.
  const starting =
    setUp === undefined
      ? start(dataDirectory, settings, schema)
      : start(() => setUp.read() as SavedFiles, settings, null);
  started.set(key, starting);
  starting.catch(() => started.delete(key));
  return starting;
}

/** @param schema null: the data is complete */
async function start(
  data: () => SavedFiles,
  settings: readonly string[],
  schema: readonly Schema[] | null,
): Promise<Kernel> {
  try {
    return await Kernel.start(data(), settings, (kernel, cluster) => {
      heartbeat();
      // The schema is the same in all runs, and so are its random values.
      const random = streamOf(0, 'postgres/schema');
      const below = (bound: number): number => random.below(bound);
      const inDatabase: InDatabase = (database, work) =>
        inOwnSession(kernel, cluster, { database, below }, work);
      if (schema !== null) {
        addLocales(inDatabase);
        loadSchema(schema, inDatabase, new Names(cluster, inDatabase));
      }
      // A backend that starts after the schema writes the caches from which later ones start.
      inOwnSession(kernel, cluster, {}, (run) => run('CHECKPOINT'));
    });
  } catch (error) {
    if (error instanceof CannotRun) throw error;
    const reason = error instanceof Error ? error.message : String(error);
    throw new CannotRun(
      'CANNOT_RUN',
      `PostgreSQL did not start: ${reason}`,
      'See that the machine has free memory, and run the command again.',
    );
  }
}
