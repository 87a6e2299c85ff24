/** A limit of processor time for the whole process, with all its workers. */
import { processMs } from '../run/thread-time.ts';

const LOOK_MS = 100;

export interface CpuBudget {
  /** The processor time of the process when the budget began. */
  readonly beganMs: number;
  /** Aborted when nothing is left, or at the deadline. */
  readonly signal: AbortSignal;
  /** The time limit of the whole command. */
  readonly deadline: AbortSignal | undefined;
}

/** It counts from now on. @param deadline ends it sooner */
export function cpuBudget(cpuMs: number, deadline?: AbortSignal): CpuBudget {
  const beganMs = processMs();
  const spent = new AbortController();
  const look = setInterval(() => {
    if (processMs() - beganMs < cpuMs) return;
    clearInterval(look);
    spent.abort();
  }, LOOK_MS).unref();
  const signal = deadline === undefined ? spent.signal : AbortSignal.any([spent.signal, deadline]);
  return { beganMs, signal, deadline };
}
