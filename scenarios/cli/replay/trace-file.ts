/**
 * Trace files: JSON Lines with a header and one line for each event. `replay --out` writes them, `diff` reads
 * them (open-trace.ts).
 */
import { hostsOf, type RunHosts } from '../../../properties/run/hosts.ts';
import { buildIdentity } from '../../engine/project/build-identity.ts';
import type { SeedResult, TracedEvent } from '../../engine/run/run-contract.ts';

export function traceFile(result: SeedResult, run: RunHosts, events: readonly TracedEvent[]): string {
  const { version, commit, node } = buildIdentity();
  const { scenario, seed } = result;
  const first = {
    schema: 1,
    trace: true,
    version,
    commit,
    node,
    scenario,
    seed,
    ...hostsOf(run),
    events: events.length,
  };
  return `${[first, ...events].map((line) => JSON.stringify(line)).join('\n')}\n`;
}
