/** Reaches the data of the built-in servers of a world, such as its databases, between two events. */
import type { Process } from '../core/ports.ts';
import { hostName } from './plan.ts';
import { withRefusals, type Store } from './store.ts';
import type { World } from './world.ts';

/** The store of the server on a host; null if it has none, has not opened it yet, or is down. */
export function storeOf({ hosts, plan }: World, host: number): Store | null {
  return storeOfProcess(() => hosts[host]?.process ?? null, hostName(host, plan));
}

/**
 * As `storeOf`, for code that has no world.
 * @param process gives the process that runs on the host now. It changes when the server restarts
 * @param name of the host, for errors
 */
export function storeOfProcess(process: () => Process | null, name: string): Store | null {
  const offered = (): Store | undefined => (process() as { store?: Store } | null)?.store;
  const store = offered();
  return store === undefined ? null : withRefusals(store, name, () => offered() === store);
}

/** See `Process.listData`; null also if the host is down. */
export function listData(
  { hosts }: World,
  host: number,
  isWanted?: (name: string) => boolean,
): readonly string[] | null {
  return hosts[host]?.process?.listData?.(isWanted) ?? null;
}
