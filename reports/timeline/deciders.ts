/**
 * Says by which members a step of a conflict was decided, where they have changed before: two hosts that go
 * by different members are then the likely cause.
 */
import type { Observation, ObservationOf } from '../../core/observe.ts';
import { hostName } from '../../properties/run/hosts.ts';
import type { RunRecord } from '../../properties/run/run-record.ts';

const decisions = new Set(['leaderElected', 'committed']);

/**
 * @returns `, by a majority of n0, n1, n2`, or nothing if the step decides nothing or the members never
 *   changed
 */
export function deciders(record: RunRecord, step: number, observation: Observation): string {
  if (!decisions.has(observation.kind)) return '';
  const { steps, observations } = record;
  const changes = observations.flatMap((one) =>
    one.observation.kind === 'membersChanged' && one.step <= step
      ? [{ host: steps.host[one.step]!, ...(one.observation as ObservationOf<'membersChanged'>) }]
      : [],
  );
  const own = changes.findLast(({ host }) => host === steps.host[step]);
  if (own === undefined || changes.every(({ since }) => since === 0)) return '';
  const namesOf = (hosts: readonly number[]): string =>
    hosts.map((host) => hostName(host, record)).join(', ');
  const { voters, outgoing } = own;
  if (voters.length === 0) return '';
  const before = outgoing.length === 0 ? '' : ` and one of ${namesOf(outgoing)}`;
  return `, by a majority of ${namesOf(voters)}${before}`;
}
