/**
 * One process or thread on a simulated machine: its modules, globals and event loop. After each callback, all promises and ticks run to
 * their end. So events stay atomic, as the world requires.
 */
import type { DiskError, Ports } from '../../../core/ports.ts';
import { isError } from '../../../core/text/realms.ts';
import { CannotRun } from '../../cannot-run.ts';
import type { Alarm } from '../../streams/connection.ts';
import type { Ending } from '../blame/advice.ts';
import { causeInOutput, causeInSimulator, examinedStack } from '../blame/causes.ts';
import { failureOf } from '../blame/failure.ts';
import { keepingContexts } from '../engine/async-contexts.ts';
import { drain } from '../engine/drain.ts';
import { makeBuiltin } from '../environment/builtins.ts';
import { claimUndeclared } from '../environment/global-object.ts';
import { makeGlobals } from '../environment/globals.ts';
import { libraryOf } from '../environment/own-library.ts';
import type { Uncaught } from '../environment/real-globals.ts';
import { unhandledRejection } from '../errors/errors.ts';
import { notePrinted } from '../errors/simulator-errors.ts';
import type { Module } from '../load/modules.ts';
import { Modules } from '../load/modules.ts';
import { filesOf } from '../load/program-files.ts';
import type { MonkeyPatches } from '../monkey-patches/monkey-patches.ts';
import { afterLoading, beforeLoading, noPatches, ranUnseen } from '../monkey-patches/monkey-patches.ts';
import { hostOfAddress, isLocal } from '../network/addresses.ts';
import type { MachineNetwork, ReceiveDatagram } from '../network/machine-network.ts';
import { OwnSockets } from '../network/own-sockets.ts';
import { redirects } from '../node/child-process/stdio.ts';
import { completeModuleClass } from '../node/module/module.ts';
import { captureOf, emitExit } from '../node/process/process.ts';
import { ActiveResources } from '../program/active-resources.ts';
import { runAs } from '../program/current.ts';
import { Exit } from '../program/exit.ts';
import type { Globals, Guest, NodeModules, ProgramEnd, Started } from '../program/guest.ts';
import type { Machine } from '../program/machine.ts';
import type { ProgramFailure } from '../program/program-failure.ts';
import type { Program } from '../program/program.ts';
import { seenBy } from '../program/seen-node.ts';
import { isTraced, printsFor } from '../trace/tracing.ts';
import { EventLoop } from './event-loop.ts';
import { ProgramClock } from './program-clock.ts';

const LINE_MAX = 500;
/** The last lines that a program prints before it ends often give the reason. */
const LAST_LINES = 5;
/** Node's exit code for a program whose first module still awaits something. */
const UNSETTLED = 13;
/** Node's exit code for a process whose listener of `uncaughtException` throws. */
const LISTENER_FAILED = 7;
/** The number of frames in Node's stacks. */
const FRAMES = 10;

/** The machine, as its programs see it. */
export interface ProgramHost {
  readonly ports: Ports;
  readonly stack: MachineNetwork;
  readonly unknownHosts: Set<string>;
  readonly machine: Machine;
  fsync(start: (token: number) => void, ended: (error: DiskError | null) => void): void;
  add(program: Program, afterUs: number, ended: (end: ProgramEnd) => void): Started;
  /** Ends the run after this event. */
  cannotRun(error: CannotRun): void;
}

/** Work of the machine for a program. */
interface Work {
  readonly atUs: number;
  readonly finish: () => void;
}

export class RunningProgram implements Started {
  readonly program: Program;
  readonly ports: Ports;
  network: OwnSockets;
  globals!: Globals;
  /** The program's first module. */
  main: Module | null = null;
  monkeyPatches: MonkeyPatches = noPatches;
  activeResources = new ActiveResources();
  /** Null until the program ends. */
  exitCode: number | null = null;
  cache = new Map<object, unknown>();
  isAhead = false;
  isLoading = false;
  readonly #host: ProgramHost;
  readonly #ended: (end: ProgramEnd) => void;
  readonly #clock: ProgramClock;
  #loop: EventLoop;
  #modules!: Modules;
  #hasBooted = false;
  /** Whether the first module still awaits something at its top level. */
  #isAwaiting = false;
  #bind: Guest['bound'] | null = null;
  /** Programs may change it. */
  #stackTraceLimit = FRAMES;
  /** An error ends the program, which may still clean up. */
  #isFailing = false;
  #lastLines: string[] = [];
  #atEnd: (() => void)[] = [];
  #works = new Set<Work>();
  #fsyncs = 0;
  #mustPostponeExit: (() => boolean) | null = null;
  /** The program has begun to end, but its listeners of `exit` have not run yet. */
  #postponed: { readonly exit: () => void; readonly call: Error } | null = null;
  /** Has the stack of a postponed `process.exit`. */
  #exitCall: Error | null = null;

  constructor(host: ProgramHost, program: Program, ended: (end: ProgramEnd) => void) {
    this.#host = host;
    this.#ended = ended;
    this.program = program;
    this.ports = host.ports;
    this.network = new OwnSockets(host.stack);
    this.#loop = new EventLoop(this.ports.random);
    this.#clock = new ProgramClock(this.ports.clock, (untilUs) => this.#loop.hold(untilUs));
  }

  /* Called by the kernel. */

  /** Whether callbacks of the program are ready to run. */
  get hasWork(): boolean {
    return this.#loop.hasWork;
  }
  /** When it wants its next turn. */
  get nextAtUs(): number {
    return this.#hasBooted ? this.#loop.nextAtUs : Infinity;
  }

  /** Runs the callbacks that are ready. */
  turn(): void {
    if (!this.#hasBooted) return;
    this.#loop.turn(this.ports.clock.monotonicUs(), (callback) => this.run(callback));
    if (this.#isDone) this.#finish();
  }

  end(end: ProgramEnd): void {
    if (this.exitCode !== null) return;
    this.exitCode = end.code;
    const listeners = this.#atEnd;
    this.forget();
    for (const listener of listeners) listener();
    this.#ended(end);
  }

  /** Drops all that the program has left to do, and tells no other program. */
  forget(): void {
    this.#hasBooted = false;
    this.#atEnd = [];
    this.#works = new Set();
    this.#mustPostponeExit = null;
    this.#postponed = null;
    this.#exitCall = null;
    this.#loop = new EventLoop(this.ports.random);
  }

  /* Called by a blocked thread of the same process. */

  pause(): void {
    // The next program would take what this one has changed for its own.
    if (this.isLoading) this.monkeyPatches = afterLoading();
  }
  get readyAtUs(): number {
    if (!this.#hasBooted) return 0;
    let atUs = this.#loop.nextAtUs;
    for (const work of this.#works) atUs = Math.min(atUs, work.atUs);
    return atUs;
  }
  get isSyncing(): boolean {
    return this.#fsyncs > 0;
  }
  turnAhead(atUs: number, mayGoOn: () => boolean): void {
    this.isAhead = true;
    try {
      this.#turnAt(atUs, mayGoOn);
    } finally {
      this.isAhead = false;
    }
  }
  #turnAt(atUs: number, mayGoOn: () => boolean): void {
    this.#clock.spend(Math.max(0, atUs - this.#clock.us));
    if (!this.#hasBooted) return this.boot();
    for (const work of this.#works) if (work.atUs <= atUs) work.finish();
    this.#loop.turn(atUs, (callback) => (mayGoOn() ? this.run(callback) : this.io(this, callback)));
    if (mayGoOn() && this.#isDone) this.#finish();
  }

  /* Called by the program's environment. */

  get machine(): Machine {
    return this.#host.machine;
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
    return this.#clock.wallMs();
  }
  spend(us: number): void {
    this.#clock.spend(us);
  }
  timer(us: number, callback: () => void): Alarm {
    return this.#loop.timer(this.#clock.us + us, callback);
  }
  immediate(callback: () => void): Alarm {
    return this.#loop.immediate(callback);
  }
  io(source: object, callback: () => void): void {
    this.#loop.io(source, callback, this.ports.clock.monotonicUs());
  }
  work(us: number, callback: () => void): Alarm {
    const own = {};
    const loop = this.#loop;
    const end = this.activeResources.begin();
    const cancel = (): void => {
      end();
      this.#works.delete(work);
      alarm.cancel();
    };
    const finish = (): void => {
      cancel();
      // Otherwise the program has ended, and another one runs in its place.
      if (loop === this.#loop) this.io(own, callback);
    };
    const work = { atUs: this.#clock.us + us, finish };
    const alarm = this.#host.stack.alarm(us, finish);
    this.#works.add(work);
    return { cancel };
  }
  fsync(start: (token: number) => void, ended: (error: DiskError | null) => void): void {
    const loop = this.#loop;
    const end = this.activeResources.begin();
    this.#fsyncs += 1;
    this.#host.fsync(start, (error) => {
      this.#fsyncs -= 1;
      end();
      if (loop === this.#loop) ended(error);
    });
  }
  start(program: Program, afterUs: number, ended: (end: ProgramEnd) => void): Started {
    const { process, commands, node } = this.program;
    return this.#host.add({ process, commands, node, ...program }, afterUs, ended);
  }
  atEnd(listener: () => void): void {
    this.#atEnd.push(listener);
  }
  hostsOf(name: string): readonly number[] {
    const plain = name.toLowerCase().replace(/\.$/, '');
    if (isLocal(plain)) return [this.ports.node];
    const host = hostOfAddress(plain);
    if (host !== null) return [host];
    const hosts = this.program.names.get(plain) ?? [];
    if (hosts.length === 0) this.#host.unknownHosts.add(name);
    return hosts;
  }
  bound<F extends (...args: never[]) => unknown>(callback: F): F {
    return this.#bind === null ? callback : this.#bind(callback);
  }
  useContexts(bind: Guest['bound']): void {
    this.#bind = bind;
  }
  send(to: number, message: unknown): void {
    this.#host.stack.send(to, message);
  }
  bindDatagrams(port: number, receive: ReceiveDatagram | null): void {
    this.network.bindDatagrams(port, receive);
  }
  print(level: 'log' | 'warn' | 'error', text: string): void {
    // Code that runs when the program ends continues to its next await.
    if (this.hasEnded) return;
    notePrinted(text);
    if (this.program.process !== undefined && redirects(this, level, text)) return;
    printsFor(this);
    for (const line of text.split('\n').map((whole) => whole.slice(0, LINE_MAX))) {
      this.ports.emit({ kind: 'printed', level, text: line });
      this.#lastLines.push(line);
      if (this.#lastLines.length > LAST_LINES) this.#lastLines.shift();
    }
  }
  builtin<Name extends keyof NodeModules>(name: Name): NodeModules[Name];
  builtin(name: string): unknown;
  builtin(name: string): unknown {
    return this.#modules.builtin(name);
  }
  library(id: string): object {
    return libraryOf(this)(id) as object;
  }
  requireOf(file: string): (specifier: string) => unknown {
    return this.#modules.requireOf(file);
  }
  exit(code: number): void {
    // A listener of `exit` calls it. The program ends because of the error.
    if (this.#isFailing) return;
    const [port] = this.network.ownPorts;
    // A script may end after its work. A server must not.
    const isInOrder = code === 0 && port === undefined;
    const served = port === undefined ? '' : ` while it listened on port ${port}`;
    const error = Object.assign(new Error(`exit code ${code}${served}`), { name: 'process.exit' });
    if (this.#exitCall !== null) error.stack = this.#exitCall.stack!;
    this.end({ code, failure: this.#failureOf(error, 'exit'), isInOrder });
  }
  postponeExitIf(isNeeded: () => boolean): void {
    this.#mustPostponeExit = isNeeded;
  }
  postponesExit(exit: () => void): boolean {
    if (this.#postponed !== null) return true;
    const process = this.globals['process'] as NodeJS.Process & { readonly _exiting?: boolean };
    if (this.#mustPostponeExit === null || process._exiting === true) return false;
    if (process.listenerCount('exit') === 0 || !this.#mustPostponeExit()) return false;
    this.#postponed = { exit, call: new Error('process.exit') };
    return true;
  }
  cannotRun(error: CannotRun): void {
    this.#host.cannotRun(error);
  }
  get hasEnded(): boolean {
    return this.exitCode !== null || this.#postponed !== null;
  }
  fail(error: unknown, kind: Uncaught = 'uncaughtException', code = 1): void {
    if (this.exitCode !== null || error instanceof Exit) return;
    if (this.postponesExit(() => this.fail(error, kind, code))) return;
    const { failed } = this.program;
    if (failed === undefined) this.print('error', `Uncaught ${String(error)}`);
    else failed(kind === 'unhandledRejection' && !isError(error) ? unhandledRejection(error) : error);
    const failure = this.#failureOf(error, kind);
    this.#isFailing = true;
    try {
      if (code !== LISTENER_FAILED) emitExit(this.globals['process'] as object, code);
    } catch {
      // Node ends here, whatever a listener throws.
    }
    this.#isFailing = false;
    this.end({ code, failure, isInOrder: false });
  }
  /** A check of the program's author failed. */
  failAssertion(error: unknown): void {
    this.end({ code: 1, failure: this.#failureOf(error, 'assertion'), isInOrder: false });
  }

  #failureOf(error: unknown, ending: Ending): ProgramFailure {
    // Also for a child or a program that restarts: others would be blamed for what follows.
    const cause = ending === 'exit' ? causeInOutput(this, this.#lastLines) : causeInSimulator(this, error);
    if (cause !== null) this.cannotRun(cause);
    return failureOf(error, ending, {
      hosts: [...this.program.names.keys()],
      env: (this.globals['process'] as NodeJS.Process).env,
      lastLines: this.#lastLines,
      usedNetwork: this.#host.stack.hasSent || this.network.listening.length > 0,
    });
  }

  /** Runs the first module; again after `end`, for a restart. */
  boot(): void {
    // A blocked thread has started it ahead of the world.
    if (this.#hasBooted) return;
    this.exitCode = null;
    this.#hasBooted = true;
    this.network = new OwnSockets(this.#host.stack);
    this.activeResources = new ActiveResources();
    this.monkeyPatches = noPatches;
    this.#lastLines = [];
    this.#stackTraceLimit = FRAMES;
    this.#clock.begin();
    this.#modules = new Modules(
      filesOf(this.machine.project),
      (name) => makeBuiltin(this, name),
      () => this.#loads(),
    );
    this.cache = new Map();
    completeModuleClass(this.builtin('module') as object, seenBy(this));
    // Requests are followed through the program's contexts.
    if (isTraced(this)) this.builtin('async_hooks');
    this.globals = makeGlobals(this);
    const names = new Set(Object.keys(globalThis));
    this.run(() => {
      const ran = (main: Module): void => {
        this.main = main;
        this.#isAwaiting = main.ready !== null;
        const settled = (): void => void (this.#isAwaiting = false);
        void main.ready?.then(settled, settled);
      };
      const failed = (error: unknown): void => this.uncaught(error, 'uncaughtException');
      this.program.prepare?.(this);
      const { entry, first } = this.program;
      if (first === undefined)
        this.#modules.run(this.machine.project.mounts.shown(entry), this.globals, ran, failed);
      else this.#modules.runFirst(first, this.globals, ran, failed);
    });
    claimUndeclared(this.globals['globalThis'] as object, names);
    this.#loop.begin(this.ports.clock.monotonicUs());
  }

  /** Runs one callback of the program, and all promises and ticks that follow from it. */
  run(callback: () => void): void {
    if (this.exitCode !== null) return;
    const { prepareStackTrace, stackTraceLimit } = Error;
    Error.prepareStackTrace = examinedStack;
    Error.stackTraceLimit = this.#stackTraceLimit;
    this.#clock.beginEvent();
    try {
      runAs(this, () => {
        keepingContexts(callback, (error) => this.uncaught(error, 'uncaughtException'));
        drain();
        if (this.isLoading) this.monkeyPatches = afterLoading();
        else ranUnseen();
        this.isLoading = false;
      });
    } finally {
      Error.prepareStackTrace = prepareStackTrace!;
      this.#stackTraceLimit = Error.stackTraceLimit;
      Error.stackTraceLimit = stackTraceLimit;
    }
    if (this.#postponed === null) return;
    const { exit, call } = this.#postponed;
    this.#postponed = null;
    this.#mustPostponeExit = null;
    this.#exitCall = call;
    this.run(exit);
  }

  #loads(): void {
    if (!this.isLoading) beforeLoading();
    this.isLoading = true;
  }

  /** Whether a running program has nothing left to do. */
  get #isDone(): boolean {
    const isRunning = this.exitCode === null && this.program.isCalled !== true;
    return isRunning && !this.#loop.hasWork && !this.activeResources.isAny;
  }
  /** Ends the program, unless a listener of `beforeExit` begins something. */
  #finish(): void {
    const process = this.globals['process'] as NodeJS.Process;
    this.run(() => process.emit('beforeExit', Number(process.exitCode ?? 0)));
    if (!this.#isDone) return;
    this.run(() => {
      emitExit(process);
      const code = Number(process.exitCode ?? (this.#isAwaiting ? UNSETTLED : 0));
      if (this.#isAwaiting && code === UNSETTLED)
        this.print('warn', 'Nothing can settle what it awaits at its top level.');
      if (code !== 0) this.exit(code);
      else this.end({ code: 0, failure: null, isInOrder: true });
    });
  }

  /** An uncaught error ends the program, unless it listens for such errors. */
  uncaught(error: unknown, kind: Uncaught, promise?: unknown): void {
    if (error instanceof CannotRun) this.#host.cannotRun(error);
    if (this.hasEnded || error instanceof Exit || error instanceof CannotRun) return;
    const process = this.globals['process'] as NodeJS.EventEmitter;
    const hearsRejection = kind === 'unhandledRejection' && process.listenerCount(kind) > 0;
    try {
      if (hearsRejection) process.emit(kind, error, promise);
      else if (!emitUncaught(process, error, kind)) this.fail(error, kind);
    } catch (thrown) {
      // A listener has thrown, or called `process.exit`. That must not reach the kernel, or Node's own handler.
      if (hearsRejection || thrown instanceof CannotRun) this.uncaught(thrown, 'uncaughtException');
      // Only threads have `failed`. They end as after any other error.
      else this.fail(thrown, 'uncaughtException', this.program.failed === undefined ? LISTENER_FAILED : 1);
    }
  }
}

/** @returns whether the program has handled the error */
function emitUncaught(process: NodeJS.EventEmitter, error: unknown, kind: Uncaught): boolean {
  const given = kind === 'unhandledRejection' && !isError(error) ? unhandledRejection(error) : error;
  process.emit('uncaughtExceptionMonitor', given, kind);
  const capture = captureOf(process);
  if (capture === undefined) return process.emit('uncaughtException', given, kind);
  capture(given);
  return true;
}
