/** Says what addresses stand for. The world knows which one a host has now (`Lan`). */
import type { Ports } from '../../../core/ports.ts';
import { lanOf } from '../../streams/lan.ts';

/** The host that has this address, or may have had it; null: none. */
export function hostOfAddress(address: string): number | null {
  const [, high, low] = /^(?:::ffff:)?10\.\d+\.(\d+)\.(\d+)$/.exec(address) ?? [];
  return low === undefined ? null : Number(high) * 256 + Number(low) - 1;
}

/** Whether a host has the address now, has left it, or never had it. Local addresses are `current`. */
export function stateOfAddress(ports: Ports, address: string): 'current' | 'left' | 'unknown' {
  const host = hostOfAddress(address);
  if (host === null) return isLocal(address) ? 'current' : 'unknown';
  const lan = lanOf(ports);
  const plain = address.replace('::ffff:', '');
  if (plain === lan.addressOf(host)) return 'current';
  return lan.addressesOf(host).includes(plain) ? 'left' : 'unknown';
}

/** Whether a program of this machine can bind to the address. */
export function isOwn(ports: Ports, address: string): boolean {
  return isLocal(address) || address.replace('::ffff:', '') === lanOf(ports).addressOf(ports.node);
}

const local = /^(localhost|(::ffff:)?127(\.\d+){3}|0\.0\.0\.0|::1?)$/;

/** Whether a name refers to the local machine. */
export function isLocal(name: string): boolean {
  return local.test(name);
}

/** Whether only its own machine reaches a socket that is bound to this address. */
export function isLoopback(ports: Ports, address: string): boolean {
  return isLocal(address) && address !== '0.0.0.0' && address !== '::' && !lanOf(ports).isFirstVersion;
}
