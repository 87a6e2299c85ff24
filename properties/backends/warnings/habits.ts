/**
 * Habits are what a system does in a baseline run, as plain data. Plans keep them, so that a repro checks as
 * its run did.
 */
import type { Envelope, Observation, ObservationOf } from '../../../core/observe.ts';
import type { RequestHabits } from './amplified.ts';
import { learnRequests } from './amplified.ts';
import type { ServiceRole } from './call-log.ts';
import { CallLog } from './call-log.ts';
import type { PartHabits } from './half-done.ts';
import { learnParts } from './half-done.ts';
import type { OnceHabits } from './twice.ts';
import { learnOnce } from './twice.ts';

export interface Habits {
  readonly services: readonly ServiceRole[];
  readonly parts: PartHabits;
  readonly once: OnceHabits;
  readonly requests: RequestHabits;
}

export type Observed = readonly [Observation, Envelope];

export function learnHabits(given: readonly ServiceRole[], run: readonly Observed[]): Habits {
  const senders = new Set(
    run.flatMap(([one]) =>
      one.kind === 'requestTaken' ? [(one as ObservationOf<'requestTaken'>).from] : [],
    ),
  );
  const services = given.map(({ name, hosts, kind }) => {
    const isSink = kind === 'program' && !hosts.some((host) => senders.has(host));
    return { name, hosts, kind: isSink ? 'sink' : kind };
  });
  const log = new CallLog(services);
  for (const [observation, envelope] of run) log.on[observation.kind]?.(observation, envelope);
  // Stubs fail some requests even in a baseline run.
  const baseline = log.calls.filter(
    (call) =>
      call.outcome === 'ok' &&
      !call.requests.some(({ hasFailed }) => hasFailed) &&
      !call.writes.some(({ request }) => request.hasFailed),
  );
  return {
    services,
    parts: learnParts(log, baseline),
    once: learnOnce(log, baseline),
    requests: learnRequests(baseline),
  };
}
