/**
 * Works out three things from the options of `lockScenario()` and its siblings: how many callers and worker
 * processes a run has (`staffingOf`), the promises and times with which runs are planned and checked
 * (`settingOf`), and the rows and columns of the report card (`layoutOf`).
 */
import { resolve } from 'node:path';
import { FREE_AFTER_LEASES, SLOW_POLL_US } from '../../../properties/programs/card/wait-bound.ts';
import type { CardColumn, CardLayout } from '../../../properties/programs/data/card.ts';
import { duration, preciseDuration } from '../../../reports/words/figures.ts';
import type { ServiceFacts } from '../../../sim/faults/faults.ts';
import { definitionOf, kindOf, type LockFacts } from '../../../sim/programs/servers/index.ts';
import type { System } from '../../engine/author/scenario.ts';
import type { Staffing } from './card-system.ts';
import { effects } from './faults.ts';
import { DEFAULT_PARTIES, type Stated } from './options.ts';
import type { SampleRow } from './rows.ts';
import { scriptedRowsOf } from './scripts/rows.ts';
import type { Setting } from './setting.ts';

/** Work and faults are scaled to this time if there is no lease. */
const USUAL_LEASE_MS = 2_000;
/** The first call waits this long, so that the adapter has connected to its servers. */
const CONNECTED_MS = 300;
const WORKERS = 3;

/** Some mistakes need two callers besides the holders. More would only cost time, because they poll. */
export function staffingOf(stated: Stated): Staffing & { readonly callers: number } {
  const { kind, ttlMs = Infinity, permits = 1, perProcess = kind !== 'lock' } = stated;
  const callers = kind === 'barrier' ? (stated.parties ?? DEFAULT_PARTIES) : permits + 2;
  const unitUs = 1_000 * (ttlMs === Infinity ? USUAL_LEASE_MS : ttlMs);
  return { stated, callers, workers: perProcess ? callers : WORKERS, unitUs };
}

export function settingOf({ stated, workers, unitUs }: Staffing, system: System, from: string): Setting {
  const { kind, ttlMs = Infinity, renews = kind === 'election', retryMaxMs, startMs = 0 } = stated;
  const all = system.services ?? [];
  const own = all.at(-1)!.hosts;
  const facts = Object.values(stated.servers ?? {}).map((given): LockFacts => {
    const { run, args = [] } = typeof given === 'string' ? { run: given } : given;
    return definitionOf(kindOf({ entry: resolve(from, run) }))?.lockFacts?.(args) ?? {};
  });
  const failover = facts.find((one) => one.failover !== undefined)?.failover;
  const seesWrites = all.length > 1 && all.slice(0, -1).every(isDatabase);
  return {
    kind,
    ttlUs: ttlMs * 1_000,
    unitUs,
    renews: renews && ttlMs !== Infinity,
    permits: (kind === 'barrier' ? workers : stated.permits) ?? 1,
    hasSeveralNames: stated.severalNames ?? false,
    retryMaxUs: retryMaxMs === undefined ? null : retryMaxMs * 1_000,
    dependsOnClocks: stated.dependsOnClocks ?? true,
    signalsInTime: stated.signalsInTime ?? false,
    majoritySuffices: stated.majoritySuffices ?? false,
    workerHosts: Array.from({ length: workers }, (_, number) => own[number] ?? own[0]!),
    serverHosts: all.slice(0, -1).flatMap(({ hosts }) => hosts),
    seesWrites,
    // Only a lease that is not renewed ends at a time that follows from its grant.
    tracesWrites: seesWrites && ttlMs !== Infinity && !renews,
    mayEndWithConnection: facts.some(({ hasNoConnectionLocks }) => hasNoConnectionLocks !== true),
    isDurable: stated.durable ?? facts.every(({ isDurable }) => isDurable === true),
    failsOver: failover !== undefined,
    expiresLateUs: 1_000 * Math.max(0, ...facts.map(({ expiresLateMs = 0 }) => expiresLateMs)),
    effects,
    startUs: 1_000 * (CONNECTED_MS + Math.max(startMs, failover?.readyMs ?? 0)),
    failoverUs: 1_000 * (failover?.afterMs ?? 0),
    masterHost: Math.max(0, system.hostNames?.indexOf(failover?.master ?? '') ?? 0),
  };
}

function isDatabase({ kind }: ServiceFacts): boolean {
  return definitionOf(kind)?.faults.role === 'database';
}

export function layoutOf(stated: Stated, setting: Setting, rows: readonly SampleRow[]): CardLayout {
  const synchronous = {
    title: 'races of synchronous calls',
    why: 'Simulated processes take turns between callbacks, so no other one runs between two calls such as existsSync and writeFileSync.',
  };
  return {
    kind: stated.kind,
    promise: promiseOf(stated, setting),
    waitBound: waitBoundOf(setting),
    ...(setting.ttlUs !== Infinity && { leaseMs: setting.ttlUs / 1_000 }),
    ...(stated.kind === 'lock' && setting.permits > 1 && { permits: setting.permits }),
    rows: [...scriptedRowsOf(setting), ...rows.map(({ id, title }) => ({ id, title }))],
    columns: columnsOf(stated, setting),
    blind: setting.serverHosts.length === 0 ? [synchronous] : [],
  };
}

function waitBoundOf({ ttlUs, unitUs, retryMaxUs, expiresLateUs }: Setting): string {
  const free = preciseDuration(FREE_AFTER_LEASES * unitUs + expiresLateUs);
  const basis = ttlUs === Infinity ? ' Without a lease, that is the bound for a lease of 2 s.' : '';
  const sleep =
    retryMaxUs === null
      ? `If the callers sleep, it may last ${duration(SLOW_POLL_US)}, or as long as a backoff that doubles needs.`
      : `It may last ${preciseDuration(2 * retryMaxUs)} longer because of retryMaxMs.`;
  return `A wait fails progress after ${free}, unless a fault explains it.${basis} ${sleep}`;
}

function columnsOf({ kind, reusable }: Stated, { permits, hasSeveralNames }: Setting): CardLayout['columns'] {
  const column = (id: CardColumn, unchecked: string | false = false): CardLayout['columns'][number] =>
    unchecked === false ? { id } : { id, unchecked };
  const ofAll = [column('progress'), column('errors')];
  if (kind === 'barrier') {
    const why = reusable !== true && 'Each round had a new name, because reusable: true is not stated.';
    return [column('early'), column('generations', why), ...ofAll];
  }
  const hasNoOrder = permits > 1 || hasSeveralNames;
  const why = hasNoOrder && 'Grants of several permits or names have no single order for tokens to follow.';
  return [column('exclusion'), column('fencing', why), ...ofAll];
}

function promiseOf(stated: Stated, { ttlUs, renews, permits }: Setting): string {
  const { kind, readers, reentrant, severalNames, reusable, dependsOnClocks } = stated;
  if (kind === 'barrier')
    return `a ${reusable === true ? 'reusable ' : ''}barrier for ${permits} participants`;
  const lock =
    permits > 1 ? `semaphore of ${permits} permits` : readers === true ? 'read-write lock' : 'lock';
  const what = kind === 'election' ? 'an election' : `a ${reentrant === true ? 're-entrant ' : ''}${lock}`;
  const lease = `with a lease of ${duration(ttlUs)} that it ${renews ? 'renews' : 'does not renew'}`;
  return [
    `${what}${severalNames === true ? ' on several names' : ''} ${ttlUs === Infinity ? 'without a lease' : lease}`,
    ...(stated.signalsInTime === true ? ['signalling a loss in time'] : []),
    ...(stated.majoritySuffices === true ? ['needing only a majority of its servers'] : []),
    ...(dependsOnClocks === false ? ["independent of the workers' clocks"] : []),
  ].join(', ');
}
