/** The worker's part of trying fixes. The property that steers the trials does the work. */
import type { Scenario } from '../author/scenario.ts';
import { runSteered } from '../run/run-seed.ts';
import { steererOf, type RunSteered } from '../run/steerer.ts';
import type { Reply, Request } from './worker-messages.ts';

export function tryingFixes(
  scenario: Scenario,
  { pinned: { plan }, seed, fixes }: Request & { type: 'try-fixes' },
  onProgress: () => void,
): () => Reply {
  const run: RunSteered = (other) => runSteered(scenario, seed, other, { onProgress });
  return () => ({
    type: 'tried-fixes',
    fixes: steererOf(scenario)?.tryFixes?.(scenario, { fixes, plan, seed, run }) ?? fixes,
  });
}
