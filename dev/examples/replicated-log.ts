/**
 * An example with connections: a primary replicates its log to followers. A client that appends an entry gets
 * the answer when every follower has it.
 *
 * An option adds a typical bug: the primary treats entries that it wrote to a connection as received. If the
 * connection breaks, entries are lost, and the primary continues after them.
 */
import type {
  Codec,
  Connection,
  ConnectedClient,
  ConnectedPorts,
  ConnectedProcess,
  Done,
  Scenario,
  System,
} from '../../scenarios/index.ts';
import {
  crashes,
  lossyLinks,
  partitions,
  pauses,
  property,
  scenario,
  withConnections,
} from '../../scenarios/index.ts';

type Message =
  | { readonly type: 'append'; readonly value: number }
  | { readonly type: 'appended'; readonly index: number }
  | { readonly type: 'entry'; readonly index: number; readonly value: number }
  | { readonly type: 'have'; readonly length: number };

/** A follower or client sends its request again after this time without an answer. */
const SILENT_US = 300_000;

/** Host 0 keeps the log in a file. Written data survives when the process is killed. */
function primary({ boot, disk, servers }: ConnectedPorts, trustsWrites: boolean): ConnectedProcess {
  const file = boot === 1 ? disk.create('log') : disk.open('log');
  const log = [...disk.read(file, 0, disk.size(file))];
  const followers = new Set<Connection>();
  /** Number of entries that each follower has. */
  const have = new Map(servers.slice(1).map((host) => [host, 0]));
  const waiting: { readonly client: Connection; readonly index: number }[] = [];

  const note = (follower: number, length: number): void =>
    void have.set(follower, Math.max(length, have.get(follower)!));
  const send = (follower: Connection, from: number): void => {
    log.slice(from).forEach((value, i) => follower.send({ type: 'entry', index: from + i, value }));
    if (trustsWrites) note(follower.peer, log.length);
  };
  return {
    message(connection, received) {
      const message = received as Message;
      if (message.type === 'append') {
        disk.append(file, Uint8Array.of(message.value), 1);
        waiting.push({ client: connection, index: log.push(message.value) - 1 });
        for (const follower of followers) send(follower, log.length - 1);
      } else if (message.type === 'have') {
        note(connection.peer, message.length);
        if (!followers.has(connection))
          send(connection, trustsWrites ? have.get(connection.peer)! : message.length);
        followers.add(connection);
      }
      const everywhere = Math.min(...have.values());
      while (waiting.length > 0 && waiting[0]!.index < everywhere) {
        const { client, index } = waiting.shift()!;
        client.send({ type: 'appended', index });
      }
    },
    closed: (connection) => void followers.delete(connection),
  };
}

/** Reports how many entries it has, receives the others, and reports again. */
function follower({ clock, connect, emit, timers }: ConnectedPorts): ConnectedProcess {
  let length = 0;
  let toPrimary: Connection;
  const wait = (): void => timers.set(0, clock.monotonicUs() + SILENT_US);
  const ask = (): void => {
    toPrimary = connect(0);
    toPrimary.send({ type: 'have', length });
    wait();
  };
  return {
    start: ask,
    closed: wait,
    wake() {
      toPrimary.close();
      ask();
    },
    message(_connection, received) {
      const { index } = received as Message & { type: 'entry' };
      length = index + 1;
      emit({ kind: 'stored', index });
      toPrimary.send({ type: 'have', length });
      wait();
    },
  };
}

function client({ clock, connect, timers }: ConnectedPorts, done: Done): ConnectedClient {
  let toPrimary = null as Connection | null;
  let pending = 0;
  const giveUp = (): void => {
    toPrimary?.close();
    toPrimary = null;
    timers.cancel(0);
    if (pending > 0) done(pending, 'info', null);
    pending = 0;
  };
  return {
    invoke(id, operation) {
      pending = id;
      toPrimary ??= connect(0);
      toPrimary.send({ type: 'append', value: (operation as { value: number }).value });
      timers.set(0, clock.monotonicUs() + 4 * SILENT_US);
    },
    message(_connection, received) {
      const id = pending;
      pending = 0;
      timers.cancel(0);
      done(id, 'ok', (received as Message & { type: 'appended' }).index);
    },
    wake: giveUp,
    closed: giveUp,
  };
}

interface Held {
  readonly acknowledged: number[];
  /** For each follower, the entries of its last boot. */
  readonly stored: Map<number, { readonly boot: number; readonly entries: Set<number> }>;
}

/** Checked at the end, when all faults are healed and followers have had time to catch up. */
const nothingLost = property<Held>('nothing-lost', {
  scope: 'world',
  sentence: 'Every follower ends up with every entry that a client was told to be appended.',
  start: () => ({ acknowledged: [], stored: new Map() }),
  on: {
    completed(held, { outcome, value }) {
      if (outcome === 'ok') held.acknowledged.push(value as number);
      return held;
    },
    stored(held, { index }, _fail, { node, boot }) {
      if (held.stored.get(node)?.boot !== boot) held.stored.set(node, { boot, entries: new Set() });
      held.stored.get(node)!.entries.add(index as number);
      return held;
    },
  },
  end({ acknowledged, stored }, fail) {
    for (const [host, { entries }] of stored) {
      const lost = acknowledged.find((index) => !entries.has(index));
      if (lost !== undefined) fail(`Entry ${lost} was acknowledged, and host ${host} never got it.`);
    }
  },
});

export const replicatedLogSystem = (trustsWrites: boolean, codec?: Codec): System =>
  withConnections({
    name: 'replicated-log',
    process: (ports) => (ports.node === 0 ? primary(ports, trustsWrites) : follower(ports)),
    client: (ports, _configuration, done) => client(ports, done),
    ...(codec !== undefined && { codec }),
  });

export const replicatedLog = (trustsWrites = false): Scenario =>
  scenario({
    name: `examples/replicated-log${trustsWrites ? '-that-trusts-writes' : ''}`,
    summary: 'A primary replicates its log over connections that break.',
    nodes: 3,
    clients: 2,
    durationMs: 8_000,
    healMs: { quorum: 0, all: 4_000 },
    process: replicatedLogSystem(trustsWrites),
    workload: {
      draw: ({ random, faultPhaseUs }) => ({
        mode: 'closed',
        operations: Array.from({ length: faultPhaseUs / 20_000 }, () => ({
          waitUs: random.below(40_000),
          op: { f: 'append', value: random.below(256) },
        })),
      }),
    },
    faults: [crashes({ power: 0 }), partitions(), pauses(), lossyLinks()],
    properties: [nothingLost],
  });

export default replicatedLog();
