/** The places at which a process is suspended: its socket, its latch, a sleep, and a pause of a statement. */
import { GO_ON } from '../wasm/hooks.ts';
import type { Clock } from './clock.ts';
import type { Module, Process, Task } from './process.ts';

/** The first byte of `wait_event_info` is the class (wait_classes.h). */
const CLIENT_READ = 0x0600_0000;
const LOCK_CLASS = 3;
/** The bits of `WaitEvent.events` (waiteventset.h). */
const [LATCH_SET, SOCKET_READABLE, SOCKET_CLOSED] = [1, 2, 128];
/** The offsets of `WaitEventSet.latch` and `WaitEvent.events`. */
const [LATCH, EVENTS] = [16, 4];
/** The offsets of the length and the items of an array with one dimension. */
const [ARRAY_LENGTH, ARRAY_ITEMS] = [16, 24];
const PG_BLOCKING_PIDS = 2561;
const EAGAIN = 6;

export class Waits {
  readonly #module: Module;
  readonly #clock: Clock;
  readonly #running: () => Process;

  /** Call it before PostgreSQL starts. */
  constructor(module: Module, clock: Clock, running: () => Process) {
    this.#module = module;
    this.#clock = clock;
    this.#running = running;
    const { stacks } = module;
    module.hook('WaitEventSetWait', (set, ms, event, _count, info) =>
      stacks.suspend(this.#waitForEvent(module.word(set + LATCH), ms < 0 ? Infinity : ms, event, info)),
    );
    module.hook('pg_usleep', (us) => (us > 0 ? stacks.suspend(this.#sleep(us / 1_000)) : 0));
    module.hook('standard_ExecutorRun', () => this.#mayPause(false));
    for (const name of ['heap_insert', 'heap_update', 'heap_delete', 'heap_lock_tuple'] as const)
      module.hook(name, () => this.#mayPause(true));
    module.exports['pgl_set_rw_cbs']!(
      module.pointerTo((at, length) => this.#receive(at!, length!), 'iii'),
      module.pointerTo((at, length) => this.#send(at!, length!), 'iii'),
    );
  }

  #receive(at: number, length: number): number {
    const module = this.#module;
    const { input, isHungUp } = this.#running();
    const [first] = input;
    if (first === undefined) return isHungUp ? 0 : module.fail(EAGAIN);
    module.memory.set(first.subarray(0, length), at);
    if (first.length > length) input[0] = first.subarray(length);
    else input.shift();
    return Math.min(first.length, length);
  }

  #send(at: number, length: number): number {
    this.#running().output.push(this.#module.memory.slice(at, at + length));
    return length;
  }

  /** @returns the number of events */
  *#waitForEvent(latch: number, ms: number, event: number, info: number): Task<number> {
    const [module, self] = [this.#module, this.#running()];
    const untilMs = this.#clock.monotonicMs + ms;
    const kind = info === CLIENT_READ ? 'client' : info >> 24 === LOCK_CLASS ? 'lock' : 'other';
    const happened = (): number => {
      if (latch !== 0 && module.word(latch) !== 0) return LATCH_SET;
      // Only `pq_check_connection` asks without a wait event.
      if (info === 0 && self.isHungUp) return SOCKET_CLOSED;
      return kind === 'client' && (self.input.length > 0 || self.isHungUp) ? SOCKET_READABLE : 0;
    };
    // `pg_stat_activity` shows it.
    const shown = module.word(module.addressOf('my_wait_event_info'));
    module.setWord(shown, info);
    while (happened() === 0 && this.#clock.monotonicMs < untilMs)
      yield { kind, untilMs, latch, blockers: kind === 'lock' ? this.#blockersOf(self) : [] };
    module.setWord(shown, 0);
    module.setWord(event + EVENTS, happened());
    return happened() === 0 ? 0 : 1;
  }

  /** Only recorded runs need them. But it changes the heap, which must be the same in all runs of a seed. */
  #blockersOf({ pid }: Process): number[] {
    const module = this.#module;
    const array = Number(module.exports['OidFunctionCall1Coll']!(PG_BLOCKING_PIDS, 0, BigInt(pid)));
    const length = module.word(array + 4) === 0 ? 0 : module.word(array + ARRAY_LENGTH);
    return Array.from({ length }, (_, i) => module.word(array + ARRAY_ITEMS + 4 * i));
  }

  /** Any signal ends it, as it ends `nanosleep`. */
  *#sleep(ms: number): Task<number> {
    yield { kind: 'other', untilMs: this.#clock.monotonicMs + ms, latch: 0, blockers: [] };
    return 0;
  }

  #mayPause(isRow: boolean): number {
    const self = this.#running();
    const { pause } = self;
    if (isRow) self.touched += 1;
    if (pause === null || (pause.places === 'rows' && !isRow)) return GO_ON;
    // Then it may hold a lightweight lock, for which no other process can wait here.
    if (this.#isSet('InterruptHoldoffCount') || this.#isSet('CritSectionCount')) return GO_ON;
    self.pause = pause.nth === 1 ? null : { ...pause, nth: pause.nth - 1 };
    return pause.nth === 1 ? this.#module.stacks.suspend(this.#pause(pause.ms)) : GO_ON;
  }

  *#pause(ms: number): Task<number> {
    const untilMs = this.#clock.monotonicMs + ms;
    const isStopped = (): boolean => this.#isSet('ProcDiePending') || this.#isSet('QueryCancelPending');
    while (this.#clock.monotonicMs < untilMs && !isStopped())
      yield { kind: 'pause', untilMs, latch: 0, blockers: [] };
    return GO_ON;
  }

  #isSet(variable: string): boolean {
    return this.#module.word(this.#module.addressOf(variable)) !== 0;
  }
}
