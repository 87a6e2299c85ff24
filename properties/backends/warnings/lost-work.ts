/** Follows the work that a call has left behind, up to the fault that may have lost it. */
import type { Evidence } from '../../finding.ts';
import { evidenceOf, type CallLog, type LoggedCall, type Request, type Trouble } from './call-log.ts';

/**
 * The last step that touched the call's id, and the first fault that could interrupt what follows from it.
 * Empty if both came before the end of the call.
 * @param lastCommit of the writes that the call has made
 */
export function howItWasLost(log: CallLog, call: LoggedCall, lastCommit: Request): readonly Evidence[] {
  const named = log.naming(call);
  // A later read of a whole table or list has the id too, and has nothing to do with the loss.
  const hasActed = (request: Request): boolean =>
    request.hasFailed || log.writes.some((write) => write.request === request && write.hasChanged);
  const last = named.findLast((one) => one.at >= lastCommit.at && hasActed(one)) ?? lastCommit;
  const fault = faultAfter(log, last);
  const evidence: Evidence[] = last === lastCommit ? [] : [evidenceOf(last)];
  if (fault !== undefined)
    evidence.push({
      at: fault.fromUs,
      node: fault.hosts[0]!,
      text: 'was hit by a fault',
      observation: fault.began!,
    });
  return evidence.filter(({ at }) => call.end !== null && at > call.end.at);
}

/** Prefers a fault on the request's connection, then one on its hosts, then the next one. */
function faultAfter({ troubles }: CallLog, { at, taken, server, hasFailed }: Request): Trouble | undefined {
  const later = troubles.filter(
    ({ fromUs, isMild, began }) => fromUs >= at && !isMild && began !== undefined,
  );
  return (
    later.find(({ connection }) => hasFailed && connection === taken.via) ??
    later.find(({ hosts }) => hosts.includes(taken.from) || hosts.includes(server)) ??
    later[0]
  );
}
