import { CoreError } from '../../core/errors.ts';
import { ScenarioError } from '../engine/input/scenario-error.ts';

/** Runs a check of the core on a part of a scenario. */
export function asScenarioError(check: () => unknown): void {
  try {
    check();
  } catch (error) {
    if (!(error instanceof CoreError)) throw error;
    throw new ScenarioError(error.what, error.next);
  }
}
