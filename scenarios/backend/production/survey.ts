/** `production()` learns these facts about a scenario from the calm run. */
import { group } from 'd3-array';
import { idOfCall } from '../../../core/text/causes.ts';
import { requestsOf } from '../../../properties/run/requests.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { functionOf } from '../../../properties/services/health/calls.ts';
import type { ServiceFacts } from '../../../sim/faults.ts';
import type { AmendContext } from '../../engine/author/amend-plan.ts';
import { calmCallsOf, type CalmCalls } from './calm-calls.ts';
import { calmRunOf } from './calm-run.ts';
import { calmStepsOf } from './calm-steps.ts';
import { idleLimitsOf } from './idle-gaps.ts';
import { notesOf } from './notes-of-run.ts';
import { pairsOf, type Pair } from './pairs.ts';
import { recoveriesOf, type Recovery } from './recoveries.ts';
import { isDatabase } from './storms.ts';

export interface Survey {
  readonly pairs: readonly Pair[];
  readonly recoveries: readonly Recovery[];
  /** The functions of the clients that led to no step. */
  readonly unswept: readonly string[];
  readonly calm: CalmCalls;
  /** Whether more calls can be drawn. */
  readonly hasWorkload: boolean;
  /** Whether programs have work when nobody calls. */
  readonly isBusyAtRest: boolean;
  readonly idleLimitsUs: readonly number[];
  /** The hosts that use files. */
  readonly writers: readonly number[];
  /** The hosts whose program ends when it has done its work, as a migration does. */
  readonly scripts: readonly number[];
  /** Whether a client may make two calls at once. */
  readonly mayRepeat: boolean;
}

/** A system is idle if the last part of the calm run has only a few events, such as heartbeats. */
const [REST_US, REST_EVENTS_MAX] = [5_000_000, 50];

/** The ids of calls, by their function. */
type CallIds = ReadonlyMap<string, readonly number[]>;

interface Uses {
  readonly sweep: boolean;
  readonly repeatedCalls: boolean;
}

/** @param hosts those that faults may hit */
export function surveyOf(context: AmendContext, hosts: readonly number[], uses: Uses): Survey {
  const { system, workload } = context.scenario;
  const record = calmRunOf(context);
  const calls = callIdsIn(record);
  const steps = calmStepsOf(system, record);
  const withSteps = new Set(steps.flatMap((step) => step.calls));
  const mayRepeat = uses.repeatedCalls && callsSpeakHttp(record, calls);
  const hostsOf = (isWanted: (service: ServiceFacts) => boolean): number[] =>
    system.services!.filter(isWanted).flatMap((one) => one.hosts.filter((host) => hosts.includes(host)));
  const reach = { hosts, programs: hostsOf(({ kind }) => kind === 'program'), mayRepeat };
  const pairs = pairsOf(steps, reach);
  return {
    pairs,
    recoveries: uses.sweep ? recoveriesOf(context, { ...reach, pairs, databases: hostsOf(isDatabase) }) : [],
    unswept: (workload?.functions ?? []).filter((name) => !calls.get(name)?.some((id) => withSteps.has(id))),
    calm: calmCallsOf(record),
    hasWorkload: workload !== undefined,
    isBusyAtRest: record.steps.at.filter((us) => us > record.untilUs - REST_US).length > REST_EVENTS_MAX,
    idleLimitsUs: idleLimitsOf(record),
    writers: [
      ...new Set(requestsOf(record).flatMap(({ facts, asker }) => (facts.kind === 'file' ? [asker] : []))),
    ],
    scripts: scriptsIn(record),
    mayRepeat,
  };
}

function callIdsIn(record: RunRecord): CallIds {
  const invoked = notesOf(record).flatMap(({ note }) => (note.kind === 'invoked' ? [note] : []));
  const byName = group(invoked, ({ op }) => functionOf(op));
  return new Map([...byName].map(([name, all]) => [name, all.map(({ id }) => id)]));
}

/**
 * A client that speaks with a database, or over a socket of its own, may have one connection and expect one
 * call at a time. The handshake of a WebSocket is HTTP too, so most calls of a function must send a request.
 */
function callsSpeakHttp(record: RunRecord, calls: CallIds): boolean {
  const ofClients = requestsOf(record).filter(({ asker }) => asker >= record.servers);
  const causes = new Set(ofClients.map(({ cause }) => cause));
  return (
    ofClients.every(({ facts }) => facts.kind === 'http') &&
    [...calls.values()].every((ids) => 2 * ids.filter((id) => causes.has(idOfCall(id))).length > ids.length)
  );
}

function scriptsIn(record: RunRecord): readonly number[] {
  return notesOf(record)
    .filter(({ note }) => note.kind === 'exited' && note.code === 0 && note.restarts !== true)
    .map(({ host }) => host);
}
