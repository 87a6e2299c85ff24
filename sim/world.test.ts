import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { describe, expect, test } from 'vitest';
import type { Ports, Process } from '../core/ports.ts';
import { Chatter, crash, episode, faultOf, planOf, ran, worldOf } from './chatter.test-support.ts';
import { sentTo } from './observer.ts';
import type { RecordedEvent } from './observer.ts';

describe('a seed', () => {
  test('determines the whole run: hash, checkpoints and counts', () => {
    const a = ran(planOf({ phases: { faultPhaseUs: 5_000_000, quorumUs: 0, allUs: 0, quorum: [] } }));
    const b = ran(planOf({ phases: { faultPhaseUs: 5_000_000, quorumUs: 0, allUs: 0, quorum: [] } }));
    expect(a.world.hash).toMatch(/^[0-9a-f]{12}$/);
    expect(a.world.hash).toBe(b.world.hash);
    expect(a.world.checkpoints).toEqual(b.world.checkpoints);
    expect(a.world.checkpoints).toHaveLength(Math.floor(a.world.events / 1_000));
    expect(a.seen).toEqual(b.seen);
    expect(a.world.stats.messagesLost).toBeGreaterThan(0);
    expect(a.world.stats.duplicated).toBeGreaterThan(0);
    expect(ran(planOf({ seed: 2 })).world.hash).not.toBe(ran(planOf()).world.hash);
  });

  test('gives the same run in time slices as in one go', () => {
    const { world } = worldOf(planOf());
    for (let at = 0; at <= 1_000_000; at += 7_919) world.run(at);
    world.run();
    expect(world.hash).toBe(ran(planOf()).world.hash);
    expect(world.nowUs).toBe(1_000_000);
  });

  test('gives the same hash if messages are encoded as bytes', () => {
    expect(ran(planOf({ wire: 'bytes' })).world.hash).toBe(ran(planOf()).world.hash);
  });
});

test('a send is reported with its fate and event, and a delivery with its message', () => {
  const sent = new Map<string, { copies: number; seq: number; at: number; arrived: number }>();
  let events = 0;
  const { world } = ran(planOf(), {
    observers: [
      {
        sent: sentTo(({ from, to, number, copies, seq, at, message }) => {
          expect(seq).toBe(events + 1);
          expect(message).toBeDefined();
          sent.set(`${from}>${to} #${number}`, { copies, seq, at, arrived: 0 });
        }),
      },
    ],
    onEvent: (event, delivered) => {
      events = event.seq;
      expect(delivered !== null).toBe(event.kind === 'deliver');
      if (delivered === null) return;
      const message = sent.get(`${delivered.from}>${event.host} #${delivered.number}`)!;
      expect(message.seq).toBeLessThan(event.seq);
      expect(message.at).toBeLessThanOrEqual(event.at);
      message.arrived += 1;
    },
  });
  const all = [...sent.values()];
  expect(all).toHaveLength(world.stats.messagesSent);
  expect(all.filter((one) => one.copies === 0)).toHaveLength(world.stats.messagesLost);
  expect(all.filter((one) => one.copies > 1)).toHaveLength(world.stats.duplicated);
  expect(all.every((one) => one.arrived <= one.copies)).toBe(true);
  expect(all.reduce((sum, one) => sum + one.arrived, 0)).toBeGreaterThan(100);
  // Recording sends does not change the run.
  expect(world.hash).toBe(ran(planOf()).world.hash);
});

describe('the hash', () => {
  test('changes when one delay moves by a microsecond', () => {
    const events: RecordedEvent[] = [];
    const plain = ran(planOf(), { onEvent: (event) => events.push(event) });
    const delivered = events.find((event) => event.text.startsWith('0>1 #5 ')) as RecordedEvent;
    expect(delivered.text).toBe('0>1 #5 number 5');
    expect(events.at(-1)?.hash).toBe(plain.world.hash);
    // Freezing the drawn delay changes nothing, but one microsecond more does.
    const sent = plain.of('woke', 0).find((o) => o['n'] === 5);
    const delayUs = delivered.at - (sent?.at ?? 0);
    expect(ran(planOf(), { decisions: [{ link: '0>1', n: 5, delayUs }] }).world.hash).toBe(plain.world.hash);
    const moved = ran(planOf(), { decisions: [{ link: '0>1', n: 5, delayUs: delayUs + 1 }] });
    expect(moved.world.hash).not.toBe(plain.world.hash);
  });

  test.each([
    [
      'applied',
      {
        kind: 'applied',
        index: 9,
        term: 1,
        entry: 'command',
        digest: 5,
        reply: 1,
        session: 1,
        number: 1,
        repeated: false,
      },
      { digest: 6 },
    ],
    [
      'completed',
      { kind: 'completed', process: 3, id: 4, outcome: 'ok', value: 7, place: 9, session: 1, number: 1 },
      { outcome: 'info' },
    ],
    ['a kind of its own', { kind: 'mine', text: 'x' }, { text: 'y' }],
  ])('depends on observations: %s', (_name, observation, change) => {
    const hashes = [observation, observation, { ...observation, ...change }].map(
      (o) =>
        ran(planOf(), {
          factory: (ports) => {
            const chatter = new Chatter(ports);
            ports.emit(o);
            return chatter;
          },
        }).world.hash,
    );
    expect(hashes[0]).toBe(hashes[1]);
    expect(hashes[0]).not.toBe(hashes[2]);
  });
});

describe('a process', () => {
  test('stops if it throws, and the error is reported with its name', () => {
    const run = ran(planOf(), {
      factory: (ports) =>
        ports.node === 1
          ? {
              start() {
                ports.timers.set(0, ports.clock.monotonicUs() + 1_000);
              },
              receive() {},
              wake() {
                throw new TypeError('no such key');
              },
            }
          : new Chatter(ports),
    });
    expect(run.of('threw')).toMatchObject([{ node: 1, message: 'TypeError: no such key' }]);
    expect(run.world.thrown).toBeInstanceOf(TypeError);
    expect(run.world.isUp(1)).toBe(false);
    expect(run.of('heard', 0).length).toBeGreaterThan(50);
  });

  test.each(['start', 'receive', 'wake', 'synced', 'drain', 'factory'])(
    'is refused if it returns a promise: %s',
    (handler) => {
      const late = async (): Promise<never> => {
        throw new Error('nobody hears of this');
      };
      const run = ran(planOf(), {
        factory: (ports) => {
          const process: Process = new Chatter(ports);
          if (ports.node !== 1) return process;
          if (handler === 'factory') return late() as unknown as Process;
          return Object.assign(process, { [handler]: late });
        },
      });
      expect(run.of('threw')).toMatchObject([
        { node: 1, message: expect.stringMatching(/^Error: PROCESS_ASYNC: a handler returned a promise/) },
      ]);
    },
  );

  // −1 is the most likely mistake: the leader is not known yet.
  test.each([3, -1, 0.5, NaN, undefined])('that sends to %s gets an error with the existing hosts', (to) => {
    const run = ran(planOf(), { factory: (ports) => sendingTo(ports, to as number) });
    expect(run.of('threw')[0]?.['message']).toContain(
      `NO_SUCH_NODE: node 0 sent to node ${to}, but the hosts are 0 to 2`,
    );
    expect(run.world.thrown).toMatchObject({ code: 'NO_SUCH_NODE' });
  });

  test('is stopped after 100,000 events at the same instant', () => {
    const run = ran(planOf({ servers: 1 }), {
      factory: (ports) => ({
        start: () => ports.timers.set(0, 0),
        receive() {},
        wake: () => ports.timers.set(0, 0),
      }),
    });
    expect(run.of('threw')[0]?.['message']).toMatch(/more than 100000 events at one instant \(0 us/);
    expect(run.world.isStopped).toBe(true);
  });

  test('can destructure its ports, and is drained after each of its events', () => {
    let drained = 0;
    const run = ran(planOf({ servers: 1 }), {
      factory: ({ emit, clock, timers, transport }) => ({
        start() {
          emit({ kind: 'hello', at: clock.wallUs() });
          timers.set(5, clock.monotonicUs() - 1);
        },
        wake(key) {
          transport.send(0, key);
        },
        receive(from, message) {
          emit({ kind: 'echo', from, message });
        },
        drain() {
          drained += 1;
        },
      }),
    });
    expect(run.of('echo')).toMatchObject([{ message: 5, from: 0 }]);
    expect(drained).toBe(run.world.events);
  });

  test('cannot use the ports of an earlier boot', () => {
    const old: Ports[] = [];
    const { world } = worldOf(planOf({ episodes: [episode({ fault: 'crash' })] }), {
      factory: (ports) => {
        old.push(ports);
        return new Chatter(ports);
      },
    });
    world.run(600_000);
    const sent = world.stats.messagesSent;
    const first = old[0] as Ports;
    expect(old.filter((ports) => ports.node === 0).map((ports) => ports.boot)).toEqual([1, 2]);
    first.transport.send(1, 99);
    first.emit({ kind: 'ghost' });
    first.timers.set(9, 0);
    expect(() => first.disk.size(0)).toThrow('the disk is used by a process of an earlier boot');
    expect(world.stats.messagesSent).toBe(sent);
  });

  test('is not blamed for an error in an observer', () => {
    const { world } = worldOf(planOf(), {
      observe: () => {
        throw new Error('the checker is wrong');
      },
    });
    expect(() => world.run()).toThrow('the checker is wrong');
  });

  test('runs its timers on its own clock', () => {
    const run = ran(planOf());
    // Hosts drift by −0.5 %, 0 and +0.5 %. After 50 steps of 10 ms that is 2.5 ms.
    const [slow, right, fast] = [0, 1, 2].map((node) => run.of('woke', node)[49]?.at ?? 0) as [
      number,
      number,
      number,
    ];
    expect(slow - right).toBeGreaterThan(2_000);
    expect(right - fast).toBeGreaterThan(2_000);
  });
});

describe('the world', () => {
  // A campaign runs hundreds of short worlds between two full collections.
  test('leaves no memory in use when it is over, even without a full garbage collection', () => {
    setFlagsFromString('--expose-gc');
    const collect = runInNewContext('gc') as (options?: { type: 'minor' }) => void;
    const makeAndRun = (): void => {
      const factory = (ports: Ports): Process & { held: number[] } => ({
        held: new Array<number>(10_000).fill(ports.node / 7),
        receive() {},
        wake() {},
      });
      worldOf(planOf(), { factory }).world.run();
    };
    makeAndRun();
    collect();
    const before = process.memoryUsage().heapUsed;
    for (let i = 0; i < 100; i += 1) makeAndRun();
    for (let i = 0; i < 2; i += 1) collect({ type: 'minor' });
    expect(process.memoryUsage().heapUsed - before).toBeLessThan(5e6);
  });

  test('stops after the event in which it was asked to stop', () => {
    const run = worldOf(planOf(), {
      observe: (o) => {
        if (o.kind === 'heard') run.world.stop();
      },
    });
    run.world.run();
    expect(run.world.isStopped).toBe(true);
    const { events } = run.world;
    run.world.run();
    expect(run.world.events).toBe(events);
  });

  test('never goes back in time', () => {
    const { world } = worldOf(planOf({ episodes: [episode({ fault: 'crash', durationUs: -50_000 })] }));
    expect(() => world.run()).toThrow(
      'the queue holds a fault-end for 150000 us, but it is 200000 us already',
    );
  });

  test('refuses a plan that names an unknown fault, and bytes without a codec for them', () => {
    expect(() => worldOf(planOf({ episodes: [episode({ fault: 'flood' })] }))).toThrow(
      'episode 1 names the fault "flood"; known here: crash, pause, mute',
    );
    expect(() => worldOf(planOf({ wire: 'bytes' }), { codec: { digest: () => 0 } })).toThrow(
      'no encode and decode',
    );
  });

  test('names a fault that uses an unknown host', () => {
    const wrong = faultOf(
      'wrong',
      (control) => control.crash(7, false),
      () => undefined,
    );
    const { world } = worldOf(planOf({ episodes: [episode({ fault: 'wrong' })] }), {
      faults: [wrong, crash],
    });
    expect(() => world.run()).toThrow('a fault names host 7; the hosts are 0 to 2');
  });
});

function sendingTo(ports: Ports, to: number): Process {
  return {
    start() {
      ports.transport.send(to, 1);
    },
    receive() {},
    wake() {},
  };
}

test('a server that the plan leaves out never starts, also after faults and healing, and no other knows it', () => {
  const nodes = new Set<number>();
  const phases = { faultPhaseUs: 900_000, quorumUs: 0, allUs: 100_000, quorum: [] };
  const episodes = [episode({ fault: 'crash', target: { hosts: [0, 1] } })];
  const { world } = worldOf(planOf({ absent: [1], phases, episodes }), {
    factory: (ports) => {
      nodes.add(ports.node);
      expect(ports.servers).not.toContain(1);
      return new Chatter(ports);
    },
  });
  world.run();
  expect(nodes).toContain(0);
  expect(nodes).not.toContain(1);
});

test('a killed process may return anything: only another process gets its messages', () => {
  const kill = faultOf(
    'kill',
    (control, hosts) => hosts.forEach((host) => control.crash(host, false)),
    (control, hosts) => hosts.forEach((host) => control.restart(host)),
  );
  const runWith = (killed: () => unknown) =>
    ran(planOf({ episodes: [episode({ fault: 'kill' })] }), {
      faults: [kill],
      factory: (ports) => Object.assign(new Chatter(ports), { killed }),
    });
  const usual = runWith(() => undefined);
  expect(usual.of('crashed')).toHaveLength(1);
  for (const answer of [1, 'text', {}, null]) expect(runWith(() => answer).seen).toEqual(usual.seen);

  let heard = 0;
  const left: Process = { receive: () => void (heard += 1), wake() {} };
  expect(runWith(() => left).of('threw')).toEqual([]);
  expect(heard).toBeGreaterThan(10);
});
