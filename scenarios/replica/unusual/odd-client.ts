/**
 * A client that sends odd requests beside its usual ones, and uses the parts of `Client` that other
 * workloads leave alone. The real client finds the leader and repeats, and forged fields are put in on the
 * way to the network.
 */
import { Client } from '../../../core/client/client.ts';
import type { ClientMessage } from '../../../core/client-messages.ts';
import { defined } from '../../../core/assert.ts';
import type { RequestCommand } from '../../../core/machine/commands.ts';
import type { Context } from '../../../core/machine/siblings/operations.ts';
import type { Ports } from '../../../core/ports.ts';
import type { ClientRead } from '../../../properties/raft/inspection-exact.ts';
import type { ClientProcess, Done } from '../../engine/author/scenario.ts';
import { agents } from '../agent-system.ts';
import type { ReplicaDraws } from '../replica-configuration.ts';
import type { ReplicaParts, ReplicaSystem } from '../replica-system.ts';
import { textRead, withInspection } from './inspection.ts';
import { oddRequests } from './odd-requests.ts';

export type OddOperation =
  /** One of `oddRequests`. The checker reads `error`. */
  | { readonly f: 'odd'; readonly request: string; readonly error: string | null }
  /** The entry that a restore appends. The machine does not answer it, so it may be applied several times. */
  | { readonly f: 'raiseTokens'; readonly by: number }
  /** The client uses only another server, then all again, and asks this one first. */
  | { readonly f: 'comeBackTo'; readonly server: number }
  | { readonly f: 'inspectClient' };

/** The same clock in another order, with fields that the group must ignore. */
function disguised({ key, clock }: Context): Context {
  const context = { ['__proto__']: 1, absent: undefined, key, clock: [...clock].reverse() };
  return Object.setPrototypeOf(context, { inherited: 1 }) as Context;
}

function forged(message: ClientMessage): unknown {
  if (message.type !== 'request') return message;
  const command = message.command as RequestCommand;
  const op = command.op as OddOperation | RequestCommand['op'] | undefined;
  if (op?.f === 'odd') return { ...message, ...oddRequests[op.request]?.forge?.(command) };
  if (op?.f === 'raiseTokens') return { ...message, command: { kind: 'raiseTokens', by: op.by } };
  if (op?.f !== 'casSiblings') return message;
  return { ...message, command: { ...command, op: { ...op, context: disguised(op.context) } } };
}

class OddClient implements ClientProcess {
  readonly #ports: Ports;
  readonly #done: Done;
  readonly #inner: ClientProcess;
  readonly #client: Client;

  constructor(ports: Ports, done: Done, inner: ClientProcess, client: Client) {
    this.#ports = ports;
    this.#done = done;
    this.#inner = inner;
    this.#client = client;
  }

  invoke(id: number, operation: unknown, group: number): void {
    const op = operation as OddOperation;
    if (op.f === 'odd') return this.#inner.invoke(id, oddRequests[op.request]?.op ?? op, group);
    if (op.f === 'comeBackTo') this.#comeBackTo(op.server);
    else if (op.f === 'inspectClient') this.#inspect();
    else return this.#inner.invoke(id, op, group);
    this.#done(id, 'ok', null);
  }

  #comeBackTo(server: number): void {
    const { servers, clock } = this.#ports;
    this.#client.follow(clock.monotonicUs(), [(server + 1) % servers.length]);
    this.#client.follow(clock.monotonicUs(), servers);
    this.#client.prefer(server);
    // The inner client sends what has become due, and sets its timer anew.
    this.#inner.wake(0);
  }

  #inspect(): void {
    const { pending, usesSession, isWithdrawing } = this.#client;
    const read: ClientRead = { kind: 'clientRead', pending, usesSession, isWithdrawing };
    this.#ports.emit(read);
    this.#ports.emit(textRead('client', this.describe()));
  }

  receive(from: number, message: unknown): void {
    this.#inner.receive(from, message);
  }

  wake(key: number): void {
    this.#inner.wake(key);
  }

  describe(): unknown {
    return this.#inner.describe?.();
  }
}

/** Inspected replicas with odd clients, which can also watch and observe. */
export function withOddClients(
  draws: ReplicaDraws,
  own: ReplicaParts,
  planted: ReplicaParts = {},
): ReplicaSystem {
  const parts = withInspection({ ...planted, options: { ...own.options, ...planted.options } });
  const { client: makeClient = (config, random) => new Client(config, random) } = parts;
  // `system.client` makes one `Client` before it returns.
  const made: Client[] = [];
  const system = agents(draws, 1_024, {
    ...parts,
    client(config, random) {
      const client = makeClient(config, random);
      made.push(client);
      return client;
    },
  });
  return {
    ...system,
    client(ports, configuration, done, ...rest) {
      const send = (to: number, message: unknown): void =>
        ports.transport.send(to, forged(message as ClientMessage));
      const inner = system.client?.({ ...ports, transport: { send } }, configuration, done, ...rest);
      return new OddClient(
        ports,
        done,
        defined(inner, 'replicas have clients'),
        defined(made.pop(), 'a client was made'),
      );
    },
    planted: (replaced) => withOddClients(draws, own, replaced),
  };
}
