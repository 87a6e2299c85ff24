/** Says what addresses stand for. The world knows which one a host has now (`Lan`). */
import type { Ports } from '../../../core/ports.ts';
import { lanOf } from '../../streams/lan.ts';

/** Tells the network which addresses the scenario has given to hosts. Both tables are by name. */
export function fixAddresses(
  ports: Ports,
  fixed: { readonly [host: string]: readonly string[] },
  names: ReadonlyMap<string, readonly number[]>,
): void {
  const byHost = Object.entries(fixed).flatMap(([name, addresses]) =>
    (names.get(name) ?? []).map((host) => [host, addresses.map(plainAddress)] as const),
  );
  lanOf(ports).fix(new Map(byHost));
}

/** One spelling for each address: `::ffff:10.0.0.1` is `10.0.0.1`, and `FD00:0::1` is `fd00::1`. */
export function plainAddress(address: string): string {
  const plain = address.replace(/^::ffff:(?=\d+\.)/, '');
  const url = `http://[${plain}]`;
  return plain.includes(':') && URL.canParse(url) ? new URL(url).hostname.slice(1, -1) : plain;
}

/** The host that has this address, or may have had it; null: none. */
export function hostOfAddress(ports: Ports, address: string): number | null {
  return lanOf(ports).hostAt(plainAddress(address));
}

/** Whether a host has the address now, has left it, or never had it. Local addresses are `current`. */
export function stateOfAddress(ports: Ports, address: string): 'current' | 'left' | 'unknown' {
  const host = hostOfAddress(ports, address);
  if (host === null) return isLocal(address) ? 'current' : 'unknown';
  const lan = lanOf(ports);
  const plain = plainAddress(address);
  if (lan.currentAddressesOf(host).includes(plain)) return 'current';
  return lan.wasAssigned(host, plain) ? 'left' : 'unknown';
}

/** Whether a program of this machine can bind to the address. */
export function isOwn(ports: Ports, address: string): boolean {
  return isLocal(address) || lanOf(ports).currentAddressesOf(ports.node).includes(plainAddress(address));
}

const local = /^(localhost|(::ffff:)?127(\.\d+){3}|0\.0\.0\.0|::1?)$/;

/** Whether a name refers to the local machine. */
export function isLocal(name: string): boolean {
  return local.test(name);
}

/** Whether only its own machine reaches a socket that is bound to this address. */
export function isLoopback(address: string): boolean {
  return isLocal(address) && address !== '0.0.0.0' && address !== '::';
}
