/** The hosts of a run, and their names. */

/** Hosts from number `servers` on are clients. */
export interface RunHosts {
  readonly servers: number;
  /** The name of each host. Default: servers n0, n1 …, clients c0, c1 … */
  readonly hostNames?: readonly string[] | undefined;
}

export function hostName(host: number, { servers, hostNames }: RunHosts): string {
  return hostNames?.[host] ?? (host < servers ? `n${host}` : `c${host - servers}`);
}

/** Copies only these fields. */
export function hostsOf({ servers, hostNames }: RunHosts): RunHosts {
  return { servers, ...(hostNames !== undefined && { hostNames }) };
}
