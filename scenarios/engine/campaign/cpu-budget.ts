/** A limit of processor time for the whole process, with all its workers. */

const LOOK_MS = 100;

export interface CpuBudget {
  usedMs(): number;
  /** Aborted when nothing is left. */
  readonly signal: AbortSignal;
}

/** It counts from now on. @param deadline ends it sooner */
export function cpuBudget(cpuMs: number, deadline?: AbortSignal): CpuBudget {
  const began = process.cpuUsage();
  const usedMs = (): number => {
    const { user, system } = process.cpuUsage(began);
    return (user + system) / 1_000;
  };
  const spent = new AbortController();
  const look = setInterval(() => {
    if (usedMs() < cpuMs) return;
    clearInterval(look);
    spent.abort();
  }, LOOK_MS).unref();
  return {
    usedMs,
    signal: deadline === undefined ? spent.signal : AbortSignal.any([spent.signal, deadline]),
  };
}
