/**
 * PGlite starts PostgreSQL in single-user mode. That is suspended when it has created its shared memory, and
 * then stands for the postmaster: each process continues from a copy of it, as after `fork`.
 */
import { PLACE } from '../pglite/files.ts';
import { refusalOfSettings } from '../settings.ts';
import { GO_ON } from '../wasm/hooks.ts';
import type { Stack } from '../wasm/stacks.ts';
import type { Clock } from './clock.ts';
import type { Asked } from './login.ts';
import { HBA_CONF, Login } from './login.ts';
import type { Module, Process, Task } from './process.ts';

/** The process that recovers needs a database that keeps its name. */
const RECOVERS_IN = 'template0';
/** The offset of `Latch.owner_pid`. */
const LATCH_OWNER = 12;
const PGPROC_BYTES_MAX = 2_048;
const ENOTSUP = 138;
const RANDOM_STATE_BYTES = 16;
const POSTGRES_EPOCH_MS = 946_684_800_000;

export class Postmaster {
  readonly #module: Module;
  readonly #clock: Clock;
  readonly #stack: Stack;

  /** @param running the process that is in place. @param settings as `-c name=value`. @throws Error */
  constructor(module: Module, clock: Clock, running: () => Process, settings: readonly string[]) {
    this.#module = module;
    this.#clock = clock;
    module.files.writeFile(`${PLACE}/pg_hba.conf`, Buffer.from(HBA_CONF));
    module.exports['pgl_set_popen_fn']!(module.pointerTo(() => module.fail(ENOTSUP, 0), 'iii'));
    module.hook('InitProcess', () => module.stacks.suspend(this.#nothing()));
    this.#stack = module.stacks.capture(() => {
      module.callMain(['--single', ...settings, '-D', PLACE, RECOVERS_IN]);
      if (module.lastFatal !== '') throw refusalOfSettings(module.lastFatal);
    });
    // A process that ends must not take the server with it (`on_exit_reset` in ipc.c).
    module.setWord(module.addressOf('on_shmem_exit_index'), 0);
    // This hook is called only at a deep stack, which a suspension moves out of the small one of the engine.
    module.hook('check_stack_depth', () => module.stacks.suspend(this.#nothing()));
    // The process that recovers the database would run these two at its end.
    module.hook('ShutdownXLOG', () => 0);
    module.hook('pgstat_before_server_shutdown', () => 0);
    module.hook('InitPostgres', (...args) => {
      const { starting } = running();
      return starting === null ? GO_ON : module.stacks.suspend(starting.initialize(...args));
    });
    // The search in `pg_hba.conf` begins with it.
    module.hook('get_role_oid', () => {
      const { starting } = running();
      return starting === null ? GO_ON : module.stacks.suspend(this.#thenGoOn(starting.chooseLogin()));
    });
  }

  /** The first process recovers the database from its log. It ends at the end of its empty input. */
  *recover({ pid }: Process): Task {
    this.#becomeProcess(pid);
    if ((yield* exitOf(this.#module.stacks.resume(this.#stack, GO_ON))) !== 0)
      throw new Error(this.#module.lastLogged);
  }

  /** Writes the log up to this position to its files. */
  *flushLog({ pid }: Process, position: bigint): Task {
    const module = this.#module;
    this.#becomeProcess(pid);
    // It needs an entry among the processes only to wait for a lightweight lock, which nobody holds.
    module.setWord(module.addressOf('MyProc'), module.exports['calloc']!(1, PGPROC_BYTES_MAX));
    yield* module.stacks.call(module.exports['XLogFlush']!, position);
  }

  /** A backend, from the start message of its client to the end of the session. */
  *serve(self: Process, names: Asked, reloads: boolean): Task {
    this.#becomeProcess(self.pid);
    this.#module.setWord(this.#module.addressOf('ConfigReloadPending'), Number(reloads));
    yield* exitOf(this.#backend(self, names));
  }

  *#backend(self: Process, names: Asked): Task {
    const module = this.#module;
    const { exports, stacks } = module;
    exports['pgl_startPGlite']!();
    const port = module.word(module.addressOf('MyProcPort'));
    if ((yield* stacks.call(exports['ProcessStartupPacket']!, port, 1, 1)) !== 0) return;
    // PGlite has made it a global that begins as false.
    module.memory[module.addressOf('send_ready_for_query')] = 1;
    const login = new Login(module, names);
    // Until `InitPostgres` it counts as alone. So it syncs and removes files itself, and does not wait for a
    // checkpointer (`InitSync` in sync.c).
    this.#setUnderPostmaster(false);
    self.starting = {
      initialize: (_database, databaseOid, _user, ...rest) => {
        this.#setUnderPostmaster(true);
        return stacks.call(module.original('InitPostgres'), login.database, databaseOid, login.user, ...rest);
      },
      chooseLogin: () => {
        self.starting = null;
        return login.choose(self.isTrusted);
      },
    };
    yield* stacks.resume(this.#stack, GO_ON);
  }

  /** As `InitPostmasterChild` in miscinit.c. */
  #becomeProcess(pid: number): void {
    const module = this.#module;
    const [view, startTime] = [new DataView(module.memory.buffer), module.addressOf('MyStartTime')];
    const ms = Math.floor(this.#clock.wallMs);
    module.setWord(module.addressOf('MyProcPid'), pid);
    module.setWord(module.word(module.addressOf('MyLatch')) + LATCH_OWNER, pid);
    view.setBigInt64(startTime, BigInt(Math.floor(ms / 1_000)), true);
    // `MyStartTimestamp` is not exported, but it is the next variable in globals.c.
    view.setBigInt64(startTime + 8, BigInt(ms - POSTGRES_EPOCH_MS) * 1_000n, true);
    module.drawBytes(module.memory, module.addressOf('pg_global_prng_state'), RANDOM_STATE_BYTES);
  }

  /** `IsUnderPostmaster` is not exported, but its neighbour in globals.c is. */
  #setUnderPostmaster(isUnder: boolean): void {
    const { memory } = this.#module;
    const at = this.#module.addressOf('IsBinaryUpgrade') - 1;
    if (memory[at] === Number(isUnder))
      throw new Error('This build of PGlite keeps its variables elsewhere.');
    memory[at] = Number(isUnder);
  }

  *#thenGoOn(task: Task): Task<number> {
    yield* task;
    return GO_ON;
  }

  *#nothing(): Task<number> {
    return GO_ON;
  }
}

/** @returns the status with which the task has called `exit`; null: it has not */
function* exitOf(task: Task<unknown>): Task<number | null> {
  try {
    yield* task;
    return null;
  } catch (thrown) {
    const { name, status } = thrown as { readonly name?: string; readonly status: number };
    if (name !== 'ExitStatus') throw thrown;
    return status;
  }
}
