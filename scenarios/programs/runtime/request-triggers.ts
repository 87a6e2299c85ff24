/** Connects the notes of programs with the faults that wait for a request. */
import type { Envelope, KnownObservation, Observation } from '../../../core/observe.ts';
import { serviceNameAt } from '../../../properties/programs/services/service-at.ts';
import { Steps } from '../../../properties/programs/services/steps.ts';
import { statementStopped, statementTaken } from '../../../sim/faults/statement-triggers.ts';
import { waitsForRequest } from '../../../sim/faults/targets.ts';
import type { World } from '../../../sim/world.ts';
import type { ScenarioPlan, System } from '../../engine/author/scenario.ts';

/** Replicas have the steps of their service, and all clients have the same. */
export function stepsOf({ services = [] }: System): Steps {
  return new Steps((host) => serviceNameAt(services, host));
}

/** @returns a listener of notes; null if no fault of the plan waits for a request */
export function requestTriggers(
  system: System,
  plan: ScenarioPlan,
  world: () => World,
): ((note: Observation, envelope: Envelope) => void) | null {
  if (!plan.world.episodes.some(waitsForRequest)) return null;
  const steps = stepsOf(system);
  const wantsStatements = plan.world.episodes.some(
    ({ when }) => 'match' in when && when.match.on === 'statement',
  );
  return (observation, envelope) => {
    const note = observation as KnownObservation;
    const request = steps.hear(note, envelope);
    if (request !== null) world().answered(request);
    if (!wantsStatements || (note.kind !== 'requestTaken' && note.kind !== 'statementPaused')) return;
    const statement = steps.underWay(note.request);
    if (statement === null) return;
    if (note.kind === 'requestTaken') statementTaken(world(), statement);
    else if (note.row !== undefined) statementStopped(world(), statement, note.row);
  };
}
