/** Limits a fault to the hosts of named services. */
import { nearest } from '../../core/text/nearest.ts';
import type { DrawContext } from '../faults.ts';
import { BadFaultError } from './storm.ts';

/** The name of a service or of one of its replicas, or several of them. */
export type Only = string | readonly string[];

/**
 * The servers that a fault may hit, in ascending order. Without names, all.
 * @throws BadFaultError if a name is unknown
 */
export function serversNamed({ servers, services = [] }: DrawContext, only: Only | undefined): number[] {
  const all = [...Array(servers).keys()];
  if (only === undefined) return all;
  const known = new Map<string, readonly number[]>();
  for (const { name, hosts } of services) {
    known.set(name, hosts);
    if (hosts.length > 1) hosts.forEach((host, i) => known.set(`${name}-${i + 1}`, [host]));
  }
  const wanted = [only].flat().flatMap((name) => known.get(name) ?? refuse(name, [...known.keys()]));
  return all.filter((host) => wanted.includes(host));
}

function refuse(name: string, known: readonly string[]): never {
  if (known.length === 0) {
    throw new BadFaultError(
      `only names the service ${JSON.stringify(name)}, but the system has no services.`,
      'leave out only, or write process: services({ … })',
    );
  }
  throw new BadFaultError(
    `only names the service ${JSON.stringify(name)}; there are: ${known.join(', ')}.`,
    `only: '${nearest(String(name), known, 1)[0] ?? known[0]}'`,
  );
}
