/** A limit of processor time for the whole process, with all its workers. */

const LOOK_MS = 100;

interface CpuBudget {
  usedMs(): number;
  /** Aborted when nothing is left. */
  readonly signal: AbortSignal;
  /** Stops watching the time. */
  end(): void;
}

export function cpuBudget(cpuMs: number): CpuBudget {
  const began = process.cpuUsage();
  const usedMs = (): number => {
    const { user, system } = process.cpuUsage(began);
    return (user + system) / 1_000;
  };
  const spent = new AbortController();
  const look = setInterval(() => usedMs() >= cpuMs && spent.abort(), LOOK_MS).unref();
  return { usedMs, signal: spent.signal, end: () => clearInterval(look) };
}
