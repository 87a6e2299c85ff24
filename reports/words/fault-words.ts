/** Faults as text. */
import { hostName, type RunHosts } from '../../properties/run/hosts.ts';

/** `isolated (n1)`. The id of a fault may be a noun or an adjective, so no word joins it to its hosts. */
export function faultOnHosts(fault: string, hosts: readonly number[], run: RunHosts): string {
  return hosts.length === 0 ? fault : `${fault} (${hosts.map((host) => hostName(host, run)).join(', ')})`;
}
