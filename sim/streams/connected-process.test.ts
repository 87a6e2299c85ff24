import { describe, expect, test } from 'vitest';
import { episode, numbers, planOf, ran } from '../chatter.test-support.ts';
import type { WorldPlan } from '../plan.ts';
import { ProcessWithConnections } from './connected-process.ts';
import type { ConnectedPorts, ConnectedProcess, Connection } from './connected-process.ts';
import { withSegments } from './message-codec.ts';

/**
 * Sends growing numbers to the next host, over a connection and as datagrams. It reconnects after a break.
 */
function counter({ clock, connect, emit, node, timers, transport }: ConnectedPorts): ConnectedProcess {
  let next: Connection | null = null;
  let n = 0;
  const go = (us: number): void => timers.set(59, clock.monotonicUs() + us);
  return {
    start: () => go(0),
    opened: ({ peer }) => emit({ kind: 'opened', peer }),
    wake() {
      next ??= connect((node + 1) % 3);
      n += 1;
      next.send(n);
      transport.send(next.peer, n);
      go(10_000);
    },
    message: ({ peer }, message) => emit({ kind: 'message', peer, n: message }),
    receive: (from, message) => emit({ kind: 'datagram', from, n: message }),
    closed(connection) {
      emit({ kind: 'closed', peer: connection.peer });
      if (connection === next) next = null;
    },
  };
}

const run = (changes: Partial<WorldPlan> = {}, make = counter) =>
  ran(planOf({ phases: { faultPhaseUs: 3_000_000, quorumUs: 0, allUs: 0, quorum: [] }, ...changes }), {
    factory: (ports) => new ProcessWithConnections(ports, make),
    codec: withSegments(numbers),
  });

describe('a process with connections', () => {
  test('receives messages of a connection in order, and datagrams in any order', () => {
    const { of } = run();
    const heard = of('message', 1).map(({ n }) => n);
    expect(heard.length).toBeGreaterThan(250);
    expect(heard).toEqual(heard.map((_, i) => i + 1));
    const datagrams = of('datagram', 1).map(({ n }) => n);
    expect(datagrams).not.toEqual([...new Set(datagrams)].sort((a, b) => Number(a) - Number(b)));
    expect(of('opened', 1).map(({ peer }) => peer)).toEqual(expect.arrayContaining([0, 2]));
  });

  test('is told that a connection broke when its peer crashed', () => {
    const { of } = run({ episodes: [episode({ fault: 'crash', target: { hosts: [1] } })] });
    expect(of('closed', 0).length).toBe(1);
    const heard = of('message', 1)
      .filter(({ boot }) => boot === 2)
      .map(({ n }) => n as number);
    expect(heard).toEqual(heard.map((_, i) => heard[0]! + i));
  });

  test('runs the same way if messages are encoded as bytes', () => {
    expect(run({ wire: 'bytes' }).world.hash).toBe(run().world.hash);
  });

  test('cannot use the timer of the connections', () => {
    const greedy = ({ timers }: ConnectedPorts): ConnectedProcess => ({ start: () => timers.set(60, 1) });
    expect(run({}, greedy).of('threw', 0)).toMatchObject([
      { message: 'RangeError: timer key 60 belongs to the connections; use 0 to 59' },
    ]);
  });

  test('can close a connection: the peer receives the rest and is told', () => {
    const brief = ({ connect, emit, node }: ConnectedPorts): ConnectedProcess => ({
      start() {
        if (node !== 0) return;
        const connection = connect(1);
        for (const n of [1, 2, 3]) connection.send(n);
        connection.close();
        connection.send(4);
      },
      message: (_, n) => emit({ kind: 'message', n }),
      closed: ({ peer }) => emit({ kind: 'closed', peer }),
    });
    const { of } = run({}, brief);
    expect(of('message', 1).map(({ n }) => n)).toEqual([1, 2, 3]);
    expect(of('closed')).toMatchObject([{ node: 1, peer: 0 }]);
  });
});
