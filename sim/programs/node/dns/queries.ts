/**
 * Name lookups, as Node's library asks the operating system and name servers for them. They know the names
 * that the scenario gives its hosts.
 */
import { isIP, isIPv4 } from 'node:net';
import { lanOf } from '../../../streams/lan.ts';
import { completed } from '../../engine/binding-refusals.ts';
import type { Binding } from '../../engine/binding.ts';
import { framesIn, withStackOf } from '../../errors/stack.ts';
import { isLocal } from '../../network/addresses.ts';
import type { Guest } from '../../program/guest.ts';
import type { Surroundings } from '../handles/handle.ts';
import type { DnsResult, Patience, Server, Wanted } from './name-server.ts';
import { askServers } from './name-server.ts';

/** The server that Docker gives its containers. */
const OWN_SERVER: Server = { address: '127.0.0.11', port: 53 };
/** The defaults of Node's resolver. */
const TIMEOUT_MS = 2_000;
const TRIES = 3;
/** Node's `net` needs half of them, and the program that connects should be in the stack. */
const FRAMES = 20;

type Complete = (error: unknown, ...more: unknown[]) => void;

/** A lookup or a query of Node's library. */
interface Query {
  oncomplete(error: number | string | null, ...answer: unknown[]): void;
  callback?: Complete;
  reject?: Complete;
}

/** Each datagram to a name needs one. All programs share the class, which keeps the engine's caches warm. */
export class GetAddrInfoReqWrap {}

/** Once for each thread, before its first program. */
export function completeLookups(): void {
  completed('cares_wrap', { GetAddrInfoReqWrap });
}

export function makeNameQueries({ guest, code }: Surroundings): Binding {
  class GetNameInfoReqWrap {}
  class QueryReqWrap {}

  const getaddrinfo = (request: Query, name: string, family: number): number => {
    const answer = (hasFailed: boolean): void => {
      const addresses = family === 6 || hasFailed ? [] : addressesOf(guest, name);
      if (addresses.length > 0) return completes(guest, request, null, addresses);
      nameCaller(request);
      completes(guest, request, code(hasFailed ? 'EAI_AGAIN' : 'EAI_NONAME'));
    };
    // These two names are in /etc/hosts.
    if (isLocal(name) || name === guest.program.name) answer(false);
    else whenAnswered(guest, answer);
    return 0;
  };
  const getnameinfo = (request: Query, address: string, port: number): number => {
    const [name] = namesOf(guest, address);
    const service = port === 80 ? 'http' : port === 443 ? 'https' : String(port);
    completes(guest, request, null, name ?? address, service);
    return 0;
  };

  /** Asks name servers. */
  class ChannelWrap {
    readonly #patience: Patience;
    /** Null: the server that knows the hosts of the scenario. */
    #servers: readonly Server[] | null = null;
    /** Ends the queries that have no answer yet. */
    readonly #open = new Map<Query, () => void>();

    constructor(timeoutMs: number, tries: number) {
      this.#patience = {
        timeoutMs: timeoutMs > 0 ? timeoutMs : TIMEOUT_MS,
        tries: tries > 0 ? tries : TRIES,
      };
    }

    /** @param known answers for the hosts of the scenario; undefined: there is no such record */
    query(request: Query, type: Wanted, name: string, known: () => readonly unknown[] | undefined): number {
      const notify = guest.bound((found: DnsResult) => {
        if (!this.#open.delete(request)) return;
        if ('error' in found) request.oncomplete(found.error);
        else request.oncomplete(null, ...found.answer);
      });
      nameCaller(request);
      if (this.#servers !== null) {
        const later = (found: DnsResult): void => guest.io(request, () => notify(found));
        this.#open.set(request, askServers(guest, this.#servers, this.#patience, type, name, later));
        return 0;
      }
      this.#open.set(request, () => {});
      whenAnswered(guest, (hasFailed) => {
        const answer = hasFailed ? undefined : known();
        const error = hasFailed ? 'ESERVFAIL' : isListed(guest, name) ? 'ENODATA' : 'ENOTFOUND';
        guest.io(request, () => notify(answer === undefined ? { error } : { answer }));
      });
      return 0;
    }
    getHostByAddr(request: Query, address: string): number {
      if (isIP(address) === 0) return code('EINVAL');
      return this.query(request, 'PTR', nameOfAddress(address), () => {
        const names = namesOf(guest, address);
        return names.length === 0 ? undefined : [names];
      });
    }
    getServers(): readonly (readonly [address: string, port: number])[] {
      return (this.#servers ?? [OWN_SERVER]).map(({ address, port }) => [address, port]);
    }
    setServers(servers: readonly (readonly [family: number, address: string, port: number])[]): number {
      const all = servers.map(([, address, port]) => ({ address, port }));
      this.#servers = all.every(({ address }) => address === OWN_SERVER.address) ? null : all;
      return 0;
    }
    setLocalAddress(): void {}
    cancel(): void {
      for (const [request, end] of this.#open) {
        end();
        completes(guest, request, 'ECANCELLED');
      }
      this.#open.clear();
    }
  }
  for (const kind of [
    'A',
    'Any',
    'Aaaa',
    'Caa',
    'Cname',
    'Mx',
    'Naptr',
    'Ns',
    'Ptr',
    'Soa',
    'Srv',
    'Tlsa',
    'Txt',
  ])
    Object.defineProperty(ChannelWrap.prototype, `query${kind}`, {
      value(this: ChannelWrap, request: Query, name: string): number {
        return this.query(request, kind.toUpperCase() as Wanted, name, () => {
          const addresses = kind === 'A' ? addressesOf(guest, name) : [];
          return addresses.length === 0
            ? undefined
            : [addresses, addresses.map(() => lanOf(guest.ports).ttlS)];
        });
      },
    });
  const wraps = { GetAddrInfoReqWrap, GetNameInfoReqWrap, QueryReqWrap, ChannelWrap };
  return { ...wraps, getaddrinfo, getnameinfo };
}

/** Calls back when the name server of the scenario answers: at once, unless a fault delays it. */
function whenAnswered(guest: Guest, answer: (hasFailed: boolean) => void): void {
  const lan = lanOf(guest.ports);
  const { node } = guest.ports;
  const waitUs = lan.lookupWaitUs(node);
  if (waitUs === 0) return answer(lan.failsLookup(node));
  guest.work(
    waitUs,
    guest.bound(() => whenAnswered(guest, answer)),
  );
}

/** Gives Node's library the result, in the context of the query. */
function completes(guest: Guest, request: Query, ...result: Parameters<Query['oncomplete']>): void {
  guest.io(
    request,
    guest.bound(() => request.oncomplete(...result)),
  );
}

/** Node makes the error when the answer comes, so its stack would not show who asked. */
function nameCaller(request: Query): void {
  const places = withStackOf(FRAMES, () => framesIn(new Error().stack));
  for (const name of ['callback', 'reject'] as const) {
    const notify = request[name];
    if (notify === undefined) continue;
    request[name] = function (this: unknown, error, ...more) {
      if (error instanceof Error)
        error.stack = [String(error), ...places.map((place) => `    ${place}`)].join('\n');
      Reflect.apply(notify, this, [error, ...more]);
    };
  }
}

/** The name under which the names of an address are kept: `1.0.0.10.in-addr.arpa`. */
function nameOfAddress(address: string): string {
  if (isIPv4(address)) return `${address.split('.').reverse().join('.')}.in-addr.arpa`;
  const { hostname } = new URL(`http://[${address}]`);
  const [before, after = ''] = hostname.slice(1, -1).split('::');
  const groups = [before!, after].map((text) => text.split(':').filter((group) => group !== ''));
  const zeros = Array<string>(8 - groups.flat().length).fill('0');
  const digits = [...groups[0]!, ...zeros, ...groups[1]!].map((group) => group.padStart(4, '0')).join('');
  return `${[...digits].reverse().join('.')}.ip6.arpa`;
}

/** If a name has several hosts, the first one rotates, as with real name servers. */
function addressesOf(guest: Guest, name: string): string[] {
  if (isLocal(name)) return ['127.0.0.1'];
  const hosts = guest.hostsOf(name);
  // Not a part of the timing: under other delays, a fault must still hit the replica that has the request.
  const random = guest.ports.randomFor?.('replica') ?? guest.ports.random;
  const first = hosts.length > 1 ? random.below(hosts.length) : 0;
  const lan = lanOf(guest.ports);
  return hosts
    .map((_, i) => hosts[(first + i) % hosts.length]!)
    .map((host) => (name === guest.program.name ? lan.addressOf(host) : lan.lookUp(host)))
    .filter((address) => address !== null);
}

function isListed(guest: Guest, name: string): boolean {
  return guest.hostsOf(name).some((host) => lanOf(guest.ports).lookUp(host) !== null);
}

function namesOf(guest: Guest, address: string): string[] {
  const [host] = guest.hostsOf(address);
  return [...guest.program.names]
    .filter(([, hosts]) => hosts.length === 1 && hosts[0] === host)
    .map(([name]) => name);
}
