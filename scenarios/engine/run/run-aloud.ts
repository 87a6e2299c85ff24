/** The one run of a seed that shows what the user's code prints. All other runs are silent. */
import type { Scenario } from '../author/scenario.ts';
import { printAsText } from './print-as-text.ts';
import type { RunOptions, SeedResult } from './run-contract.ts';
import { runSeed } from './run-seed.ts';

/**
 * Runs one seed of a scenario and checks it. Secrets in the result are not masked. What the run prints is
 * escaped and masked, and appears once, also if the run is repeated for its timeline.
 * @param seed 1 … 2^53−1; with `options.plan`, the seed of the random streams
 * @throws GuestError (`GUEST_IN_PROMISE`) if the system runs programs and the call is inside a promise: use
 *   `await inMacrotask(() => runSeed(…))`. CannotRun if a program needs what is not simulated
 *   (`UNSUPPORTED`), if this Node is not supported (`UNSUPPORTED_NODE`), or if Stormglass fails
 *   (`CANNOT_RUN`). Errors of the scenario while it draws its plan are thrown too; errors of its processes
 *   are violations of `process-alive`
 */
export function runAloud(scenario: Scenario, seed: number, options: RunOptions = {}): SeedResult {
  return runSeed(scenario, seed, { ...options, onPrint: printAsText });
}
