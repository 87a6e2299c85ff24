/** Drops the set-up calls that a race test does not seem to need, so that confirming it takes less time. */
import { causedSteps, type Outcome } from '../../../../properties/backends/atomic/outcome.ts';
import { neededCalls, type TracedCall } from '../requests/needed-calls.ts';
import { referencesIn } from '../../../programs/services/clients/references.ts';
import type { Case, PlannedCall } from '../plan/trial.ts';
import type { Gate } from '../world/gate.ts';
import type { Walked } from '../world/walk.ts';

export function tracedCalls(
  walk: readonly PlannedCall[],
  walked: readonly Walked[],
  gate: Gate,
): readonly TracedCall[] {
  const byCall = Map.groupBy(walked, ({ position }) => position.call);
  return walk.map(({ op }, call) => {
    const requests = byCall.get(call) ?? [];
    const sent = JSON.stringify(requests.map(({ http }) => http ?? op));
    const gave = gate.ids.filter((id) => id.call === call && id.isOfResponse).map(({ word }) => word);
    return { sent, gave, references: referencesIn(op), steps: requests.flatMap(({ steps }) => steps) };
  });
}

/** @param outcomes of trials of this case */
export function shortWalk(
  walk: readonly PlannedCall[],
  calls: readonly TracedCall[],
  { start, parties }: Case,
  outcomes: readonly Outcome[],
): readonly PlannedCall[] {
  const own = calls[start.call];
  // The call at the start may have made requests before it, and a trial may let it make the next one.
  const trial: TracedCall = {
    sent: JSON.stringify([parties, start.then, start.request > 0 ? own?.sent : '']).replaceAll('\\', ''),
    gave: [],
    references: own?.references ?? [],
    steps: [...outcomes.flatMap(causedSteps), ...(start.request > 0 ? (own?.steps ?? []) : [])],
  };
  const needed = neededCalls(calls.slice(0, start.call), trial);
  return walk.flatMap((call, index) =>
    needed.has(index) || index === start.call ? [{ ...call, index }] : [],
  );
}
