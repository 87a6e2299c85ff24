/**
 * Both ends of a connection show that they know the user's secret (secret.ts), without sending it:
 *
 * 1. The replica answers the greeting with a challenge, which has a random nonce.
 * 2. The caller sends a nonce of its own, and its proof.
 * 3. The replica sends its proof, and then its answer to the greeting.
 *
 * A proof covers both nonces and both ends of the connection. Otherwise a process on the port of a stopped
 * replica could pass it on to a running one. For the same reason, no proof gets through a proxy.
 */
import { randomUUID } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import type { Socket } from 'node:net';
import { join } from 'node:path';
import { fileMode } from '../folder/owner-only.ts';
import type { HostError } from '../host-error.ts';
import type { Handshake, Proof, Refusal } from './handshake.ts';
import { showAddress } from './address.ts';
import type { Address } from './address.ts';
import { proofOf, proves, secretFile, secretFolder } from './secret.ts';

/** One side of that exchange. */
export class Proofs {
  readonly #nonce = randomUUID();
  readonly #ends: { readonly own: string; readonly other: string };
  #otherNonce = '';

  constructor({ localAddress, localPort, remoteAddress, remotePort }: Socket) {
    this.#ends = { own: `${localAddress} ${localPort}`, other: `${remoteAddress} ${remotePort}` };
  }

  /** It has the form of a refusal, so that an older release, which cannot answer it, shows the reason. */
  get challenge(): Handshake {
    const text =
      'the group admits only the user who runs it, which 0.11.0 and older cannot prove. Upgrade this process';
    return { kind: 'refused', code: 'OTHER_USER', text, nonce: this.#nonce };
  }

  /** The caller's answer to the challenge, or why it has none. */
  answer(nonce: string): Proof | Refusal {
    this.#otherNonce = nonce;
    return this.#own();
  }

  /** The replica's answer to the caller's proof. */
  check(said: Handshake | null): Proof | Refusal {
    this.#otherNonce = said?.kind === 'proof' ? said.nonce : '';
    const text = `the group admits only the user who runs it, whose secret is in ${secretFile()}`;
    const own = this.#own();
    return 'proof' in own && !this.believes(said) ? { code: 'OTHER_USER', text } : own;
  }

  /** Whether the other side has sent its proof. */
  believes(said: Handshake | null): boolean {
    const { own, other } = this.#ends;
    return said?.kind === 'proof' && proves(said.proof, [other, this.#otherNonce, own, this.#nonce]);
  }

  #own(): Proof | Refusal {
    const { own, other } = this.#ends;
    try {
      return {
        kind: 'proof',
        nonce: this.#nonce,
        proof: proofOf([own, this.#nonce, other, this.#otherNonce]),
      };
    } catch (error) {
      const { what, next } = error as HostError;
      return { code: 'BAD_SECRET', text: `${what} ${next.replace(/\.$/, '')}` };
    }
  }
}

/**
 * A replica of an older group gives no proof, so an impostor would claim to be one. Like ssh with its known
 * hosts, we therefore keep an empty file for each address at which a replica has asked for proofs.
 */
export function markOf(address: Address): string {
  return join(secretFolder(), `known-${showAddress(address)}`);
}

export function mark(address: Address): void {
  try {
    if (!existsSync(markOf(address))) writeFileSync(markOf(address), '', { mode: fileMode });
  } catch {
    // The folder may be read-only, and the proofs work without a mark.
  }
}

/**
 * Whether Linux says that this user owns the other end. Such a process could read the secret, so it needs no
 * proof. That lets a user run an older group at an address that has a mark.
 */
export function isOwnUserAt({ localPort = 0, remotePort = 0 }: Socket): boolean {
  const hex = (port: number): string => port.toString(16).toUpperCase().padStart(4, '0');
  // The columns are in proc_net(5). State 01 is "established": a closed socket shows the user 0.
  const row = new RegExp(`:${hex(remotePort)} \\w+:${hex(localPort)} 01 \\S+ \\S+ \\S+ +(\\d+) `, 'g');
  const tables = ['/proc/net/tcp', '/proc/net/tcp6'].filter((path) => existsSync(path));
  const owners = tables.flatMap((path) => [...readFileSync(path, 'utf8').matchAll(row)]);
  return owners.length > 0 && owners.every(([, user]) => Number(user) === process.geteuid?.());
}
