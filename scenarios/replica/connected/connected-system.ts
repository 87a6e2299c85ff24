/**
 * The replica with the client that users get: it has a TCP connection to each replica, which can break and
 * come back. Replicas still send each other datagrams, which may be lost, repeated or reordered.
 */
import type { Envelope } from '../../../core/observe.ts';
import { plainCodec } from '../../../sim/digest.ts';
import type { MessageTap } from '../../../sim/message-tap.ts';
import type { ConnectedPorts, Connection, Sent } from '../../../sim/streams/connected-process.ts';
import { ProcessWithConnections } from '../../../sim/streams/connected-process.ts';
import { withSegments } from '../../../sim/streams/message-codec.ts';
import type { Ask, Done, Waits } from '../../engine/author/scenario.ts';
import type { ConnectedClient } from '../../engine/author/with-connections.ts';
import { limits } from '../../../core/errors.ts';
import { AgentClient, agents } from '../agent-system.ts';
import type { ReplicaConfiguration, ReplicaDraws } from '../replica-configuration.ts';
import type { ReplicaParts, ReplicaSystem } from '../replica-system.ts';
import { Bursts, isBurst } from './bursts.ts';
import { withGreetings } from './greetings.ts';
import { LinkedClient } from './linked-client.ts';
import { ListeningReplica } from './listening-replica.ts';

/** Passes each operation to the part that knows it: bursts, then watches, then the client itself. */
class ClientHost implements ConnectedClient {
  readonly #done: Done;
  readonly #bursts: Bursts;
  readonly #agent: AgentClient;
  #linked!: LinkedClient;

  constructor(
    ports: ConnectedPorts,
    configuration: ReplicaConfiguration,
    [done, waits, ask]: readonly [Done, Waits, Ask],
    parts: ReplicaParts,
  ) {
    this.#done = done;
    this.#bursts = new Bursts(ask, (id, op) => this.#agent.invoke(id, op, 0));
    const completed: Done = (id, outcome, value, ...request) => {
      done(id, outcome, value, ...request);
      this.#bursts.completed(id, outcome, value);
    };
    const { watchHistory = limits.watchHistory } = configuration;
    const options = { done: completed, ask, watchHistory, pageRules: parts.pageRules };
    this.#agent = new AgentClient(ports, options, (polled) => {
      this.#linked = new LinkedClient(ports, configuration, polled, waits, ask, parts);
      return this.#linked;
    });
  }

  invoke(id: number, operation: unknown, group: number): void {
    if (!isBurst(operation)) return this.#agent.invoke(id, operation, group);
    this.#done(id, 'ok', null);
    this.#bursts.start(operation);
  }

  start(): void {
    this.#linked.start();
  }

  message(connection: Connection, message: unknown): void {
    this.#linked.message(connection, message);
  }

  closed(connection: Connection): void {
    this.#linked.closed(connection);
  }

  wake(key: number): void {
    this.#agent.wake(key);
  }

  describe(): unknown {
    return this.#linked.describe();
  }
}

/** A segment does not show when its messages are handled, so the checkers hear only those of replicas. */
function betweenReplicas(tap: MessageTap): MessageTap {
  const unwrapping =
    (hear: MessageTap['sent']) =>
    (other: number, message: unknown, e: Envelope): void => {
      const sent = message as Sent;
      if ('datagram' in sent) hear.call(tap, other, sent.datagram, e);
    };
  return { sent: unwrapping(tap.sent), delivered: unwrapping(tap.delivered) };
}

export function connected(draws: ReplicaDraws, parts: ReplicaParts = {}): ReplicaSystem {
  const system = agents({ ...draws, clientsFollow: true }, limits.watchHistory, parts);
  return {
    ...system,
    codec: withSegments(withGreetings(system.codec ?? plainCodec)),
    process: (ports, configuration, groups) =>
      new ProcessWithConnections(
        ports,
        (own) => new ListeningReplica(own, (inner) => system.process(inner, configuration, groups)),
      ),
    client: (ports, configuration, done, waits, ask) =>
      new ProcessWithConnections(
        ports,
        (own) => new ClientHost(own, configuration, [done, waits, ask], parts),
      ),
    tap: (show, configuration) => betweenReplicas(system.tap!(show, configuration)),
    protocolTap: (show, configuration) => betweenReplicas(system.protocolTap!(show, configuration)),
    planted: (replaced) => connected(draws, replaced),
  };
}
