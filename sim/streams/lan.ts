/**
 * The network as programs see it, beyond the links: the addresses of hosts, the name server, and what faults
 * do to the connections of a host. It belongs to the world, so it outlives processes and power cuts.
 */
import type { Ports, Random } from '../../core/ports.ts';
import type { WorldPlan } from '../plan.ts';
import { BRAND, hasBrand } from './brands.ts';

/** How long an answer of the name server stays valid: as from Docker's, and as from that of Kubernetes. */
const TTL_S = 600;
const TTL_WITH_MOVES_S = 5;
const MOVES_MAX = 255;

/** The id of the fault that gives hosts new addresses. */
export const NEW_ADDRESS = 'new-address';

/** What goes wrong with the connections of one host for a while. */
export type NetworkFault =
  /** Writes from and to it arrive in multiples of so many bytes. */
  | { readonly kind: 'splits-writes'; readonly bytes: number }
  /** Other hosts cannot connect to it. */
  | { readonly kind: 'refuses-connections' }
  /** The host closes so many connections of other hosts as soon as it has accepted them. */
  | { readonly kind: 'closes-connections'; readonly count: number }
  /** The host's lookups of names fail, or get no answer for so long. */
  | { readonly kind: 'lookups-fail' }
  | { readonly kind: 'lookups-wait'; readonly durationUs: number }
  /** The name server has no address for it. */
  | { readonly kind: 'name-is-gone' }
  /** The name server keeps the address that it has now, even if the name should be gone. */
  | { readonly kind: 'name-is-stale' };

/** The episode that has caused a fault. */
export interface Cause {
  readonly random: Random;
  /** Notes that the fault has had an effect. @param connection the one that it closed */
  markHit(connection?: string): void;
}

interface Active<T extends NetworkFault = NetworkFault> {
  readonly host: number;
  readonly fault: T;
  readonly cause: Cause;
  readonly sinceUs: number;
  /** The address of its host at its start, as DNS knew it. */
  readonly address: string;
  closed: number;
}

/** @param moves how often the host has got a new address */
export function addressOf(host: number, moves = 0): string {
  return `10.${moves === 0 ? 0 : ((moves - 1) % MOVES_MAX) + 1}.${host >> 8}.${(host & 255) + 1}`;
}

export class Lan {
  readonly [BRAND] = 'Lan';
  readonly ttlS: number;
  readonly #hasFaultAtStart: boolean;
  readonly #nowUs: () => number;
  readonly #moves = new Map<number, number>();
  /** By host: the addresses that the scenario has given it. */
  #fixed: ReadonlyMap<number, readonly string[]> = new Map();
  #active: readonly Active[] = [];

  constructor({ episodes }: Pick<WorldPlan, 'episodes'>, nowUs: () => number) {
    // A program may keep an answer for as long as it is valid.
    this.ttlS = episodes.some(({ fault }) => fault === NEW_ADDRESS) ? TTL_WITH_MOVES_S : TTL_S;
    this.#hasFaultAtStart = episodes.some(({ when }) => 'atUs' in when && when.atUs === 0);
    this.#nowUs = nowUs;
  }

  /* Called by faults. */

  begin(host: number, fault: NetworkFault, cause: Cause): void {
    const address = this.#on(host, 'name-is-stale')?.address ?? this.addressOf(host);
    this.#active = [...this.#active, { host, fault, cause, sinceUs: this.#nowUs(), address, closed: 0 }];
  }

  end(host: number, cause: Cause): void {
    this.#active = this.#active.filter((one) => one.host !== host || one.cause !== cause);
  }

  heal(host: number): void {
    this.#active = this.#active.filter((one) => one.host !== host);
  }

  move(host: number): void {
    this.#moves.set(host, (this.#moves.get(host) ?? 0) + 1);
  }

  /* Called by machines. */

  /** Every machine gives the same addresses, before its program starts. */
  fix(addresses: ReadonlyMap<number, readonly string[]>): void {
    if (this !== undisturbed) this.#fixed = addresses;
  }

  /** The IPv4 address from which a host sends, and which its name stands for. */
  addressOf(host: number): string {
    const fixed = this.#fixed.get(host)?.find((address) => !address.includes(':'));
    return fixed ?? this.#assigned(host, this.#moves.get(host) ?? 0);
  }

  /** All that a host has now. */
  currentAddressesOf(host: number): string[] {
    return [...new Set([this.addressOf(host), ...(this.#fixed.get(host) ?? [])])];
  }

  /** Whether the network has ever assigned this address to the host. */
  wasAssigned(host: number, address: string): boolean {
    if (this.#fixed.get(host)?.includes(this.addressOf(host)) === true) return false;
    const count = (this.#moves.get(host) ?? 0) + 1;
    return Array.from({ length: count }, (_, moves) => this.#assigned(host, moves)).includes(address);
  }

  /** The host that has this address, or may have had it; null: none. */
  hostAt(address: string): number | null {
    const [, high, low] = /^10\.\d+\.(\d+)\.(\d+)$/.exec(address) ?? [];
    return this.#ownerOf(address) ?? (low === undefined ? null : Number(high) * 256 + Number(low) - 1);
  }

  /** The address that the name server gives for a host; null: none. */
  lookUp(host: number): string | null {
    const right = this.#on(host, 'name-is-gone') === undefined ? this.addressOf(host) : null;
    const stale = this.#on(host, 'name-is-stale');
    if (stale === undefined || stale.address === right) return right;
    stale.cause.markHit();
    return stale.address;
  }

  /** How long a lookup of this host has to wait, before it asks again. */
  lookupWaitUs(host: number): number {
    const nowUs = this.#nowUs();
    // Programs start before the faults of the first instant, which their first lookups must not escape.
    if (nowUs === 0 && this.#hasFaultAtStart) return 1;
    const active = this.#on(host, 'lookups-wait');
    if (active === undefined) return 0;
    active.cause.markHit();
    return Math.max(1, active.sinceUs + active.fault.durationUs - nowUs);
  }

  failsLookup(host: number): boolean {
    return this.#meets(host, 'lookups-fail');
  }

  refuses(host: number): boolean {
    return this.#meets(host, 'refuses-connections');
  }

  /** Whether a host closes this connection, which it has just accepted. */
  closes(host: number, connection: string): boolean {
    const active = this.#on(host, 'closes-connections');
    if (active === undefined || active.closed === active.fault.count) return false;
    active.closed += 1;
    active.cause.markHit(connection);
    return true;
  }

  /** How many bytes of a write travel together. */
  firstPartOf(length: number, from: number, to: number): number {
    if (this.#active.length === 0 || from === to) return length;
    const active = this.#on(from, 'splits-writes') ?? this.#on(to, 'splits-writes');
    if (active === undefined || length <= active.fault.bytes) return length;
    const { fault, cause } = active;
    cause.markHit();
    return fault.bytes * cause.random.between(1, Math.ceil(length / fault.bytes) - 1);
  }

  #ownerOf(address: string): number | undefined {
    for (const [host, addresses] of this.#fixed) if (addresses.includes(address)) return host;
    return undefined;
  }

  /** It passes over an address that the scenario has given to another host. */
  #assigned(host: number, moves: number): string {
    let step = moves;
    while (this.#ownerOf(addressOf(host, step)) !== undefined && step < moves + MOVES_MAX) step += 1;
    return addressOf(host, step);
  }

  #meets(host: number, kind: NetworkFault['kind']): boolean {
    const active = this.#on(host, kind);
    active?.cause.markHit();
    return active !== undefined;
  }

  /** If a host has several troubles of a kind, the oldest counts. */
  #on<K extends NetworkFault['kind']>(host: number, kind: K): Active<NetworkFault & { kind: K }> | undefined {
    const found = this.#active.find((one) => one.host === host && one.fault.kind === kind);
    return found as Active<NetworkFault & { kind: K }> | undefined;
  }
}

/** For ports that no world has made. Nothing changes it. */
const undisturbed = new Lan({ episodes: [] }, () => 0);

export function lanOf({ lan }: Ports): Lan {
  return hasBrand(lan, 'Lan') ? (lan as Lan) : undisturbed;
}
