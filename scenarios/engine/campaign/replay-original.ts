/**
 * A shrunk run breaks the same rule as the run that was found, but it may have another cause, above all if it
 * was made from another seed. So a fix must pass both.
 */
import type { Repro } from '../../../reports/result/repro.ts';
import { InputError } from '../input/input-error.ts';
import { openRepro } from '../replay/open-repro.ts';
import { isEdited } from '../replay/repro-file.ts';
import { replayRun, type Replayed, type ReplayOptions } from './replay-run.ts';
import type { AcquireWorker } from './worker-thread.ts';

export interface OriginalRun {
  readonly replayed: Replayed;
  /** The path of its repro. Null: it has none here, so its seed has drawn the plan again. */
  readonly path: string | null;
}

/** @returns null unless the repro is of a shrunk run */
export async function replayOriginal(
  { shrunkFrom: from, scenario, plan }: Repro,
  { ref, watchdogMs }: Pick<ReplayOptions, 'ref' | 'watchdogMs'>,
  acquire: AcquireWorker,
): Promise<OriginalRun | null> {
  if (from === undefined) return null;
  const stored = reproAt(from.repro);
  const repro = stored?.seed === from.seed && stored.scenario.name === scenario.name ? stored : null;
  const what = { ref: { ...ref, ignore: plan.ignore ?? [] }, seed: from.seed, repro, watchdogMs };
  return { replayed: await replayRun(what, acquire), path: repro && from.repro };
}

/** Whoever has only the shrunk repro lacks that file, and an edited one is another run. */
function reproAt(path: string | null): Repro | null {
  try {
    const repro = path === null ? null : openRepro(path);
    return repro === null || isEdited(repro) ? null : repro;
  } catch (error) {
    if (error instanceof InputError) return null;
    throw error;
  }
}
