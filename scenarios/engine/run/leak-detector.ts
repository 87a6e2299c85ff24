/**
 * Finds work that code under test leaves to the JavaScript runtime: timers, sockets, callbacks of promises. A
 * world handles each event synchronously, so such work would run after the run or never, and the verdict
 * would miss it.
 *
 * `node:async_hooks` reports such work. Code that creates none has no cost. A promise that nothing waits for
 * is no error, nor is a timer that is cleared in the same event.
 */
import { createHook, executionAsyncId } from 'node:async_hooks';
import { inspect } from 'node:util';
import { defined } from '../../../core/assert.ts';
import { DELIVER, FSYNCED, START, SYNC_NOTICE, TIMER } from '../../../sim/events.ts';
import { inUtc } from '../../../sim/platform/utc.ts';
import { notSynchronous, type HandledEvent, type Runtime } from '../../../sim/runtime.ts';
import { ScenarioError } from '../input/scenario-error.ts';
import { LOAD_TIMER } from './load-timer.ts';

/** The kinds of work that a process may leave behind, the most informative first. */
const kinds = ['outside', 'timer', 'immediate', 'promise', 'tick', 'microtask', 'rejection'] as const;
type Kind = (typeof kinds)[number];

const words: { readonly [K in Kind]: string } = {
  outside: 'left something open outside of the simulated world (a socket, a file, a request)',
  timer: 'left a timer running (setTimeout, setInterval)',
  immediate: 'left work for later (setImmediate)',
  promise: 'waits for a promise (await, then)',
  tick: 'left work for later (process.nextTick)',
  microtask: 'left work for later (queueMicrotask)',
  rejection: 'left a rejected promise without a handler',
};

/** Resources that Node creates for output, and resources that do nothing by themselves. */
const harmless = new Set(['WRITEWRAP', 'SHUTDOWNWRAP', 'TTYWRAP', 'DNSCHANNEL']);
const printing = /\(node:internal\/(?:console|bootstrap)\//;
/** Streams of Node and of packages call back one tick later, and loggers use streams. */
const inStream = /^at process\.nextTick .*\n.*(?:node:internal\/streams|readable-stream)\//m;
/** Properties, reaches and selectors run while the world delivers an observation. */
const observing = /^at World\.observe /m;
const framesMax = 50;

/** A resource that Node created while an event was handled. */
interface Made {
  readonly type: string;
  readonly resource: object;
  /**
   * Where it was created; null for a promise that does not wait for another, because programs create many.
   */
  readonly trace: string | null;
}

interface Found {
  readonly kind: Kind;
  readonly what: string;
  readonly trace: string;
}

class LeakDetector implements Runtime {
  pending = false;
  /** Whether any work ever remained: this thread may then still run it. */
  any = false;
  #depth = 0;
  #made: Made[] = [];
  readonly #note = (_id: number, type: string, trigger: number, resource: object): void => {
    if (harmless.has(type)) return;
    // `await` and `then` create a promise that is triggered by the one they wait for.
    const waitsForNone = type === 'PROMISE' && trigger === executionAsyncId();
    this.#made.push({ type, resource, trace: waitsForNone ? null : traceAbove(this.#note) });
    this.pending = true;
  };
  readonly #hook = createHook({ init: this.#note });

  /** Runs the synchronous code that creates and steps worlds, and finds the work that it leaves behind. */
  during<T>(work: () => T): T {
    if (this.#depth === 0) this.#hook.enable();
    this.#depth += 1;
    try {
      const result = work();
      const found = this.pending ? this.#take() : null;
      if (found !== null) throw checkedLater(found);
      return result;
    } finally {
      this.#depth -= 1;
      if (this.#depth === 0) {
        this.#hook.disable();
        this.#forget();
      }
    }
  }

  left(event: HandledEvent): Error | null {
    const found = this.#take();
    if (found === null) return null;
    const handler = handlerOf(event);
    if (handler === null || observing.test(found.trace)) throw checkedLater(found);
    const error = notSynchronous(
      `${handler} ${found.what}. The simulation does not control that, so it would never continue this work. Do the work before the handler returns, wait with ports.timers, and send with ports.transport`,
    );
    error.stack = found.trace;
    return error;
  }

  /** For code that knows better than the world who has just left work. The error has its stack. */
  takeWork(): { readonly what: string; readonly error: Error } | null {
    const found = this.pending ? this.#take() : null;
    return found && { what: found.what, error: Object.assign(new Error(), { stack: found.trace }) };
  }

  /** Cancels the work if possible, and reports it. */
  #take(): Found | null {
    const made = this.#made;
    this.#made = [];
    let first: Found | null = null;
    for (const one of made) {
      const found = goesOn(one);
      if (found !== null && (first === null || kinds.indexOf(found.kind) < kinds.indexOf(first.kind)))
        first = found;
    }
    if (first !== null) {
      this.any = true;
      for (const one of made) callOff(one);
    }
    // Cancelling creates promises too.
    this.#forget();
    return first;
  }

  #forget(): void {
    this.#made = [];
    this.pending = false;
  }
}

/** One for each thread: worlds run one after another. */
export const leakDetector = new LeakDetector();

/** The stack without the frames of the function `called` and those that it called. */
function traceAbove(called: (...args: never[]) => void): string {
  const usual = Error.stackTraceLimit;
  const error = new Error();
  Error.stackTraceLimit = framesMax;
  Error.captureStackTrace(error, called);
  Error.stackTraceLimit = usual;
  return defined(error.stack, 'the stack was just captured').replaceAll(/^ +/gm, '');
}

function goesOn({ type, resource, trace }: Made): Found | null {
  if (trace === null) {
    const reason = rejectionOf(resource);
    return reason === null
      ? null
      : { kind: 'rejection', what: `${words.rejection}: ${reason.split('\n')[0]}`, trace: reason };
  }
  if (printing.test(trace) || inStream.test(trace)) return null;
  const kind = kindOf(type, trace);
  if (
    (kind === 'timer' || kind === 'immediate') &&
    (resource as { _destroyed?: boolean })._destroyed === true
  )
    return null;
  return { kind, what: words[kind], trace };
}

function kindOf(type: string, trace: string): Kind {
  switch (type) {
    case 'Timeout':
      return 'timer';
    case 'Immediate':
      return 'immediate';
    case 'PROMISE':
      return 'promise';
    case 'Microtask':
      return 'microtask';
    case 'TickObject':
      // For example a server that should listen, or a file that should be read.
      return /^at process\.nextTick .*\n.*\(node:/m.test(trace) ? 'outside' : 'tick';
    default:
      return 'outside';
  }
}

/**
 * Why a promise was rejected, with the trace of an error; null: it was not. `inspect` is the only synchronous
 * way to find out.
 */
function rejectionOf(promise: object): string | null {
  const shown = inspect(promise, {
    depth: 0,
    maxArrayLength: 0,
    maxStringLength: 200,
    breakLength: Infinity,
  });
  const [, reason] = /^[^{]*\{\s*<rejected> \[?([^]*?)\]?\s*\}$/.exec(shown) ?? [];
  return reason?.replaceAll(/^ +/gm, '') ?? null;
}

function callOff({ type, resource }: Made): void {
  if (type === 'Timeout') clearTimeout(resource as NodeJS.Timeout);
  else if (type === 'Immediate') clearImmediate(resource as NodeJS.Immediate);
  // The fault is already reported; an unhandled rejection would only repeat it.
  else if (resource instanceof Promise) resource.catch(() => {});
}

/** The handler that an event was passed to; null: not one of a process. */
function handlerOf({ kind, key }: HandledEvent): string | null {
  switch (kind) {
    case START:
      return 'start()';
    case DELIVER:
      return 'receive()';
    case TIMER:
      return key === LOAD_TIMER ? 'invoke()' : 'wake()';
    case FSYNCED:
    case SYNC_NOTICE:
      return 'synced()';
    default:
      return null;
  }
}

function checkedLater({ what, trace }: Found): ScenarioError {
  const error = new ScenarioError(
    `a property, model, fault or selector of the scenario ${what}: its result comes too late for the verdict.`,
    'Decide synchronously, in the handler itself. --debug prints the stack trace.',
  );
  error.stack = trace;
  return error;
}

/** Keeps synchronous processes apart from the real machine: its time zone, its timers and its promises. */
export function isolated<T>(work: () => T): T {
  return inUtc(() => leakDetector.during(work));
}
