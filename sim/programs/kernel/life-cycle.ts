/**
 * The life cycle of a program, and the ways in which it ends.
 *
 *     new ─ boot ─▶ running ─────────────────────────────────────▶ ended ─ boot (a restart) ─▶ running
 *                    │  ├─ an uncaught error ─▶ failing ─────────────▲
 *                    │  └─ tryPostponeExit ─▶ postponed ─▶ exiting ──┘ (or failing)
 *                    └─ kill ─▶ killed
 *
 * `end` leads from every state to `ended`, and `kill` from every state but that one to `killed`.
 */
import { isError } from '../../../core/text/realms.ts';
import { LISTENED_ON_PORT, type Ending } from '../blame/advice.ts';
import { unhandledRejection } from '../errors/errors.ts';
import { flushOutput } from '../node/process/output.ts';
import { emitExit } from '../node/process/process.ts';
import { LISTENER_FAILED } from '../node/process/uncaught.ts';
import { Exit } from '../program/exit.ts';
import type { Guest } from '../program/guest.ts';
import type { GoExit, Life, ProgramEnd, Uncaught } from '../program/life.ts';
import type { ProgramFailure } from '../program/program-failure.ts';

type State =
  /** The program has not run yet. */
  | { readonly name: 'new' }
  | { readonly name: 'running' }
  /**
   * The program has begun to end, but its listeners of `exit` wait for the end of the current callback. Only
   * promises of that callback still run.
   */
  | { readonly name: 'postponed'; readonly exit: () => void; readonly call: Error }
  /** The postponed exit goes on. `call` has the stack of its beginning. */
  | { readonly name: 'exiting'; readonly call: Error }
  /** The program's listeners of `exit` run after an error. They cannot change why it ends. */
  | { readonly name: 'failing' }
  /** The program's parent has been notified. None of its callbacks runs. */
  | { readonly name: 'ended'; readonly code: number }
  /** The program's machine has stopped, so nobody is notified. */
  | { readonly name: 'killed' };

/** The life cycle needs these parts of the running program. */
export interface Owner {
  /** Describes the failure. Call it during the program's event. */
  failureOf(error: unknown, ending: Ending): ProgramFailure;
  /** Drops all callbacks and work that the program still waits for. */
  dropWork(): void;
  /** Notifies whoever has started the program. */
  ended(end: ProgramEnd): void;
}

/** Node's exit code for a program whose first module still awaits something. */
const UNSETTLED = 13;

export class LifeCycle implements Life {
  readonly #guest: Guest;
  readonly #owner: Owner;
  #state: State = { name: 'new' };
  /** Invariant: empty after `end` and `kill`. A parent may add one before the first boot. */
  #atEnd: (() => void)[] = [];
  /**
   * Invariant: null after `end` and `kill`, and when a postponed exit goes on. So an exit is postponed once
   * at most.
   */
  #mustPostponeExit: (() => boolean) | null = null;

  constructor(guest: Guest, owner: Owner) {
    this.#guest = guest;
    this.#owner = owner;
  }

  /** Whether it has booted, and has neither ended nor been killed. */
  get isAlive(): boolean {
    const { name } = this.#state;
    return name !== 'new' && name !== 'ended' && name !== 'killed';
  }
  /** Whether its code must have no more effect. */
  get hasEnded(): boolean {
    return this.#state.name === 'ended' || this.#state.name === 'postponed';
  }
  /** Null unless it is `ended`. */
  get exitCode(): number | null {
    return this.#state.name === 'ended' ? this.#state.code : null;
  }

  boot(): void {
    this.#state = { name: 'running' };
  }

  atEnd(listener: () => void): void {
    this.#atEnd.push(listener);
  }

  end(end: ProgramEnd): void {
    if (this.#state.name === 'ended') return;
    this.#state = { name: 'ended', code: end.code };
    const listeners = this.#atEnd;
    this.#drop();
    for (const listener of listeners) listener();
    this.#owner.ended(end);
  }

  kill(): void {
    if (this.#state.name !== 'ended') this.#state = { name: 'killed' };
    this.#drop();
  }

  exit(code: number, signal?: string, inGo?: GoExit): void {
    const state = this.#state;
    if (state.name === 'failing') return;
    flushOutput(this.#guest);
    const [port] = this.#guest.sockets.ownPorts;
    // A script may end after its work. A server must not.
    const isClean = code === 0 && (port === undefined || this.#guest.program.isJob === true);
    const served = port === undefined ? '' : ` while it ${LISTENED_ON_PORT} ${port}`;
    const said = inGo?.lastWords == null ? null : `, after it printed "${inGo.lastWords}"`;
    const error = Object.assign(new Error(`exit code ${code}${said ?? served}`), { name: 'process.exit' });
    if (state.name === 'exiting') error.stack = state.call.stack!;
    if (inGo !== undefined) Object.assign(error, { name: 'os.Exit', stack: inGo.frames });
    this.end({ code, failure: this.#owner.failureOf(error, 'exit'), isClean, signal });
  }

  /** The program has nothing left to do. @param isAwaiting whether its first module still awaits something */
  finish(isAwaiting: boolean): void {
    const process = this.#process;
    emitExit(process, isAwaiting ? (process.exitCode ?? UNSETTLED) : undefined);
    const code = Number(process.exitCode ?? 0);
    if (isAwaiting && code === UNSETTLED)
      this.#guest.print('warn', 'Nothing can settle what it awaits at its top level.');
    if (code !== 0) this.exit(code);
    else this.end({ code: 0, failure: null, isClean: true });
  }

  fail(error: unknown, kind: Uncaught = 'uncaughtException', code = 1): void {
    if (this.#state.name === 'ended' || error instanceof Exit) return;
    if (this.tryPostponeExit(() => this.fail(error, kind, code))) return;
    const { failed } = this.#guest.program;
    if (failed === undefined) this.#guest.print('error', `Uncaught ${String(error)}`);
    else failed(kind === 'unhandledRejection' && !isError(error) ? unhandledRejection(error) : error);
    const failure = this.#owner.failureOf(error, kind);
    if (this.isAlive) this.#state = { name: 'failing' };
    try {
      if (code !== LISTENER_FAILED) emitExit(this.#process, code);
    } catch {
      // Node ends here, whatever a listener throws.
    }
    this.end({ code, failure, isClean: false });
  }

  /** A check of the program's author has failed. No listener can prevent the end. */
  failAssertion(error: unknown): void {
    this.end({ code: 1, failure: this.#owner.failureOf(error, 'assertion'), isClean: false });
  }

  postponeExitIf(isNeeded: () => boolean): void {
    this.#mustPostponeExit = isNeeded;
  }

  tryPostponeExit(exit: () => void): boolean {
    if (this.#state.name === 'postponed') return true;
    const process = this.#process;
    if (this.#mustPostponeExit === null || process._exiting === true) return false;
    if (process.listenerCount('exit') === 0 || !this.#mustPostponeExit()) return false;
    this.#state = { name: 'postponed', exit, call: new Error('process.exit') };
    return true;
  }

  /** Call it after each callback. @returns the rest of a postponed exit, to run as a callback of its own */
  resumeExit(): (() => void) | null {
    if (this.#state.name !== 'postponed') return null;
    const { exit, call } = this.#state;
    this.#state = { name: 'exiting', call };
    this.#mustPostponeExit = null;
    return exit;
  }

  get #process(): NodeJS.Process & { readonly _exiting?: boolean } {
    return this.#guest.globals['process'] as NodeJS.Process;
  }

  #drop(): void {
    this.#atEnd = [];
    this.#mustPostponeExit = null;
    this.#owner.dropWork();
  }
}
