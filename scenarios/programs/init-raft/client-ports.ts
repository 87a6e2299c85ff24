/**
 * `init raft` must find out where the user's Raft serves its clients. This file lists the candidates, called
 * *entrances*, from the ports on which the hosts were seen to listen. The likeliest comes first, and the
 * first one at which a write works is chosen.
 */
import type { PlainOptions, SeenHost } from './contract.ts';

/** One port of each replica, or the address of another host, such as a gateway. */
export type Entrance = { readonly ports: readonly number[] } | { readonly via: string };

/** @param named the port in the URL of the user's request */
export function entrancesOf(
  { replicas, services }: Pick<PlainOptions, 'replicas' | 'services'>,
  seen: readonly SeenHost[],
  named: number | null,
): readonly Entrance[] {
  const count = Object.keys(replicas).length;
  const ofGateways = Object.entries(services).flatMap(([host, service], at) =>
    'server' in service ? [] : portsOf(seen[count + at]).map((port) => ({ via: `${host}:${port}` })),
  );
  const all = [...portsOfReplicas(seen.slice(0, count)).map((ports) => ({ ports })), ...ofGateways];
  const isNamed = (one: Entrance): boolean =>
    'via' in one ? one.via.endsWith(`:${named}`) : one.ports.some((port) => port === named);
  return [...all.filter(isNamed), ...all.filter((one) => !isNamed(one))];
}

/**
 * Returns lists with one port of each replica. Port numbers may differ between replicas, so they are matched
 * by the order in which they were opened. A port that no peer uses is the likeliest to serve clients, and
 * then one that carries Raft over HTTP.
 */
function portsOfReplicas(hosts: readonly SeenHost[]): (readonly number[])[] {
  const all = hosts.map(portsOf);
  const count = all.length === 0 ? 0 : Math.min(...all.map(({ length }) => length));
  const rankAt = ({ raftPorts, peerPorts = [] }: SeenHost, port: number): number => {
    const transport = raftPorts[port];
    if (transport === undefined) return peerPorts.includes(port) ? 2 : 0;
    return transport === 'HTTP' ? 1 : 3;
  };
  const rankOf = (ports: readonly number[]): number =>
    Math.max(...hosts.map((host, at) => rankAt(host, ports[at]!)));
  return Array.from({ length: count }, (_, at) => all.map((ports) => ports[at]!)).sort(
    (a, b) => rankOf(a) - rankOf(b),
  );
}

function portsOf(host: SeenHost | undefined): readonly number[] {
  const processes = host?.processes ?? [];
  const tcp = processes.flatMap(({ tcpPorts }) => tcpPorts);
  return tcp.length > 0 ? tcp : processes.flatMap(({ udpPorts }) => udpPorts.slice(0, 1));
}
