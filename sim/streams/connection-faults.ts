/** These faults hit single connections of programs. They act on both ends at the same instant. */
import type { Observation } from '../../core/ports.ts';
import { defined } from '../../core/assert.ts';
import type { Host } from '../host.ts';
import type { Connection } from './connection.ts';
import type { NetworkStack } from './network-stack.ts';
import { isNetworkStack } from './network-stack.ts';

/** An established TCP connection between two hosts. */
export interface ConnectionFacts {
  /** Names it within the run. Notes of recorded runs have the same name. */
  readonly name: string;
  /** The host that asked for it, the host that accepted it, and the port at which it did. */
  readonly client: number;
  readonly server: number;
  readonly port: number;
  /** @internal */
  readonly isHeld?: true;
}

type Hit = Extract<Observation, { kind: 'connectionHit' }>['how'];

interface End {
  readonly host: number;
  readonly stack: NetworkStack;
  readonly connection: Connection;
}

export class ConnectionFaults {
  readonly #hosts: readonly Host[];
  readonly #observe: (host: Host, observation: Observation) => void;

  constructor(hosts: readonly Host[], observe: (host: Host, observation: Observation) => void) {
    this.#hosts = hosts;
    this.#observe = observe;
  }

  /** The established connections of a host, the oldest first. */
  of(host: Host): ConnectionFacts[] {
    return endsOn(host)
      .filter(({ connection }) => connection.isInUse && !connection.isSilent)
      .map(factsOf);
  }

  /** @returns whether there was such a connection */
  reset(name: string): boolean {
    const ends = this.#endsOf(name);
    for (const { stack, connection } of ends) {
      connection.silence(() => {});
      stack.soon(() => connection.breaks('reset'));
    }
    return this.#report(ends, 'reset');
  }

  /** @param markHit is called whenever something has to wait */
  hold(name: string, markHit: () => void): boolean {
    const ends = this.#endsOf(name);
    for (const { connection } of ends) connection.hold(markHit);
    return this.#report(ends, 'held');
  }

  release(name: string): boolean {
    const ends = this.#endsOf(name).filter(({ connection }) => connection.isHeld);
    for (const { stack, connection } of ends) stack.soon(() => connection.release());
    return this.#report(ends, 'released');
  }

  /** @param markHit is called whenever something is lost */
  silence(name: string, acknowledges: boolean, markHit: () => void): boolean {
    const ends = this.#endsOf(name);
    for (const { connection } of ends) {
      if (acknowledges) connection.hold(markHit, Infinity);
      else connection.silence(markHit);
    }
    return this.#report(ends, 'silenced');
  }

  /** A host has got a new address, so no segment of its connections arrives any more. */
  leave({ id }: Host): void {
    for (const end of this.#hosts.flatMap(endsOn)) {
      const { host, stack, connection } = end;
      if (host !== id && connection.address.peer !== id) continue;
      if (host !== id && connection.isInUse && !connection.isSilent) this.#report([end], 'silenced');
      connection.silence(() => {});
      if (connection.isConnecting) stack.soon(() => connection.breaks('unreachable'));
    }
  }

  /** A server has closed the connection because of a fault. */
  closed(name: string): void {
    this.#report(this.#endsOf(name), 'closed');
  }

  /** An end is missing if its host has lost power, or if it is over there. Silent ones stay as they are. */
  #endsOf(name: string): End[] {
    return this.#hosts
      .flatMap(endsOn)
      .filter(({ connection }) => connection.name === name && !connection.isSilent);
  }

  #report([end]: readonly End[], how: Hit): boolean {
    if (end === undefined) return false;
    const { name, client, server, port } = factsOf(end);
    this.#observe(defined(this.#hosts[client], 'a client is a host of the world'), {
      kind: 'connectionHit',
      how,
      connection: name,
      client,
      server,
      port,
    });
    return true;
  }
}

/** Without loopback connections, which use no network. */
export function endsOn({ id: host, process }: Host): End[] {
  // The stack of a killed program stands in for it.
  const stack = (process as { networkStack?: unknown } | null)?.networkStack ?? process;
  if (!isNetworkStack(stack)) return [];
  return stack.endpoints.connections
    .filter(({ address }) => address.peer !== host)
    .map((connection) => ({ host, stack, connection }));
}

function factsOf({ host, connection: { name, isClient, isHeld, address } }: End): ConnectionFacts {
  const facts = isClient
    ? { name, client: host, server: address.peer, port: address.peerPort }
    : { name, client: address.peer, server: host, port: address.port };
  return isHeld ? { ...facts, isHeld } : facts;
}
