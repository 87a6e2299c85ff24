/** The state of a host after an event, as plain data for debugging. */
import type { Process } from '../core/ports.ts';
import type { Host } from './host.ts';
import type { Network } from './network.ts';
import { textOf } from './steps.ts';

/** One file on the disk of a host. */
export interface FileView {
  readonly path: string;
  /** The length as readers see it, and how much of it would survive a power cut. */
  readonly bytes: number;
  readonly durable: number;
}

/** The state of a host at an event, for people. */
export interface HostView {
  readonly host: number;
  readonly up: boolean;
  readonly paused: boolean;
  readonly boot: number;
  /** The host's own clocks, in microseconds. */
  readonly monotonicUs: number;
  readonly wallUs: number;
  /** Deadlines on its monotonic clock. */
  readonly timers: readonly { readonly key: number; readonly atUs: number }[];
  readonly files: readonly FileView[];
  readonly fsyncsInFlight: number;
  /** Hosts that its messages do not reach, and hosts whose messages do not reach it. */
  readonly cutTo: readonly number[];
  readonly cutFrom: readonly number[];
  /** The state that its process reports (`Process.describe`); `null` if it is down or reports none. */
  readonly state: unknown;
}

/** @throws RangeError for an unknown host */
export function viewOfHost(id: number, hosts: readonly Host[], network: Network, nowUs: number): HostView {
  const host = hosts[id];
  if (host === undefined) throw new RangeError(`there is no host ${id}: 0 to ${hosts.length - 1}`);
  const others = hosts.map((other) => other.id).filter((other) => other !== id);
  return {
    host: id,
    up: host.up,
    paused: host.pauses > 0,
    boot: host.boot,
    monotonicUs: host.clock.monotonicAt(nowUs),
    wallUs: host.clock.wallAt(nowUs),
    timers: host.timers.armed(),
    files: host.disk.view(),
    fsyncsInFlight: host.disk.fsyncsInFlight,
    cutTo: others.filter((other) => network.isCut(id, other)),
    cutFrom: others.filter((other) => network.isCut(other, id)),
    state: viewOfState(host.process),
  };
}

/** Unlike `World.describe`, this includes `Process.listData`, which is too slow for every step. */
function viewOfState(process: Process | null): unknown {
  try {
    const holds = process?.listData?.() ?? null;
    const state = process?.describe?.() ?? null;
    return holds === null ? state : { holds, ...state };
  } catch (error) {
    return `describe() threw ${textOf(error)}`;
  }
}
