/** Finds the strand of each entry, by following its causes up to a call, a check or a timer. */
import type { ObservationOf } from '../../../core/observe.ts';
import { FINAL_CHECK_BEGAN } from '../../../core/final-check.ts';
import { idOfCall, idOfCheck } from '../../../core/text/causes.ts';
import type { Request } from '../../../properties/programs/requests/requests.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import type { Strand } from './line.ts';

/** @returns the strand of a cause, which may be the id of a request; null if a program acts by itself */
export function strandsOf(record: RunRecord, requests: readonly Request[]): (cause: string) => Strand | null {
  const byId = new Map(requests.map((one) => [one.id, one]));
  const byRoot = new Map<string, Request[]>();
  for (const one of requests) {
    if (one.above.length > 0 || one.isRoutine === true) continue;
    if (!byRoot.has(one.cause)) byRoot.set(one.cause, []);
    byRoot.get(one.cause)!.push(one);
  }
  const known = new Map<string, Strand>([...ofCallsAndChecks(record), ...ofTimers(byRoot)]);
  for (const [root, tops] of byRoot) {
    const strand = known.get(root);
    if (strand?.kind === 'call') for (const [id, own] of ofRequestsAtOnce(strand, tops)) known.set(id, own);
  }
  return (cause) => {
    let at = cause;
    while (!known.has(at) && byId.has(at)) at = byId.get(at)!.cause;
    return known.get(at) ?? null;
  };
}

function ofCallsAndChecks({ observations, steps }: RunRecord): [string, Strand][] {
  const counts = new Map<string, number>();
  return observations.flatMap(({ step, observation }): [string, Strand][] => {
    if (observation.kind === FINAL_CHECK_BEGAN) {
      const key = idOfCheck((observation as ObservationOf<typeof FINAL_CHECK_BEGAN>).name);
      return [[key, { key, kind: 'check', call: null }]];
    }
    if (observation.kind !== 'invoked') return [];
    // Not by its id, which changes if an experiment leaves out an earlier call.
    const { id, op } = observation as ObservationOf<'invoked'>;
    const call = `${steps.host[step]} ${JSON.stringify(op)}`;
    counts.set(call, (counts.get(call) ?? 0) + 1);
    return [[idOfCall(id), { key: `${call} ${counts.get(call)}`, kind: 'call', call: id }]];
  });
}

/** A request that is sent while the one before it has no answer begins another strand. */
function ofRequestsAtOnce(call: Strand, requests: readonly Request[]): [string, Strand][] {
  const inOrderOfSending = requests
    .filter(({ facts }) => facts.kind === 'http')
    .sort((a, b) => a.sent - b.sent || (a.connection ?? 0) - (b.connection ?? 0) || a.order - b.order);
  const lanes: { readonly strand: Strand; busyUntil: number }[] = [];
  return inOrderOfSending.map(({ id, sent, heard }) => {
    let lane = lanes.find(({ busyUntil }) => busyUntil <= sent);
    if (lane === undefined) {
      const strand = lanes.length === 0 ? call : { ...call, key: `${call.key}/${lanes.length}` };
      lanes.push((lane = { strand, busyUntil: 0 }));
    }
    lane.busyUntil = heard < 0 ? Infinity : heard;
    return [id, lane.strand];
  });
}

/** Runs of timers are told apart only where they overlap on one host. The others read better as one loop. */
function ofTimers(byRoot: ReadonlyMap<string, readonly Request[]>): [string, Strand][] {
  const found = new Map<string, Strand>();
  const counts = new Map<string, number>();
  const latest = new Map<string, { readonly root: string; readonly key: string; readonly until: number }>();
  for (const [root, requests] of byRoot) {
    const [first] = requests;
    if (first?.root.kind !== 'timer' || first.place === '') continue;
    const timer = `${first.asker} ${first.place}`;
    counts.set(timer, (counts.get(timer) ?? 0) + 1);
    const key = `timer ${timer} ${counts.get(timer)}`;
    const before = latest.get(timer);
    if (before !== undefined && before.until > first.taken)
      for (const one of [before, { root, key }])
        found.set(one.root, { key: one.key, kind: 'timer', call: null });
    const until = requests.reduce((last, { heard, taken }) => Math.max(last, heard, taken), 0);
    if (until > (before?.until ?? -1)) latest.set(timer, { root, key, until });
  }
  return [...found];
}
