/** The section `calls` of the counters: how the calls of each function have ended. */
import type { Counts } from './counters.ts';

export interface FunctionCalls {
  readonly name: string;
  readonly ok: number;
  readonly fail: number;
  readonly info: number;
  /** They still hung at the end of a run. */
  readonly open: number;
}

/** Sorted by name. @param counts by outcome and function: `ok pay` */
export function callsByFunction(counts: Counts = {}): readonly FunctionCalls[] {
  const names = new Set(Object.keys(counts).map((key) => key.slice(key.indexOf(' ') + 1)));
  return [...names].sort().map((name) => {
    const times = (outcome: string): number => counts[`${outcome} ${name}`] ?? 0;
    return { name, ok: times('ok'), fail: times('fail'), info: times('info'), open: times('open') };
  });
}

export function wasCalled({ ok, fail, info, open }: FunctionCalls): boolean {
  return ok + fail + info + open > 0;
}
