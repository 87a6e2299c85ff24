/** The simulator's side of a balancer: what a platform tells its load balancer. */
import type { Guest } from '../../guest/index.ts';
import { untraced } from '../../guest/index.ts';

export interface BalancerHost {
  /** The host names of a service's replicas. */
  readonly replicasOf: (service: string) => readonly string[];
  /** Stories and checks know nothing of the connections that `work` opens. */
  readonly untraced: <T>(work: () => T) => T;
}

export function makeBalancerHost(guest: Guest): BalancerHost {
  const { names } = guest.program;
  const nameOf = (host: number): string =>
    [...names].find(([, hosts]) => hosts.length === 1 && hosts[0] === host)![0];
  return {
    replicasOf: (service) => (names.get(service) ?? []).map(nameOf),
    untraced: (work) => untraced(guest, work),
  };
}
