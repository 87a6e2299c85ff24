/** `production()` learns these facts about a scenario from the baseline run. */
import { group, max } from 'd3-array';
import { idOfCall } from '../../../core/text/causes.ts';
import { requestsOf } from '../../../properties/run/requests.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { functionOf } from '../../../properties/services/health/calls.ts';
import type { ServiceFacts } from '../../../sim/faults.ts';
import type { AmendContext } from '../../engine/author/amend-plan.ts';
import type { ScenarioPlan } from '../../engine/author/scenario.ts';
import { baselineCallsOf, type BaselineCalls } from './baseline-calls.ts';
import { BASELINE_SEED, baselineRunOf } from './baseline-run.ts';
import { baselineStepsOf } from './baseline-steps.ts';
import { idleLimitsOf } from './idle-gaps.ts';
import { notesOf } from './notes-of-run.ts';
import { pairsOf, type Pair } from './pairs.ts';
import { recoveriesOf, type Recovery } from './recoveries.ts';
import { isDatabase } from './storms.ts';

export interface SystemFacts {
  readonly pairs: readonly Pair[];
  readonly recoveries: readonly Recovery[];
  /** The functions of the clients that led to no step. */
  readonly unswept: readonly string[];
  readonly baseline: BaselineCalls;
  /** Whether the sweep can choose the calls. */
  readonly mayStage: boolean;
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

/** The work that calls leave behind is done after this time. */
const LINGERS_US = 6_000_000;
/** An idle system has only a few events in the rest of the baseline run, such as heartbeats. */
const REST_EVENTS_MAX = 100;

/** The ids of calls, by their function. */
type CallIds = ReadonlyMap<string, readonly number[]>;

interface Uses {
  readonly sweep: boolean;
  readonly repeatedCalls: boolean;
}

/** @param hosts those that faults may hit */
export function systemFactsOf(context: AmendContext, hosts: readonly number[], uses: Uses): SystemFacts {
  const { system, workload } = context.scenario;
  const record = baselineRunOf(context);
  const calls = callIdsIn(record);
  const steps = baselineStepsOf(system, record);
  const withSteps = new Set(steps.flatMap((step) => step.calls));
  const mayRepeat = uses.repeatedCalls && callsSpeakHttp(record, calls);
  const hostsOf = (isWanted: (service: ServiceFacts) => boolean): number[] =>
    system.services!.filter(isWanted).flatMap((one) => one.hosts.filter((host) => hosts.includes(host)));
  const reach = { hosts, programs: hostsOf(({ kind }) => kind === 'program'), mayRepeat };
  const pairs = pairsOf(steps, reach);
  const baseline = baselineCallsOf(record);
  return {
    pairs,
    recoveries: uses.sweep ? recoveriesOf(context, { ...reach, pairs, databases: hostsOf(isDatabase) }) : [],
    unswept: (workload?.functions ?? []).filter((name) => !calls.get(name)?.some((id) => withSteps.has(id))),
    baseline,
    mayStage: workload !== undefined && mayStage(baseline, context.drawn(BASELINE_SEED)),
    isBusyAtRest: isBusyAtRest(record, baseline),
    idleLimitsUs: idleLimitsOf(record),
    writers: [
      ...new Set(requestsOf(record).flatMap(({ facts, asker }) => (facts.kind === 'file' ? [asker] : []))),
    ],
    scripts: scriptsIn(record),
    mayRepeat,
  };
}

/** A stage waits for the end of its calls. So a single client with `perSecond` would lose all overlap. */
function mayStage({ all, haveAllEnded }: BaselineCalls, { clients }: ScenarioPlan): boolean {
  return all.length > 0 && haveAllEnded && (clients.length > 1 || clients[0]?.mode === 'closed');
}

function isBusyAtRest({ steps }: RunRecord, { all }: BaselineCalls): boolean {
  const restsFromUs = (max(all, ({ toUs }) => toUs) ?? 0) + LINGERS_US;
  return steps.at.filter((us) => us > restsFromUs).length > REST_EVENTS_MAX;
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
