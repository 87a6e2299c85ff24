/** Simulates what core/host does with sockets and processes, for worlds whose clients follow the members. */
import type { ClientConfig, Connections } from '../../core/client/client.ts';
import type { ReportedMembers } from '../../core/client-messages.ts';
import type { KnownObservation } from '../../core/observe.ts';
import type { Ports, Process, Random } from '../../core/ports.ts';

/** The connections of a client. The address of a server is the number of its host. */
export class FollowingLinks {
  readonly config: Pick<ClientConfig, 'servers' | 'following'>;
  /** The hosts, by the client's number for a connection. */
  readonly #hosts: number[] = [];
  #open: Connections = new Map();

  /** The client gets the founders in any order, as from a caller who does not know their ids. */
  constructor(founders: readonly number[], random: Random) {
    const first = random.below(founders.length);
    const addresses = [...founders.slice(first), ...founders.slice(0, first)].map(String);
    this.config = { servers: [...addresses.keys()], following: { addresses, addressesOf } };
  }

  /** @returns the connections that are new. A simulated network needs no handshake, so they are ready. */
  connect(wanted: Connections): readonly (readonly [node: number, host: number])[] {
    const added = [...wanted].filter(([node]) => !this.#open.has(node));
    this.#open = wanted;
    for (const [node, { address }] of added) this.#hosts[node] = Number(address);
    return added.map(([node]) => [node, this.hostOf(node)]);
  }

  hostOf(node: number): number {
    return this.#hosts[node]!;
  }

  nodeOf(host: number): number {
    return this.#hosts.indexOf(host);
  }
}

function addressesOf({ voters, learners, outgoing = [] }: ReportedMembers): ReadonlyMap<number, string> {
  return new Map([...voters, ...learners, ...outgoing].map((id) => [id, String(id)]));
}

/**
 * A server that handles no input after the one by which it learnt that it was removed. A leader first hands
 * its leadership over.
 */
export function endWhenRemoved(ports: Ports, make: (ports: Ports) => Process): Process {
  let hasEnded = false;
  const emit: Ports['emit'] = (observation, group) => {
    const o = observation as KnownObservation;
    if (o.kind === 'removed' || (o.kind === 'steppedDown' && o.reason === 'removed')) hasEnded = true;
    ports.emit(observation, group);
  };
  const process = make({ ...ports, emit });
  return {
    start: () => process.start?.(),
    receive: (from, message) => void (hasEnded || process.receive(from, message)),
    wake: (key) => void (hasEnded || process.wake(key)),
    synced: (token, error) => void (hasEnded || process.synced?.(token, error)),
    describe: () => (hasEnded ? { stopped: 'REMOVED' } : process.describe?.()),
  };
}
