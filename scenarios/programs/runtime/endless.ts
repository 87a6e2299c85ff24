/**
 * Stops a program that blocks its thread for ever, by a loop or by promises without end. For a worker, the
 * main thread does that. For a test that runs on the main thread only the JavaScript engine can: it ends a
 * script after a limit of wall time. On a busy machine the program may have got little of that time. Then the
 * run is repeated with a longer limit, because a seed always runs the same way.
 */
import { url as inspectorUrl } from 'node:inspector';
import { createContext, Script } from 'node:vm';
import { abandonEvent } from '../../../sim/programs/index.ts';
import { onOwnWork } from '../../../sim/heartbeat.ts';
import { eachSecondOfAllRuns } from '../../engine/run/run-to-end.ts';
import { usedMs } from '../../engine/run/thread-time.ts';
import { whereEndless } from './where-endless.ts';

/** Longest processor time for one virtual second. */
const PATIENCE_MS = 30_000;
/** … once a program is known to block. */
const PATIENCE_AGAIN_MS = 5_000;

const holder: { run: () => void } = { run() {} };
let context: object | undefined;
const script = new Script('run()');

export class EndlessError extends Error {
  /** @param place line of the loop; null: not known */
  constructor(program: string, patienceMs: number, place: string | null, cause: unknown) {
    const where = place === null ? '' : `\n  ${place}\n`;
    super(
      `${program} did not give the thread back for ${patienceMs / 1000} s: it loops for ever, or its promises have no end.${where || ' '}Look for a loop that waits for no timer, file or socket.`,
      { cause },
    );
  }
}

/** The time limit has ended a run. */
class Stopped extends Error {
  readonly program: string;
  /** The processor time that it had, without that for compiling. */
  readonly usedMs: number;

  constructor(program: string, used: number, cause: unknown) {
    super(`${program} did not give the thread back in time.`, { cause });
    this.program = program;
    this.usedMs = used;
  }
}

/** Calls `run`. @param limitMs of wall time. @throws Stopped if it does not end within it */
function stopLate(run: () => void, limitMs: number, clock: () => number): void {
  // A user who debugs needs more time.
  if (inspectorUrl() !== undefined) {
    run();
    return;
  }
  const { prepareStackTrace } = Error;
  const began = clock();
  const own = timeOwnWork(clock);
  context ??= createContext(holder);
  holder.run = run;
  try {
    script.runInContext(context, { timeout: limitMs });
  } catch (error) {
    if ((error as { code?: unknown }).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error;
    // The engine skips the `finally` blocks that would have restored these.
    Error.prepareStackTrace = prepareStackTrace!;
    throw new Stopped(abandonEvent() ?? 'a program', clock() - began - own.ms(), error);
  } finally {
    own.stop();
    holder.run = () => {};
  }
}

/** Adds up the time of our own work, such as compiling. The limit may end a run in the middle of it. */
function timeOwnWork(clock: () => number): { readonly ms: () => number; readonly stop: () => void } {
  let endedMs = 0;
  let beganAt: number | null = null;
  const ms = (): number => endedMs + (beganAt === null ? 0 : clock() - beganAt);
  const stop = onOwnWork((isAtWork) => {
    endedMs = ms();
    beganAt = isAtWork ? clock() : null;
  });
  return { ms, stop };
}

/**
 * Calls `work`, which makes many runs, such as a search.
 * @throws Error if a program blocks the thread in one of them
 */
export function guardingAllRuns(work: () => void, patienceMs = PATIENCE_MS): void {
  eachSecondOfAllRuns.guard = (run) => stopLate(run, patienceMs, () => 0);
  try {
    work();
  } finally {
    eachSecondOfAllRuns.guard = undefined;
  }
}

/**
 * Calls `work`, which runs each virtual second through the function that it receives.
 * @param patienceMs longest processor time for one of them
 * @param clock the processor time of this thread, in milliseconds
 * @throws EndlessError with the line of the loop
 */
export function orSayWhere<T>(
  work: (eachSecond: (run: () => void) => void) => T,
  patienceMs = PATIENCE_MS,
  clock = usedMs,
): T {
  const within = (limitMs: number): T => work((run) => stopLate(run, limitMs, clock));
  /** How much longer everything takes, because the machine is busy. */
  let busy = 1;
  for (;;) {
    try {
      return within(patienceMs * busy);
    } catch (error) {
      if (!(error instanceof Stopped)) throw error;
      // Neither the limit nor the clock is exact.
      if (error.usedMs < 0.9 * patienceMs) {
        busy *= 2;
        continue;
      }
      const place = whereEndless(() => within(Math.min(patienceMs, PATIENCE_AGAIN_MS) * busy));
      throw new EndlessError(error.program, patienceMs, place, error.cause);
    }
  }
}
