/** Addresses of replicas. Each has one normal form, so that texts can be compared. */
import { isIPv4, isIPv6, SocketAddress } from 'node:net';
import { limits } from '../../errors.ts';
import { HostError } from '../host-error.ts';

const PORT_MAX = 65_535;
/** DNS allows 253 characters, and a final dot. */
const NAME_LENGTH_MAX = 254;

/** A TCP address. */
export interface Address {
  /** An IPv4 address, an IPv6 address in its short form, or a host name in lower case. */
  readonly host: string;
  /** 1 … 65,535. */
  readonly port: number;
}

/**
 * The address under which others reach a replica: `db1.example.org:7000`, `10.0.0.1:7000`, `[fd00::1]:7000`.
 * @throws HostError `BAD_ADDRESS`
 */
export function parseAddress(text: string): Address {
  const address = parseAny(text);
  if (address.host !== '0.0.0.0' && address.host !== '::') return address;
  throw new HostError(
    'BAD_ADDRESS',
    `"${text}" names no machine, so others cannot connect to it.`,
    `Give the machine's name or address. To listen on all its addresses, add --bind ${showAddress(address)} (in a program: bind).`,
  );
}

/**
 * The address to listen on. It may be a wildcard, and it may leave out the port.
 * @throws HostError `BAD_ADDRESS`
 */
export function parseBind(text: string, usualPort: number): Address {
  const host = normalHost(text.trim().replace(/^\[(.*)\]$/, '$1'));
  return host === null ? parseAny(text) : { host, port: usualPort };
}

/**
 * Splits `host:port` or `[host]:port`. The host is not checked, and the port may be 0.
 * @returns null if the text has another form, or if the port is too high
 */
export function splitAddress(text: string): { readonly host: string; readonly port: number } | null {
  const [, inBrackets, host = inBrackets, port] = /^(?:\[([^\]]+)\]|([^:[\]]+)):(\d{1,5})$/.exec(text) ?? [];
  if (host === undefined || Number(port) > PORT_MAX) return null;
  return { host, port: Number(port) };
}

function parseAny(text: string): Address {
  const { host: given, port } = splitAddress(text.trim()) ?? { host: '', port: 0 };
  const host = normalHost(given);
  if (host !== null && port >= 1) return { host, port };
  throw new HostError(
    'BAD_ADDRESS',
    `"${text}" is not an address.`,
    'Write addresses as 127.0.0.1:7000, [::1]:7000 or db1.example.org:7000.',
  );
}

function normalHost(host: string): string | null {
  if (isIPv4(host)) return host;
  // A zone (`%eth0`) means something on one machine only.
  if (isIPv6(host)) return host.includes('%') ? null : normalIPv6(host);
  const name = host.toLowerCase();
  if (name === 'localhost') return '127.0.0.1';
  return isHostName(name) ? name : null;
}

function normalIPv6(host: string): string {
  const { address } = new SocketAddress({ address: host, family: 'ipv6' });
  return address.replace(/^::ffff:(?=[\d.]+\.\d+$)/, '');
}

/** Resolvers read `127.1` and `0x7f` as addresses, so a name must not end in a number. */
function isHostName(name: string): boolean {
  const labels = name.replace(/\.$/, '').split('.');
  const areValid = labels.every((label) => /^(?!-)[\w-]{1,63}(?<!-)$/.test(label));
  return areValid && name.length <= NAME_LENGTH_MAX && !/(^|\.)(\d+|0x[\da-f]*)\.?$/.test(name);
}

/** A name may lead anywhere tomorrow, so no name counts but `localhost`. */
export function isLoopback({ host }: Address): boolean {
  return host === '::1' || (isIPv4(host) && host.startsWith('127.'));
}

export function showAddress({ host, port }: Address): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}

/**
 * The addresses of a group, in the order of ids.
 * @throws HostError `BAD_ADDRESS` | `BAD_PEERS`
 */
export function parsePeers(texts: readonly string[]): readonly Address[] {
  if (texts.length < 1 || texts.length > limits.clusterSize) {
    throw new HostError(
      'BAD_PEERS',
      `a group has 1 to ${limits.clusterSize} replicas; got ${texts.length} addresses.`,
      'Give the address of each replica once, this one included, in the order of their ids.',
    );
  }
  const addresses = texts.map(parseAddress);
  const seen = new Set<string>();
  for (const address of addresses) {
    const shown = showAddress(address);
    if (seen.has(shown)) {
      throw new HostError(
        'BAD_ADDRESS',
        `${shown} stands twice.`,
        'Give each replica an address of its own.',
      );
    }
    seen.add(shown);
  }
  return addresses;
}
