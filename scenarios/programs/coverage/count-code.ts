/** The worker's side of `run --coverage`: lets V8 count which code runs, and hands the counts over. */
import { Session, type Profiler } from 'node:inspector';
import { serialize } from 'node:v8';
import { countWith, type CountedScript, type ScriptWatch } from '../../../sim/programs/index.ts';
import { stopStoring } from '../schedule/learning.ts';
import { usedMs } from '../../engine/run/thread-time.ts';
import type { Reply } from '../../engine/campaign/worker-messages.ts';

/** The counts of a worker since it was last asked. */
export interface Taken {
  /** The scripts that are new since then. */
  readonly scripts: readonly CountedScript[];
  /** By the name of the script. The first function is the one that the loader puts around the file. */
  readonly counts: ReadonlyMap<string, readonly Profiler.FunctionCoverage[]>;
  /** Files of the scenario that programs have loaded. */
  readonly skipped: ReadonlySet<string>;
  /** The number of seeds in these counts. */
  readonly seeds: number;
}

let session: Session | null = null;
let seeds = 0;
const fresh: CountedScript[] = [];
const names = new Set<string>();
const skipped = new Set<string>();
const watch: ScriptWatch = {
  compiled(script) {
    fresh.push(script);
    names.add(script.name);
  },
  skipped: (file) => void skipped.add(file),
};

/** Returns a function that runs a seed, and counts. */
export function counting(runSeed: () => Reply): () => Reply {
  // Baseline runs count, too.
  stopStoring();
  return () => {
    session ??= start();
    seeds += 1;
    return countWith(watch, runSeed);
  };
}

/** From now on, V8 also keeps the counts of scripts that are no longer used. */
function start(): Session {
  const started = new Session();
  started.connect();
  started.post('Profiler.enable');
  started.post('Profiler.startPreciseCoverage', { callCount: true, detailed: true });
  return started;
}

/** Returns a function that takes the counts. V8 then begins again at zero. */
export function taking(isLast: boolean): () => Reply {
  return () => {
    const beganMs = usedMs();
    const taken: Taken = { scripts: fresh.splice(0), counts: takeCounts(), skipped, seeds };
    seeds = 0;
    if (isLast) {
      session?.disconnect();
      session = null;
    }
    return { type: 'coverage', taken: serialize(taken), cpuMs: usedMs() - beganMs };
  };
}

function takeCounts(): Taken['counts'] {
  const answer: { error?: Error | null; scripts?: readonly Profiler.ScriptCoverage[] } = {};
  // In the same thread, the answer comes before `post` returns.
  if (seeds > 0)
    session?.post('Profiler.takePreciseCoverage', (error, taken) =>
      Object.assign(answer, error === null ? { scripts: taken.result } : { error }),
    );
  if (answer.error != null) throw answer.error;
  const counts = new Map<string, readonly Profiler.FunctionCoverage[]>();
  for (const { functions } of answer.scripts ?? []) {
    const at = functions.slice(0, 2).findIndex(({ functionName }) => names.has(functionName));
    if (at >= 0) counts.set(functions[at]!.functionName, functions.slice(at + 1));
  }
  return counts;
}
