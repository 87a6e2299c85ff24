import { describe, expect, test } from 'vitest';
import { GroupHost } from './host.ts';
import type { Group } from './host.ts';
import type { GroupsMessage } from './post.ts';
import type { DiskError, Ports, Process } from '../ports.ts';
import type { Hosts } from '../raft/sleeper.ts';
import { MemoryDisk } from '../wal/memory-disk.test-support.ts';

/** Host 1 in boot 3, with a record of what it does. */
class HostUnderTest {
  readonly disk = new MemoryDisk();
  readonly sent: { readonly to: number; readonly message: unknown }[] = [];
  armed: readonly [key: number, atUs: number] | null = null;
  now = 5_000;

  readonly ports: Ports = {
    node: 1,
    group: 0,
    boot: 3,
    servers: [0, 1, 2, 3],
    clock: { monotonicUs: () => this.now, wallUs: () => 0 },
    timers: {
      set: (key, atUs) => void (this.armed = [key, atUs]),
      cancel: () => void (this.armed = null),
    },
    transport: { send: (to, message) => void this.sent.push({ to, message }) },
    disk: this.disk,
    random: { below: () => 7, between: (min) => min },
    emit: () => {},
  };

  /** Lets the only deadline come. */
  pass(host: GroupHost<Member>): void {
    const [key, atUs] = this.armed!;
    this.armed = null;
    this.now = Math.max(this.now, atUs);
    host.wake(key);
  }

  passUntil(host: GroupHost<Member>, atUs: number): void {
    while (this.armed !== null && this.armed[1] <= atUs) this.pass(host);
    this.now = atUs;
  }
}

class Member implements Process {
  readonly events: unknown[] = [];
  readonly ports: Ports;
  readonly hosts: Hosts | undefined;
  onReceive: (from: number) => void = () => {};

  constructor(ports: Ports, hosts?: Hosts) {
    this.ports = ports;
    this.hosts = hosts;
  }
  receive(from: number, message: unknown): void {
    this.events.push(message);
    this.onReceive(from);
  }
  wake(key: number): void {
    this.events.push(`wake ${key} at ${this.ports.clock.monotonicUs()}`);
  }
  synced(token: number, error: DiskError | null): void {
    this.events.push(`synced ${token} ${error}`);
  }
}

const make = (ports: Ports, _: Group, hosts?: Hosts): Member => new Member(ports, hosts);
const groupsUpTo = (count: number): Group[] =>
  Array.from({ length: count }, (_, i) => ({ id: i + 1, voters: [0, 1, 2] }));

function serving(count: number, options = {}): { under: HostUnderTest; host: GroupHost<Member> } {
  const under = new HostUnderTest();
  return { under, host: new GroupHost(under.ports, groupsUpTo(count), make, options) };
}

describe('a host with thousands of groups', () => {
  test('wakes each member at its deadlines, with one timer', () => {
    const { under, host } = serving(3_000);
    const expected: unknown[] = [];
    for (let id = 1; id <= 3_000; id += 1) {
      const { timers } = host.member(id)!.ports;
      timers.set(0, 1_000_000);
      // Some are moved forward, some back, and some are cancelled.
      const atUs = 10_000 + ((id * 7_919) % 3_000) * 1_000;
      timers.set(0, atUs);
      if (id % 5 === 0) timers.cancel(0);
      expected.push(id % 5 === 0 ? [] : [`wake 0 at ${atUs}`]);
    }
    while (under.armed !== null) {
      expect(under.armed[0]).toBe(0);
      under.pass(host);
    }
    expect(groupsUpTo(3_000).map(({ id }) => host.member(id)!.events)).toEqual(expected);
  });

  test('sends what one input causes for one host as one message, and large messages alone', () => {
    const { under, host } = serving(100);
    const heartbeat = { type: 'heartbeat', term: 1, round: 1, commit: 0 };
    const reply = { type: 'heartbeatReply', term: 1, round: 1 };
    for (const id of [4, 5]) {
      const { ports } = host.member(id)!;
      host.member(id)!.onReceive = (from) => {
        ports.transport.send(from, reply);
        if (id === 5) ports.transport.send(from, { type: 'request' });
      };
    }
    const messages = [4, 5].map((group) => ({ type: 'group', group, message: heartbeat }));
    host.receive(2, { type: 'groups', boot: 1, messages });
    expect(host.member(4)!.events).toEqual([heartbeat]);
    expect(under.sent).toEqual([
      { to: 2, message: { type: 'group', group: 5, message: { type: 'request' } } },
      {
        to: 2,
        message: {
          type: 'groups',
          boot: 3,
          messages: [4, 5].map((group) => ({ type: 'group', group, message: reply })),
        },
      },
    ]);
  });

  test('syncs a folder once for all members that ask at the same time', () => {
    const under = new HostUnderTest();
    const host = new GroupHost(under.ports, groupsUpTo(100), (ports) => {
      ports.disk.fsyncFolder('', 8);
      return new Member(ports);
    });
    host.synced(under.disk.complete()!, null);
    expect(under.disk.complete()).toBeUndefined();
    expect(groupsUpTo(100).every(({ id }) => host.member(id)!.events[0] === 'synced 8 null')).toBe(true);
  });
});

test('a member that is used by itself acts at once', () => {
  const { under, host } = serving(100);
  const { timers, transport } = host.member(3)!.ports;
  timers.set(0, 70_000);
  expect(under.armed).toEqual([0, 70_000]);
  transport.send(2, { type: 'heartbeat' });
  expect(under.sent).toEqual([
    { to: 2, message: { type: 'group', group: 3, message: { type: 'heartbeat' } } },
  ]);
});

describe('groups come and go', () => {
  test('while the others work', () => {
    const { under, host } = serving(2, { shares: true });
    const added = host.add({ id: 9, voters: [1, 2, 3] });
    expect([added.ports.group, added.ports.servers]).toEqual([9, [1, 2, 3]]);
    added.ports.timers.set(0, 20_000);
    host.member(1)!.ports.timers.set(0, 30_000);
    added.ports.disk.fsyncFolder('', 4);
    host.receive(0, { type: 'group', group: 9, message: 'hi' });
    expect(host.remove(9)).toBe(true);
    expect([host.member(9), host.remove(9)]).toEqual([null, false]);
    under.passUntil(host, 40_000);
    host.synced(under.disk.complete()!, null);
    expect([added.events, host.member(1)!.events]).toEqual([['hi'], ['wake 0 at 30000']]);
  });

  test('but not back in the same boot, and not on a host whose timers are divided', () => {
    const { host } = serving(2, { shares: true });
    host.remove(2);
    for (const id of [1, 2, -1, 0.5])
      expect(() => host.add({ id, voters: [1] }), String(id)).toThrow('BAD_CONFIGURATION');
    expect(() => serving(2).host.add({ id: 5, voters: [1] })).toThrow('shares: true');
    expect(serving(2).host.remove(2)).toBe(false);
  });
});

describe('hosts that watch each other', () => {
  /** Host 1 serves a group with hosts 0 and 2; only host 0 greets it. */
  function watching(): {
    under: HostUnderTest;
    host: GroupHost<Member>;
    greet: (boot: number) => void;
    member: Member;
  } {
    const { under, host } = serving(1, { sleeps: true });
    host.start();
    const greet = (boot: number): void => host.receive(0, { type: 'groups', boot, messages: [] });
    greet(4);
    const member = host.member(1)!;
    member.hosts!.watch([0]);
    return { under, host, greet, member };
  }

  test('greet each other once in a heartbeat interval', () => {
    const { under, host } = watching();
    under.sent.length = 0;
    under.passUntil(host, 205_000);
    const empty: GroupsMessage = { type: 'groups', boot: 3, messages: [] };
    expect(under.sent).toEqual(
      [50, 100, 150, 200].flatMap(() => [0, 2].map((to) => ({ to, message: empty }))),
    );
  });

  test('wake the members that wait, when a host is silent, back, or has started again', () => {
    const { under, host, greet, member } = watching();
    expect([0, 2].map((other) => member.hosts!.bootOf(other))).toEqual([4, 0]);
    under.passUntil(host, 290_000);
    expect(member.events).toEqual([]);
    under.passUntil(host, 400_000);
    expect(member.events).toHaveLength(1);
    expect(member.hosts!.bootOf(0)).toBe(0);
    greet(3);
    expect(member.hosts!.bootOf(0)).toBe(0);
    greet(4);
    greet(4);
    under.pass(host);
    expect(member.events).toHaveLength(2);
    greet(5);
    under.pass(host);
    expect(member.events).toHaveLength(3);
    member.hosts!.watch([]);
    greet(6);
    under.pass(host);
    expect(member.events).toHaveLength(3);
  });

  test('do not take their own pause for silence of the others', () => {
    const { under, host, member } = watching();
    under.now += 2_000_000;
    host.wake(0);
    expect(member.hosts!.bootOf(0)).toBe(4);
    under.passUntil(host, under.now + 400_000);
    expect(member.hosts!.bootOf(0)).toBe(0);
  });
});
