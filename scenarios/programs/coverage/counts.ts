/** The sum of what all workers have counted, in the positions of the scripts that ran. */
import type { Profiler } from 'node:inspector';
import { createRequire } from 'node:module';
import type { CountedScript } from '../../../sim/programs/index.ts';
import type { Taken } from './count-code.ts';

export type Functions = readonly Profiler.FunctionCoverage[];

/** c8 adds up counts with this package, too. It has no types. */
const { mergeScriptCovs } = createRequire(import.meta.url)('@bcoe/v8-coverage') as {
  mergeScriptCovs(scripts: readonly { functions: Functions }[]): { functions: Functions } | undefined;
};

/** Adds up counts of the same text. */
export function sumOf(all: readonly Functions[]): Functions {
  return mergeScriptCovs(all.map((functions) => ({ functions })))?.functions ?? [];
}

export interface ScriptCounts {
  readonly script: CountedScript;
  /** Offsets count from the start of `script.text`. The first function is the whole file. */
  functions: Functions;
}

export class Counts {
  seeds = 0;
  /** Files of the scenario that programs have loaded. */
  readonly skipped = new Set<string>();
  readonly #byText = new Map<string, ScriptCounts>();

  get scripts(): readonly ScriptCounts[] {
    return [...this.#byText.values()].filter(({ functions }) => functions.length > 0);
  }

  /** Returns the function that adds the counts of one worker. Each worker has its own names for scripts. */
  ofNewWorker(): (taken: Taken) => void {
    const byName = new Map<string, { readonly sum: ScriptCounts; readonly offset: number }>();
    return ({ scripts, counts, skipped, seeds }) => {
      this.seeds += seeds;
      for (const file of skipped) this.skipped.add(file);
      for (const script of scripts) byName.set(script.name, { sum: this.#of(script), offset: script.offset });
      for (const [name, functions] of counts) {
        const { sum, offset } = byName.get(name)!;
        const moved = functions.map((one) => ({
          ...one,
          ranges: one.ranges.map(({ startOffset, endOffset, count }) => ({
            // The function around the file begins before its text, at -1 for all workers.
            startOffset: Math.max(-1, startOffset - offset),
            endOffset: endOffset - offset,
            count,
          })),
        }));
        sum.functions = sumOf([sum.functions, moved]);
      }
    };
  }

  #of(script: CountedScript): ScriptCounts {
    const key = `${script.file}\n${script.text}`;
    if (!this.#byText.has(key)) this.#byText.set(key, { script, functions: [] });
    return this.#byText.get(key)!;
  }
}
