/** How a process reaches others: with mutual TLS, or in plain text. */
import { existsSync } from 'node:fs';
import { isLoopback, showAddress } from './address.ts';
import type { Address } from './address.ts';
import { HostError } from '../host-error.ts';
import { logTo } from '../log-to.ts';
import type { LogOptions } from '../log-to.ts';
import type { ReplicaStatus } from '../running-replica.ts';
import { mark, markOf } from './same-user.ts';
import { readSecret } from './secret.ts';
import type { TlsFiles } from '../tls/credentials.ts';
import { replicaIdentity } from '../tls/identity.ts';
import { MutualTls } from '../tls/mutual-tls.ts';

export type { TlsFiles };

/** Addresses beyond loopback need one of these. */
export interface NetworkOptions {
  /** Encrypts all connections, and authenticates both sides. */
  readonly tls?: TlsFiles;
  /**
   * Allows plain text beyond loopback, and other users. Then everybody who can connect can read, write and
   * change members.
   */
  readonly insecure?: boolean;
}

interface ProcessOptions extends NetworkOptions, LogOptions {
  readonly cluster?: string;
}

export const usualCluster = 'stormglass';

export class Network {
  /** `null`: all connections are in plain text. */
  readonly tls: MutualTls | null;
  readonly #insecure: boolean;
  #isOwnerOnly = false;

  /**
   * @param replica the id of the replica that this process runs; none for a client
   * @throws HostError `BAD_TLS`
   */
  constructor(options: ProcessOptions, replica?: number) {
    const { tls, insecure, cluster = usualCluster } = options;
    const own = replica === undefined ? { cluster } : replicaIdentity(cluster, replica);
    this.tls = tls === undefined ? null : new MutualTls(tls, own, logTo(options));
    this.#insecure = insecure === true;
  }

  /** Whom the replica of this process lets in. */
  get admits(): NonNullable<ReplicaStatus['admits']> {
    if (this.tls !== null) return 'certified';
    if (this.#insecure) return 'anybody';
    return this.#isOwnerOnly ? 'owner' : 'localUsers';
  }

  /**
   * From now on, the replica demands the user's secret, unless it has TLS or is `insecure`.
   * @throws HostError `BAD_SECRET`
   */
  admitOwnerOnly(members: Iterable<Address>): void {
    if (this.admits !== 'localUsers') return;
    readSecret();
    for (const address of members) mark(address);
    this.#isOwnerOnly = true;
  }

  /** Whether the replica at this address must show that it knows the user's secret. */
  expectsProofAt(address: Address): boolean {
    return this.admits === 'owner' || (this.admits === 'localUsers' && existsSync(markOf(address)));
  }

  /** Why this process must not use an address, or `null`. */
  objectionTo(address: Address): HostError | null {
    if (this.tls !== null || this.#insecure || isLoopback(address)) return null;
    return new HostError(
      'BAD_ADDRESS',
      `"${showAddress(address)}" is not on loopback, so it needs TLS.`,
      'Give --ca, --cert and --key; npx stormglass certs makes them. Or give --insecure, if everybody who can connect may read and change everything. (In a program: tls or insecure.)',
    );
  }

  /** @throws HostError `BAD_ADDRESS` */
  requireAllowed(addresses: Iterable<Address>): void {
    for (const address of addresses) {
      const objection = this.objectionTo(address);
      if (objection !== null) throw objection;
    }
  }

  close(): void {
    this.tls?.close();
  }
}
