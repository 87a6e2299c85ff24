/** Connects to every member of a group, starting from any of their addresses. */
import type { ReportedMembers } from '../../client-messages.ts';
import { defined } from '../../assert.ts';
import { parsePeers, showAddress } from '../network/address.ts';
import type { Address } from '../network/address.ts';
import { addressesOf, parseMemberList } from '../member-list.ts';
import { Network, usualCluster } from '../network/network.ts';
import type { NetworkOptions } from '../network/network.ts';
import { Probe } from './probe.ts';

/** How an operator reaches a group. */
export interface SurveyOptions extends NetworkOptions {
  /** Addresses of replicas. One that answers is enough: it names the others. */
  readonly peers: readonly string[];
  /** Name of the cluster (default `stormglass`). */
  readonly cluster?: string;
  /** How long a replica may take to accept a connection, and to give each response (default 2,000 ms). */
  readonly timeoutMs?: number;
}

export interface Member {
  /** `null`: no replica could name the members, and none answers at this address. */
  readonly id: number | null;
  readonly address: string;
  readonly votes: boolean;
  /** `null` if it cannot be reached. */
  readonly probe: Probe | null;
  readonly problem: string | null;
}

export class Survey {
  readonly timeoutMs: number;
  readonly #given: readonly Address[];
  readonly #cluster: string;
  readonly #network: Network;
  readonly #probes = new Map<string, Probe>();
  /** The newest members that a replica has named. */
  #reported: ReportedMembers | null = null;

  /** @throws HostError if an address or a certificate cannot be used */
  constructor(options: SurveyOptions) {
    this.timeoutMs = options.timeoutMs ?? 2_000;
    this.#given = parsePeers(options.peers);
    this.#cluster = options.cluster ?? usualCluster;
    this.#network = new Network(options);
    this.#network.requireAllowed(this.#given);
  }

  /** The members, by id. If no replica names them, they are those at the given addresses. */
  async members(): Promise<readonly Member[]> {
    await this.#visit(this.#given);
    const probes = [...this.#probes.values()];
    const reported = this.#reported;
    if (reported === null)
      return probes.map((probe) => memberAt(probe.id < 0 ? null : probe.id, true, probe));
    return [...addressesIn(reported)]
      .sort(([a], [b]) => a - b)
      .map(([id, address]) => {
        const there = defined(this.#probes.get(showAddress(address)), 'each member was visited');
        // The caller may know a way to it that the members do not, such as a tunnel.
        const probe = [there, ...probes].find((one) => one.id === id && one.problem === null) ?? there;
        return { ...memberAt(id, reported.voters.includes(id), probe), address: showAddress(address) };
      });
  }

  get knowsMembers(): boolean {
    return this.#reported !== null;
  }

  close(): void {
    for (const probe of this.#probes.values()) probe.close();
    this.#network.close();
  }

  async #visit(addresses: Iterable<Address>): Promise<void> {
    const fresh = [...addresses].filter((address) => !this.#probes.has(showAddress(address)));
    await Promise.all(fresh.map((address) => this.#visitOne(address)));
  }

  async #visitOne(address: Address): Promise<void> {
    const probe = new Probe(address, this.#cluster, this.#network, this.timeoutMs);
    this.#probes.set(showAddress(address), probe);
    const reported = (await probe.connected()) ? await probe.members() : null;
    if (reported === null || reported.since <= (this.#reported?.since ?? -1)) return;
    this.#reported = reported;
    await this.#visit(addressesIn(reported).values());
  }
}

function addressesIn(reported: ReportedMembers): ReadonlyMap<number, Address> {
  return addressesOf(reported, parseMemberList(reported.hosts ?? ''));
}

function memberAt(id: number | null, votes: boolean, probe: Probe): Member {
  const problem = probe.problem ?? (probe.id === id ? null : `replica ${probe.id} answers at its address`);
  return { id, address: showAddress(probe.address), votes, probe: problem === null ? probe : null, problem };
}
