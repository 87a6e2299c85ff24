/**
 * One process or thread on a simulated machine: its modules, globals and event loop. After each callback, all
 * promises and ticks run to their end. So events stay atomic, as the world requires.
 */
import type { DiskError, Ports } from '../../../core/ports.ts';
import type { CannotRun } from '../../cannot-run.ts';
import type { Alarm } from '../../streams/connection.ts';
import type { Ending } from '../blame/advice.ts';
import { blameSimulatorFor, blameSimulatorForOutput, examinedStack } from '../blame/causes.ts';
import { hintsOfCompilerOptions } from '../blame/compiler-options.ts';
import { failureOf } from '../blame/failure.ts';
import { keepingContexts } from '../engine/async-contexts.ts';
import { drain } from '../engine/drain.ts';
import { makeBuiltin } from '../environment/builtins.ts';
import { claimUndeclared } from '../environment/global-object.ts';
import { makeGlobals } from '../environment/globals.ts';
import { libraryOf } from '../environment/own-library.ts';
import type { Module } from '../load/modules.ts';
import { Modules } from '../load/modules.ts';
import { filesFor } from '../load/stand-ins.ts';
import type { MonkeyPatches } from '../monkey-patches/monkey-patches.ts';
import {
  afterLoading,
  beforeLoading,
  markPatchesUnchecked,
  noPatches,
  switchTo,
} from '../monkey-patches/monkey-patches.ts';
import { hostOfAddress, isLocal } from '../network/addresses.ts';
import { OwnSockets } from '../network/own-sockets.ts';
import { prepareAddons } from '../node/addons/addons.ts';
import { completeModuleClass } from '../node/module/module.ts';
import { handleUncaught } from '../node/process/uncaught.ts';
import { ActiveResources } from '../program/active-resources.ts';
import { runAs } from '../program/current.ts';
import type { ChildGuest, Globals, Guest, Library, NodeModules } from '../program/guest.ts';
import type { ProgramEnd } from '../program/life.ts';
import type { Machine } from '../program/machine.ts';
import type { ProgramFailure } from '../program/program-failure.ts';
import type { Program } from '../program/program.ts';
import { seenBy } from '../program/seen-node.ts';
import { noteHiccup } from '../trace/hiccups.ts';
import { beginTracing } from '../trace/scope.ts';
import { isTraced } from '../trace/tracing.ts';
import { callbackBegins, callbackEnded } from './callback-timer.ts';
import { LifeCycle } from './life-cycle.ts';
import { PendingWork } from './pending-work.ts';
import { ProgramClock } from './program-clock.ts';
import type { ProgramHost } from './program-host.ts';
import { lastLinesOf, printLines } from './program-log.ts';

/** The number of frames in Node's stacks. */
const FRAMES = 10;

export class RunningProgram implements ChildGuest {
  /* The same for all boots. */

  readonly program: Program;
  readonly ports: Ports;
  /** The state of `life` says which of the following fields hold. */
  readonly life: LifeCycle;
  readonly #host: ProgramHost;
  readonly #clock: ProgramClock;
  /** Set when the program first uses asynchronous contexts. */
  #bind: Guest['bound'] | null = null;

  callbacks = 0;

  /* Made anew by each boot. They stay after the end, because promises of the last callback still run. */

  sockets: OwnSockets;
  activeResources = new ActiveResources();
  cache = new Map<object, unknown>();
  /** Invariant: up to date between callbacks. During one that loads modules, the thread has newer ones. */
  monkeyPatches: MonkeyPatches = noPatches;
  /** Invariant: these two exist before any code of the program runs. */
  globals!: Globals;
  #modules!: Modules;
  /** Set when the first module has begun to run. Until then it is null, or that of the boot before. */
  main: Module | null = null;
  /** Whether `main` still awaits something at its top level. */
  #isAwaiting = false;
  #hasMainFailed = false;
  /** The program's value. Invariant: `Error` has it during the program's callbacks, and only then. */
  #stackTraceLimit = FRAMES;

  /* Made anew by each end, which so drops all callbacks that were waiting. */

  #pending: PendingWork;

  /* Invariant: false between events. */

  isAhead = false;
  isLoading = false;

  constructor(host: ProgramHost, program: Program, ended: (end: ProgramEnd) => void) {
    this.#host = host;
    this.program = program;
    this.ports = host.ports;
    this.sockets = new OwnSockets(host.networkStack);
    this.#pending = new PendingWork(host);
    this.#clock = new ProgramClock(this.ports.clock, host.hiccups, (untilUs) =>
      this.#pending.loop.hold(untilUs),
    );
    this.life = new LifeCycle(this, {
      failureOf: (error, ending) => this.#failureOf(error, ending),
      dropWork: () => {
        this.#pending.drop();
        this.#pending = new PendingWork(host);
      },
      ended,
    });
  }

  /* Called by the kernel. */

  /** Runs the first module; again after the end, for a restart. */
  boot(): void {
    // A blocked thread has started it ahead of the world.
    if (this.life.isAlive) return;
    this.life.boot();
    // The monkey patches of the program that ran last are still applied.
    switchTo(noPatches);
    this.#makeEnvironment();
    const names = new Set(Object.keys(globalThis));
    this.run(() => this.#runMain());
    claimUndeclared(this.globals['globalThis'] as object, names);
    this.#pending.loop.begin(this.ports.clock.monotonicUs());
  }

  /** Whether callbacks of the program are ready to run. */
  get hasWork(): boolean {
    return this.#pending.loop.hasWork;
  }
  /** When it wants its next turn. */
  get nextAtUs(): number {
    return this.life.isAlive ? this.#pending.loop.nextAtUs : Infinity;
  }

  /** Gives its event loop one turn. */
  turn(): void {
    if (!this.life.isAlive) return;
    this.#pending.loop.turn(this.ports.clock.monotonicUs(), (callback) => this.run(callback));
    if (this.#isDone) this.#finish();
  }

  /** Runs one callback of the program, and all promises and ticks that follow from it. */
  run(callback: () => void): void {
    if (this.life.exitCode !== null) return;
    const { prepareStackTrace, stackTraceLimit } = Error;
    Error.prepareStackTrace = examinedStack;
    Error.stackTraceLimit = this.#stackTraceLimit;
    this.#clock.beginCallback();
    this.callbacks += 1;
    let hasLoaded = false;
    callbackBegins(this);
    try {
      runAs(this, () => {
        keepingContexts(callback, (error) => handleUncaught(this, error, 'uncaughtException'));
        drain();
        hasLoaded = this.isLoading;
        if (this.isLoading) this.monkeyPatches = afterLoading();
        else markPatchesUnchecked();
        this.isLoading = false;
      });
    } finally {
      Error.prepareStackTrace = prepareStackTrace!;
      this.#stackTraceLimit = Error.stackTraceLimit;
      Error.stackTraceLimit = stackTraceLimit;
    }
    callbackEnded(this, hasLoaded);
    const exit = this.life.resumeExit();
    if (exit !== null) this.run(exit);
  }

  /* Called by a blocked thread of the same process. */

  pause(): void {
    // The next program would take what this one has changed for its own.
    if (this.isLoading) this.monkeyPatches = afterLoading();
  }
  get readyAtUs(): number {
    return this.life.isAlive ? this.#pending.readyAtUs : 0;
  }
  get isSyncing(): boolean {
    return this.#pending.isSyncing;
  }
  turnAhead(atUs: number, mayGoOn: () => boolean): void {
    this.isAhead = true;
    try {
      this.#clock.spend(Math.max(0, atUs - this.#clock.us));
      if (!this.life.isAlive) return this.boot();
      this.#pending.finishJobsUntil(atUs);
      this.#pending.loop.turn(atUs, (callback) => (mayGoOn() ? this.run(callback) : this.io(this, callback)));
      if (mayGoOn() && this.#isDone) this.#finish();
    } finally {
      this.isAhead = false;
    }
  }

  /* Called by the program's environment: see `Guest`. */

  get machine(): Machine {
    return this.#host.machine;
  }
  builtin<Name extends keyof NodeModules>(name: Name): NodeModules[Name];
  builtin(name: string): unknown;
  builtin(name: string): unknown {
    return this.#modules.builtin(name);
  }
  get hasMain(): boolean {
    return this.main !== null && !this.#hasMainFailed;
  }
  get library(): Library {
    return libraryOf(this);
  }
  requireOf(file: string): (specifier: string) => unknown {
    return this.#modules.requireOf(file);
  }

  beforeClockLook(): void {
    // Whether compiling reads the clock depends on caches.
    const us = this.isLoading ? 0 : this.#clock.beforeLook();
    if (us > 0) noteHiccup(this, us);
  }
  nowUs(): number {
    return this.#clock.nowUs();
  }
  get clockUs(): number {
    return this.#clock.us;
  }
  uptimeUs(): number {
    return this.#clock.uptimeUs();
  }
  loopMs(): number {
    return this.#clock.loopMs();
  }
  wallMs(): number {
    this.program.onWallClock?.(this);
    return this.#clock.wallMs();
  }
  spend(us: number): void {
    this.#clock.spend(us);
  }

  timer(us: number, callback: () => void): Alarm {
    return this.#pending.loop.timer(this.#clock.us + us, callback);
  }
  immediate(callback: () => void): Alarm {
    return this.#pending.loop.immediate(callback);
  }
  io(source: object, callback: () => void): void {
    this.#pending.io(source, callback);
  }
  work(us: number, callback: () => void): Alarm {
    return this.#pending.startJob(this.#clock.us, us, this.activeResources, callback);
  }
  fsync(start: (token: number) => void, ended: (error: DiskError | null) => void): void {
    this.#pending.fsync(this.activeResources, start, ended);
  }
  bound<F extends (...args: never[]) => unknown>(callback: F): F {
    return this.#bind === null ? callback : this.#bind(callback);
  }
  useContexts(bind: Guest['bound']): void {
    this.#bind = bind;
  }

  hostsOf(name: string): readonly number[] {
    const plain = name.toLowerCase().replace(/\.$/, '');
    if (isLocal(plain)) return [this.ports.node];
    const host = hostOfAddress(this.ports, plain);
    if (host !== null) return [host];
    const hosts = this.program.names.get(plain) ?? [];
    if (hosts.length > 0) return hosts;
    this.#host.unknownHosts.add(name);
    this.machine.setbacks.unknownHosts.add(name);
    return hosts;
  }
  print(level: 'log' | 'warn' | 'error', text: string, continues?: boolean): void {
    // Code that runs when the program ends continues to its next await.
    if (!this.hasEnded) printLines(this, level, text, continues);
  }

  start(program: Program, afterUs: number, ended: (end: ProgramEnd) => void): ChildGuest {
    const { process, commands, node, modules, addons } = this.program;
    return this.#host.add({ process, commands, node, modules, addons, ...program }, afterUs, ended);
  }
  get hasEnded(): boolean {
    return this.life.hasEnded;
  }
  cannotRun(error: CannotRun): void {
    this.#host.cannotRun(error);
  }

  #makeEnvironment(): void {
    this.sockets = new OwnSockets(this.#host.networkStack);
    this.activeResources = new ActiveResources();
    this.cache = new Map();
    this.monkeyPatches = noPatches;
    this.#stackTraceLimit = FRAMES;
    this.#clock.begin();
    this.#modules = new Modules(
      filesFor(this.machine.project, this.program),
      seenBy(this).major,
      (name) => makeBuiltin(this, name),
      () => this.#beginLoading(),
    );
    completeModuleClass(this.builtin('module') as object, seenBy(this));
    // Requests are followed through the program's contexts.
    if (isTraced(this)) this.builtin('async_hooks');
    this.globals = makeGlobals(this);
    prepareAddons(this);
  }

  #runMain(): void {
    const ran = (main: Module): void => {
      this.main = main;
      this.#isAwaiting = main.ready !== null;
      const settled = (): void => void (this.#isAwaiting = false);
      void main.ready?.then(settled, settled);
    };
    const failed = (error: unknown): void => {
      this.#hasMainFailed = true;
      handleUncaught(this, error, 'uncaughtException');
    };
    this.#hasMainFailed = false;
    const { prepare, entry, entryModule, staysAlive } = this.program;
    prepare?.(this);
    beginTracing(this);
    if (entryModule !== undefined) this.#modules.runFirst(entryModule, this.globals, ran, failed);
    else this.#modules.run(this.machine.project.mounts.shown(entry), this.globals, ran, failed, staysAlive);
  }

  #beginLoading(): void {
    if (!this.isLoading) beforeLoading();
    this.isLoading = true;
  }

  /** Whether a running program has nothing left to do. */
  get #isDone(): boolean {
    const mayEnd = this.life.exitCode === null && this.program.staysAlive !== true;
    return mayEnd && !this.hasWork && !this.activeResources.isAny;
  }

  /** Ends the program, unless a listener of `beforeExit` begins something. */
  #finish(): void {
    const process = this.globals['process'] as NodeJS.Process;
    this.run(() => process.emit('beforeExit', Number(process.exitCode ?? 0)));
    if (this.#isDone) this.run(() => this.life.finish(this.#isAwaiting));
  }

  #failureOf(error: unknown, ending: Ending): ProgramFailure {
    const lastLines = lastLinesOf(this.machine);
    // Also for a child or a program that restarts: others would be blamed for what follows.
    if (ending === 'exit') blameSimulatorForOutput(this, lastLines);
    else blameSimulatorFor(this, error);
    return failureOf(error, ending, {
      hosts: [...this.program.names.keys()],
      env: (this.globals['process'] as NodeJS.Process).env,
      lastLines,
      compilerHints: hintsOfCompilerOptions(this, error),
      lacksRestart: this.program.restartMs === null && this.program.isJob !== true,
      setbacks: this.machine.setbacks,
      isListening: this.sockets.listening.length > 0,
    });
  }
}
