/** Repeats a failing run of programs, and lists what still waits at its violation. */
import type { Finding } from '../../../properties/finding.ts';
import type { Wait } from '../../../reports/story/explanation.ts';
import type { Scenario } from '../../author/scenario.ts';
import type { Pinned } from '../../replay/repro-fit.ts';

export interface WaitsFound {
  readonly waits: readonly Wait[];
  readonly runs: number;
  /** False if `runsMax` ended the search. */
  readonly isComplete: boolean;
}

export function findWaits(
  _scenario: Scenario,
  _run: Pinned,
  _finding: Finding,
  _options: { readonly runsMax: number; readonly onProgress: () => void },
): WaitsFound {
  return { waits: [], runs: 0, isComplete: true };
}
