/** The simulator's side of a balancer: what a platform tells its load balancer. */
import type { Guest } from '../../index.ts';
import { untraced } from '../../index.ts';
import type { Stage } from '../../../supervisor.ts';
import { supervisorOf } from '../../../supervisor.ts';

export interface BalancerHost {
  /** The host names of a service's replicas. */
  readonly replicasOf: (service: string) => readonly string[];
  /** @param lateMs how long the replica still gets requests after SIGTERM */
  readonly stageOf: (replica: string, lateMs: number) => Stage;
  /** Tells the checks that a replica has refused a request within that time. */
  readonly noteClosedEarly: (replica: string, request: string, lateMs: number) => void;
  /** Timelines and checks know nothing of the connections that `work` opens. */
  readonly untraced: <T>(work: () => T) => T;
}

export function makeBalancerHost(guest: Guest): BalancerHost {
  const { names } = guest.program;
  const nameOf = (host: number): string =>
    [...names].find(([, hosts]) => hosts.length === 1 && hosts[0] === host)![0];
  const hostOf = (replica: string): number => names.get(replica)![0]!;
  const fleet = supervisorOf(guest.ports)!.fleet;
  return {
    replicasOf: (service) => (names.get(service) ?? []).map(nameOf),
    stageOf: (replica, lateMs) => fleet.of(hostOf(replica)).stage(lateMs * 1_000),
    noteClosedEarly: (replica, request, lateMs) =>
      guest.ports.emit({ kind: 'closedEarly', replica: hostOf(replica), request, lateUs: lateMs * 1_000 }),
    untraced: (work) => untraced(guest, work),
  };
}
