/** The section `calls` of the counters: how the calls of each function have ended. */
import type { Counters } from './counters.ts';
import { refusedRoutes } from './writes.ts';

export interface FunctionCalls {
  readonly name: string;
  readonly ok: number;
  readonly fail: number;
  readonly info: number;
  /** They still hung at the end of a run. */
  readonly open: number;
  /**
   * Those of `fail` and `info` that ended before the first fault of their run, which is how a deadlock shows.
   * Zero without notes of locks: a correct Raft, for example, fails calls until it has its first leader.
   */
  readonly withoutFaults: { readonly fail: number; readonly info: number };
  /** It was called while the system was learnt, and never succeeded there. */
  readonly wasRefused: boolean;
}

/** Sorted by name. The keys of the section have an outcome and a function: `ok pay`. */
export function callsByFunction(counters: Counters = {}): readonly FunctionCalls[] {
  const counts = counters['calls'] ?? {};
  const hasLocks = counters['notes']?.['lock.acquired'] !== undefined;
  const early = hasLocks ? (counters['failed-without-faults'] ?? {}) : {};
  const refused = refusedRoutes(counters);
  const names = new Set(Object.keys(counts).map((key) => key.slice(key.indexOf(' ') + 1)));
  return [...names].sort().map((name) => {
    const times = (outcome: string): number => counts[`${outcome} ${name}`] ?? 0;
    return {
      name,
      ok: times('ok'),
      fail: times('fail'),
      info: times('info'),
      open: times('open'),
      withoutFaults: { fail: early[`fail ${name}`] ?? 0, info: early[`info ${name}`] ?? 0 },
      wasRefused: refused.has(name),
    };
  });
}

export function failedWithoutFaults({ withoutFaults }: FunctionCalls): number {
  return withoutFaults.fail + withoutFaults.info;
}

export function wasCalled({ ok, fail, info, open, wasRefused }: FunctionCalls): boolean {
  return wasRefused || ok + fail + info + open > 0;
}
