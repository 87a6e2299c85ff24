/** Adds connections to the processes of a system, beside datagrams. */
import type { Group } from '../../../core/groups/host.ts';
import { plainCodec } from '../../../sim/digest.ts';
import { copierOf } from '../../../sim/message-copy.ts';
import { ProcessWithConnections } from '../../../sim/streams/connected-process.ts';
import type { ConnectedPorts, ConnectedProcess } from '../../../sim/streams/connected-process.ts';
import { withSegments } from '../../../sim/streams/message-codec.ts';
import { ScenarioError } from '../input/scenario-error.ts';
import type { Ask, Done, System, Waits } from './scenario.ts';

export interface ConnectedClient extends ConnectedProcess {
  invoke(id: number, operation: unknown, group: number): void;
}

/** A system whose processes have connections. */
export interface ConnectedSystem<C = unknown> extends Omit<System<C>, 'process' | 'client'> {
  process(ports: ConnectedPorts, configuration: C, groups: readonly Group[]): ConnectedProcess;
  client?(
    ports: ConnectedPorts,
    configuration: C,
    done: Done,
    waits: Waits,
    ask: Ask,
    groups: readonly Group[],
  ): ConnectedClient;
}

/**
 * Makes a system of processes that use connections: messages arrive in order and exactly once, or the
 * connection breaks and both ends are notified.
 *
 * ```ts
 * process: withConnections(({ connect, node }) => ({
 *   start() { if (node > 0) connect(0).send('hello') },
 *   message(connection, message) { … },
 *   closed(connection) { … },
 * }))
 * ```
 * @param given a function that makes the process of one boot, or a whole system if there are clients
 * @throws ScenarioError if it is neither
 */
export function withConnections<C = unknown>(
  given: ConnectedSystem<C> | ((ports: ConnectedPorts) => ConnectedProcess),
): System<C> {
  const system: ConnectedSystem<C> =
    typeof given === 'function' ? { name: 'process', process: given } : given;
  if (typeof (system as Partial<ConnectedSystem<C>> | undefined)?.process !== 'function') {
    throw new ScenarioError(
      'withConnections takes a function (ports) => process, or a system with such a function.',
      'Write withConnections((ports) => ({ message(connection, message) { … } })).',
    );
  }
  const { client, ...rest } = system;
  const codec = system.codec ?? plainCodec;
  const copy = copierOf(codec);
  return {
    ...rest,
    codec: withSegments(codec),
    process: (ports, ...more) =>
      new ProcessWithConnections(ports, (own) => system.process(own, ...more), copy),
    ...(client !== undefined && {
      client: (ports, ...more) =>
        new ProcessWithConnections(ports, (own) => client.call(system, own, ...more), copy),
    }),
  };
}
