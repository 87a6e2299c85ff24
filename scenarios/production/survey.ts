/** What `production()` needs to know of a scenario. It comes from the calm run. */
import { requestsOf } from '../../properties/run/requests.ts';
import type { AmendContext } from '../author/amend-plan.ts';
import { calmRunOf } from './calm-run.ts';
import { calmStepsOf } from './calm-steps.ts';
import { idleLimitsOf } from './idle-gaps.ts';
import { pairsOf, type Pair } from './pairs.ts';

export interface Survey {
  readonly pairs: readonly Pair[];
  readonly idleLimitsUs: readonly number[];
  /** The hosts that use files. */
  readonly writers: readonly number[];
  /** A client that speaks with a database itself may have only one connection, and one call at a time. */
  readonly mayRepeat: boolean;
}

/** @param hosts those that faults may hit */
export function surveyOf(context: AmendContext, hosts: readonly number[], repeats: boolean): Survey {
  const { system } = context.scenario;
  const record = calmRunOf(context);
  const ofClients = requestsOf(record).filter(({ asker }) => asker >= record.servers);
  const mayRepeat = repeats && ofClients.every(({ protocol }) => protocol === 'http');
  const own = system.services!.flatMap((one) => (one.kind === 'program' ? one.hosts : []));
  const programs = own.filter((host) => hosts.includes(host));
  return {
    pairs: pairsOf(calmStepsOf(system, record), { hosts, programs, mayRepeat }),
    idleLimitsUs: idleLimitsOf(record),
    writers: [
      ...new Set(requestsOf(record).flatMap(({ protocol, asker }) => (protocol === 'file' ? [asker] : []))),
    ],
    mayRepeat,
  };
}
