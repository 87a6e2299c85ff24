/** Locks, barriers and keys as they stood at an instant, with what they were at an earlier one. */
import { countWhile } from '../../../core/text/count-while.ts';
import { arrivedBy } from '../../../properties/run/barrier-history.ts';
import type { BarrierState, HeldToken, KeyState, KeyValue, LockState } from './page-state.ts';
import type { BarrierLane, KeyLane, LockLane, RunPage } from '../run-page.ts';

/** Two instants, in virtual microseconds; -1: before the run. */
export interface Instants {
  readonly nowUs: number;
  readonly beforeUs: number;
}

/** The last of what had begun by then: of a list in the order of its times. */
function lastBy<T>(list: readonly T[], atUs: number, time: (one: T) => number): T | undefined {
  return list[countWhile(list.length, (i) => time(list[i]!) <= atUs) - 1];
}

/** Compares plain data part by part: names may be long, and each move of the cursor compares all objects. */
function same(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  const parts = Object.entries(a);
  const others = new Map<string, unknown>(Object.entries(b));
  return parts.length === others.size && parts.every(([name, part]) => same(part, others.get(name)));
}

/** A value with what it was, where that was another; nothing was before the run. */
function changing<T>(of: (atUs: number) => T, { nowUs, beforeUs }: Instants): { now: T; before?: T } {
  const now = of(nowUs);
  if (beforeUs < 0) return { now };
  const before = of(beforeUs);
  return same(now, before) ? { now } : { now, before };
}

/** Puts the states first that the verdict is about. */
function inOrder<T extends { readonly violating: boolean }>(states: readonly T[]): T[] {
  return [...states.filter((one) => one.violating), ...states.filter((one) => !one.violating)];
}

export function lockStates({ timeline }: RunPage, times: Instants): LockState[] {
  return inOrder(timeline.locks.map((lane) => lockState(lane, times)));
}

function lockState(lane: LockLane, times: Instants): LockState {
  const holdingAt = (atUs: number): LockLane['holdings'][number] | null => {
    const last = lastBy(lane.holdings, atUs, (one) => one.fromUs);
    return last !== undefined && last.toUs > atUs ? last : null;
  };
  const held = (atUs: number): HeldToken | null => {
    const holding = holdingAt(atUs);
    if (holding === null) return null;
    const { token, nth, holder, host } = holding;
    return { token, nth, holder, host };
  };
  const holding = holdingAt(times.nowUs);
  const lease = lastBy(lane.leases, times.nowUs, (one) => one.atUs);
  const own = holding !== null && lease?.token === holding.token ? lease : null;
  return {
    name: lane.name,
    group: lane.group,
    holding: changing(held, times),
    leaseLeftUs: own === null ? null : own.atUs + own.ttlUs - times.nowUs,
    ttlUs: own?.ttlUs ?? null,
    queue: changing((atUs) => lastBy(lane.queue, atUs, (one) => one.atUs)?.waiting ?? [], times),
    believers: lane.beliefs
      .filter((one) => one.fromUs <= times.nowUs && one.toUs > times.nowUs)
      .map(({ host, token, nth }) => ({
        host,
        token,
        nth,
        zombie: holding?.token !== token || (token === 0 && holding.nth !== nth),
      })),
    violating: lane.violating,
  };
}

export function barrierStates({ timeline }: RunPage, times: Instants): BarrierState[] {
  return inOrder(timeline.barriers.map((lane) => barrierState(lane, times)));
}

function barrierState(lane: BarrierLane, times: Instants): BarrierState {
  const current = (atUs: number): BarrierLane['generations'][number] | undefined =>
    lastBy(lane.generations, atUs, (one) => one.fromUs);
  const needed = lastBy(lane.needed, times.nowUs, (one) => one.atUs);
  const ended = lane.generations.findLast((one) => one.outcome !== null && one.toUs <= times.nowUs);
  return {
    name: lane.name,
    group: lane.group,
    parent: lane.parent,
    violating: lane.violating,
    generation: changing((atUs) => current(atUs)?.generation ?? 0, times),
    arrived: changing((atUs) => {
      const generation = current(atUs);
      return generation === undefined ? [] : arrivedBy(generation, atUs).map((one) => one.participant);
    }, times),
    participants: needed?.participants ?? [],
    needed: needed?.needed ?? 0,
    last:
      ended === undefined || ended.outcome === null
        ? null
        : { generation: ended.generation, outcome: ended.outcome },
  };
}

export function keyStates({ timeline }: RunPage, times: Instants): KeyState[] {
  /** By group and token. */
  const nths = new Map<string, number>();
  for (const { group, holdings } of timeline.locks)
    for (const { token, nth } of holdings) nths.set(`${group} ${token}`, nth);
  return inOrder(timeline.keys.map((lane) => keyState(lane, times, nths)));
}

function keyState(lane: KeyLane, times: Instants, nths: ReadonlyMap<string, number>): KeyState {
  const at = (atUs: number): KeyValue | null => {
    const value = lastBy(lane.values, atUs, (one) => one.fromUs);
    if (value === undefined) return null;
    const { text, dots, token } = value;
    return { text, dots, token, nth: token === 0 ? -1 : (nths.get(`${lane.group} ${token}`) ?? 0) };
  };
  return {
    name: lane.name,
    group: lane.group,
    value: changing(at, times),
    violating: lastBy(lane.values, times.nowUs, (one) => one.fromUs)?.violating ?? false,
  };
}
