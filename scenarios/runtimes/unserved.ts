/**
 * Explains why no operation succeeded: a service refuses connections, because its program does not listen on
 * that port, or clients ask for a host that does not exist.
 */
import type { Finding } from '../../properties/finding.ts';
import type { MachineState } from '../../sim/guest/index.ts';
import type { World } from '../../sim/world.ts';

/** Names the service or client, and the next step, after a run; null if neither is the reason. */
export function whyUnserved(world: World, hosts: number): string | null {
  const states = Array.from({ length: hosts }, (_, host) => world.describe(host) as MachineState | null);
  for (const state of states) {
    const port = state?.missed?.[0];
    if (port !== undefined)
      return `${state!.program} refused connections to port ${port}, ${reasonOf(state!, port)}`;
  }
  return states.find((state) => state?.strangers?.[0] !== undefined)?.strangers[0] ?? null;
}

/**
 * Adds that reason to a violation, because an assertion may fail only since nothing was done. A process that
 * failed has reasons of its own.
 */
export function withReason(finding: Finding, unserved: string): Finding {
  if (finding.property === 'process-alive') return finding;
  const { details = [] } = finding;
  const reason = `${unserved}.`;
  return details.includes(reason) ? finding : { ...finding, details: [...details, reason] };
}

function reasonOf({ file, ending, listening }: MachineState, port: number): string {
  if (ending !== null) return `because its program had ended: ${ending}`;
  if (listening.includes(port))
    return `because ${file} listens there only for its own host (localhost): listen on 0.0.0.0`;
  if (listening.length === 0) return `because ${file} listens on no port: call listen(${port}) there`;
  return `because ${file} listens on port ${listening.join(', ')}: connect to that one, or call listen(${port}) there`;
}
