/** Connects the notes of programs with the faults that wait for a request. */
import type { Envelope, KnownObservation, Observation } from '../../core/observe.ts';
import { Steps } from '../../properties/services/steps.ts';
import type { AnsweredRequest } from '../../sim/request-match.ts';
import { waitsForRequest } from '../../sim/targets.ts';
import type { ScenarioPlan, System } from '../author/scenario.ts';

/** Replicas have the steps of their service, and all clients have the same. */
export function stepsOf({ services = [] }: System): Steps {
  return new Steps((host) => services.find(({ hosts }) => hosts.includes(host))?.name ?? 'client');
}

/** @returns a listener of notes; null if no fault of the plan waits for a request */
export function requestTriggers(
  system: System,
  plan: ScenarioPlan,
  answered: (request: AnsweredRequest) => void,
): ((note: Observation, envelope: Envelope) => void) | null {
  if (!plan.world.episodes.some(waitsForRequest)) return null;
  const steps = stepsOf(system);
  return (note, envelope) => {
    const request = steps.hear(note as KnownObservation, envelope);
    if (request !== null) answered(request);
  };
}
