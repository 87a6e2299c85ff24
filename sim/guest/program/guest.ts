/** The interface between a program's environment (its globals and modules) and its machine. */
import type * as Fs from 'node:fs';
import type * as Net from 'node:net';
import type * as Os from 'node:os';
import type * as Timers from 'node:timers';
import type { DiskError, Ports } from '../../../core/ports.ts';
import type { CannotRun } from '../../cannot-run.ts';
import type { Alarm } from '../../streams/connection.ts';
import type { Segment } from '../../streams/segment.ts';
import type { MonkeyPatches } from '../monkey-patches/monkey-patches.ts';
import type { Datagram, ReceiveDatagram } from '../network/machine-network.ts';
import type { OwnSockets } from '../network/own-sockets.ts';
import type { ActiveResources } from './active-resources.ts';
import type { Machine } from './machine.ts';
import type { ProgramFailure } from './program-failure.ts';
import type { Program } from './program.ts';

/** How a program ended. */
export interface ProgramEnd {
  readonly code: number;
  /** An uncaught error, or the call of `process.exit`. Null if it had nothing left to do, or was killed. */
  readonly failure: ProgramFailure | null;
  /** Whether this is a usual end for the program of a service. */
  readonly isInOrder: boolean;
}

/** A process or a thread, as the program that started it sees it. Call its code only through `io`. */
export interface Started extends Guest {
  /** Ends it at once: nothing of it runs any more, and its sockets close. */
  end(end: ProgramEnd): void;

  /* While a thread is blocked, the others of its process take turns inside its callback. */

  /** Other programs are about to run inside the current callback of this one. */
  pause(): void;
  /** The time of its next turn, if nothing arrives from the world; Infinity: never. */
  readonly readyAtUs: number;
  /** Whether it waits for an fsync. */
  readonly isSyncing: boolean;
  /** Takes a turn at a time that the world has not reached. @param mayGoOn asked before each callback; if not, that one waits */
  turnAhead(atUs: number, mayGoOn: () => boolean): void;
}

export interface Guest {
  readonly program: Program;
  readonly ports: Ports;
  readonly network: OwnSockets;
  readonly machine: Machine;
  readonly globals: Globals;
  /** For `perBoot`. */
  readonly cache: Map<object, unknown>;
  /** What its program has changed in classes of JavaScript and Node. */
  readonly monkeyPatches: MonkeyPatches;
  readonly activeResources: ActiveResources;
  /** Local monotonic time, and the time since the program started. */
  nowUs(): number;
  uptimeUs(): number;
  /** As `nowUs`, for the machine itself: it does not count as a look of the program at its clock. */
  readonly clockUs: number;
  /** The time of the event loop since the program started, which timers use. */
  loopMs(): number;
  wallMs(): number;
  /** Whether it takes a turn inside the callback of a blocked thread. */
  readonly isAhead: boolean;
  /** Whether the current callback has loaded modules. */
  readonly isLoading: boolean;
  timer(us: number, callback: () => void): Alarm;
  immediate(callback: () => void): Alarm;
  /** Schedules a callback in the event loop. Callbacks of one source keep their order. */
  io(source: object, callback: () => void): void;
  /** Work of the machine that takes `us`. After it, `callback` is scheduled. */
  work(us: number, callback: () => void): Alarm;
  /** Blocks the program for this long, because it waits for its disk. */
  spend(us: number): void;
  /** The hosts with this name or address; empty: it is unknown. */
  hostsOf(name: string): readonly number[];
  /** Binds a callback to the current asynchronous context, if the program uses such contexts. */
  bound<F extends (...args: never[]) => unknown>(callback: F): F;
  useContexts(bind: Guest['bound']): void;
  /** Sends a message to another machine. It is lost if no host has the address. */
  send(to: number, message: Segment | Datagram): void;
  /** Receives datagrams (UDP) on a port; null: stops that. */
  bindDatagrams(port: number, receive: ReceiveDatagram | null): void;
  print(level: 'log' | 'warn' | 'error', text: string): void;
  exit(code: number): void;
  /** If `isNeeded` says so, the listeners of `exit` run after the promises of the current callback. */
  postponeExitIf(isNeeded: () => boolean): void;
  /** The program is about to end. @returns whether `exit` will be called later; otherwise the caller ends it now */
  postponesExit(exit: () => void): boolean;
  /** Ends the run after this event, without a verdict. */
  cannotRun(error: CannotRun): void;
  /** The program has called `exit` during this event, or failed. Nothing else of it may run. */
  readonly hasEnded: boolean;
  /** Ends the program because of an error that its code cannot catch. */
  fail(error: unknown): void;
  /** A module of Node, as this program imports it. @param name without `node:` */
  builtin<Name extends keyof NodeModules>(name: Name): NodeModules[Name];
  builtin(name: string): unknown;
  /** A module of the program's own instance of Node's library, also a private one: `internal/timers`. */
  library(id: string): object;
  /** `require` for a file that the program names itself. */
  requireOf(file: string): (specifier: string) => unknown;
  /**
   * Starts another program on this machine, after `afterUs`.
   * @param ended runs as any program, or as none: it must call this one's code only through `io`
   */
  start(program: Program, afterUs: number, ended: (end: ProgramEnd) => void): Started;
  /** Calls a listener when this program ends. It must call no code of a program, except through `io`. */
  atEnd(listener: () => void): void;
  /** Starts an fsync of the disk. @param start gets the token for the request */
  fsync(start: (token: number) => void, ended: (error: DiskError | null) => void): void;
}

export interface NodeModules {
  readonly fs: typeof Fs;
  readonly net: typeof Net;
  readonly os: typeof Os;
  readonly timers: typeof Timers;
}

/** The globals of a program, by name. */
export interface Globals {
  readonly [name: string]: unknown;
}
