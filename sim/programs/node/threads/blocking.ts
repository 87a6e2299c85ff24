/**
 * A thread that blocks. Its callback cannot be suspended, so the other threads of its process run inside it,
 * on a clock that is ahead of the world's. Their timers, files and messages go on. The network does not,
 * because the world's event is not over.
 */
import { CannotRun } from '../../../cannot-run.ts';
import { drainsDone } from '../../engine/drain.ts';
import { canRunPromises, promiseUses, withoutPromises, withPromises } from '../../engine/queues.ts';
import { framesIn, lineInProgram, realStack, withStackOf } from '../../errors/stack.ts';
import { currentGuest } from '../../program/current.ts';
import { Exit } from '../../program/exit.ts';
import { timingOf } from '../../program/timing.ts';
import type { Thread } from './thread.ts';

/** A wait is given up after this many turns of other threads. */
const TURNS_MAX = 100_000;
/**
 * While a thread is held up, the others go on for this long at most. After that, their time limits might end
 * by mistake.
 */
const AHEAD_MAX_US = 100_000;
/** Enough to get past the frames of the simulation. */
const FRAMES = 20;
/** Resources that go on during a wait. */
const local = new Set(['Timeout', 'Immediate', 'MessagePort', 'Worker']);

/** Why a wait cannot be simulated, and what to do instead. */
const USE_ASYNC = 'Wait with Atomics.waitAsync, or for a message.';
const WITHOUT_TRANSPORT =
  'pino waits here to flush its transport, as after log.fatal(). To see what it logs, run it without a transport such as pino-pretty.';
const reasons = {
  promises: [
    'another thread needs its promises to run, and they cannot while this one is inside a promise or has some queued',
    `${USE_ASYNC} Or call it first in a callback of setImmediate.`,
  ],
  outside: ['another thread may need the network or the disk, which stand still during the wait', USE_ASYNC],
  blocked: ['another thread is inside a wait of its own, and cannot go on before this one ends', USE_ASYNC],
  nobody: ['no thread is left that could end it', `Give it a timeout. ${USE_ASYNC}`],
  endless: ['the other threads went on for a long time, and none ended it', USE_ASYNC],
} as const;
export type Reason = keyof typeof reasons;

/** Threads whose promises wait for the next drain, with the number of drains before it. */
const stalled = new WeakMap<Thread, number>();

/**
 * Runs the other threads until `thread.blockedUntilUs`, which they may lower.
 * @returns why one of them might have done more on Node; null: they did all that they would have
 */
export function runOthers(thread: Thread): Reason | null {
  const { guest } = thread;
  // The thread's promises had to wait, and now run in the callback of another thread, which must not get a
  // turn.
  if (currentGuest() !== guest) return 'promises';
  const isExiting = (guest.globals['process'] as { _exiting?: boolean })._exiting === true;
  const hasPromises = canRunPromises(isExiting);
  let reason: Reason | null = null;
  guest.pause();
  (hasPromises ? withPromises : withoutPromises)(() => (reason = takeTurns(thread, hasPromises)));
  // Another thread has ended it, or the process.
  if (guest.hasEnded) throw new Exit('the thread has ended');
  return reason;
}

/** Ends the run without a verdict, even if the program catches the error: the program may well be correct. */
export function refuse(thread: Thread, what: string, reason: Reason): never {
  const [why, instead] = reasons[reason];
  const { guest, id } = thread;
  const who = `${id === 0 ? 'the main thread' : `thread ${id}`} of ${guest.program.name}`;
  const line = lineInProgram() ?? lineInPackage();
  const message = `${what} in ${who}${line === null ? '' : ` (${line})`} cannot be simulated: ${why}.`;
  const isPino = /[\\/]thread-stream[\\/]/.test(lineInPackage() ?? '');
  const error = new CannotRun('UNSUPPORTED', message, isPino ? WITHOUT_TRANSPORT : instead);
  guest.cannotRun(error);
  throw error;
}

/** A package may wait in a callback of its own, such as a listener of `exit`. */
function lineInPackage(): string | null {
  const [first = ''] = framesIn(realStack(withStackOf(FRAMES, () => new Error().stack ?? '')));
  return /\((.*)\)$/.exec(first)?.[1] ?? null;
}

function takeTurns(thread: Thread, hasPromises: boolean): Reason | null {
  const startUs = thread.guest.clockUs;
  let nowUs = startUs;
  for (let turns = 0; turns < TURNS_MAX; turns += 1) {
    if (thread.guest.hasEnded) return null;
    const others = [...thread.process.all].filter((one) => one !== thread);
    const free = others.filter((one) => one.blockedUntilUs === null && !isStalled(one));
    nowUs = Math.max(nowUs, Math.min(...free.map(readyAtUs)));
    const endUs = thread.blockedUntilUs!;
    const reason = heldUp(others, Math.min(nowUs, endUs));
    if (nowUs >= endUs) return reason ?? (endUs === Infinity ? 'nobody' : null);
    if (reason !== null && nowUs > startUs + AHEAD_MAX_US) return reason;
    const ready = free.filter((one) => readyAtUs(one) <= nowUs);
    const next = ready[ready.length === 1 ? 0 : timingOf(thread.guest.ports).below(ready.length)]!;
    const uses = promiseUses();
    const mayGoOn = (): boolean => hasPromises || promiseUses() === uses;
    next.guest.turnAhead(nowUs, mayGoOn);
    if (!mayGoOn()) stalled.set(next, drainsDone());
  }
  return 'endless';
}

function readyAtUs({ guest, startsAtUs }: Thread): number {
  return Math.max(startsAtUs, guest.readyAtUs);
}

function isStalled(thread: Thread): boolean {
  return stalled.get(thread) === drainsDone();
}

function heldUp(others: readonly Thread[], atUs: number): Reason | null {
  if (others.some(isStalled)) return 'promises';
  if (others.some(({ blockedUntilUs }) => (blockedUntilUs ?? Infinity) < atUs)) return 'blocked';
  return others.some((one) => one.blockedUntilUs === null && needsOutside(one)) ? 'outside' : null;
}

function needsOutside({ guest }: Thread): boolean {
  const isOutside = ({ resource, keepsRunning }: { resource: string; keepsRunning: boolean }): boolean =>
    keepsRunning && !local.has(resource);
  return guest.isSyncing || [...guest.activeResources.handles].some(isOutside);
}
