/** Names of hosts, for systems that name their servers. */

/** The nth client, counted from 1. */
export function clientName(nth: number): string {
  return `client-${nth}`;
}

/** One name for each host, servers first. */
export function hostNamesOf(named: readonly string[], servers: number, clients: number): readonly string[] {
  return [
    ...Array.from({ length: servers }, (_, host) => named[host] ?? `n${host}`),
    ...Array.from({ length: clients }, (_, client) => clientName(client + 1)),
  ];
}
