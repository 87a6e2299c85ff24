import { expect, test } from 'vitest';
import type { GroupHost } from '../../core/groups/host.ts';
import type { Ports, Process } from '../../core/ports.ts';
import { configurationOrder, linearizable, property, raftSafety } from '../../properties/index.ts';
import type { Property } from '../../properties/index.ts';
import { scenario } from '../engine/author/define.ts';
import { LAST_MEMBERS } from '../engine/author/last-read.ts';
import type { System, Workload } from '../engine/author/scenario.ts';
import { acrossGroups, mix } from '../engine/author/workload.ts';
import { runSeed } from '../engine/run/run-seed.ts';
import { replicaGroups } from './replica-groups-system.ts';

const moveTimer = 63;

/** Group 1 moves from host 0 to host 3, while group 2 stays where it is. */
class MovingHost implements Process {
  readonly #ports: Ports;
  readonly #host: GroupHost;
  readonly #move: (host: GroupHost) => void;

  constructor(ports: Ports, host: GroupHost, move: (host: GroupHost) => void) {
    this.#ports = ports;
    this.#host = host;
    this.#move = move;
  }
  start(): void {
    this.#host.start();
    const afterMs = this.#ports.node === 3 ? 1_500 : 7_000;
    this.#ports.timers.set(moveTimer, this.#ports.clock.monotonicUs() + afterMs * 1_000);
  }
  receive(from: number, message: unknown): void {
    this.#host.receive(from, message);
  }
  wake(key: number): void {
    if (key === moveTimer) this.#move(this.#host);
    else this.#host.wake(key);
  }
  synced(...ended: Parameters<GroupHost['synced']>): void {
    this.#host.synced(...ended);
  }
}

const groups = replicaGroups({ count: 2, voters: 4, sleeps: true }, { founders: 3 });
const moving: System = {
  ...(groups as System),
  process(ports, configuration, all) {
    const [moved] = all;
    const isNew = ports.node === 3;
    const own = isNew ? all.slice(1) : all;
    const host = groups.process(ports, configuration as never, own) as GroupHost;
    return new MovingHost(ports, host, () => {
      if (isNew) host.add(moved!);
      else if (ports.node === 0) host.remove(moved!.id);
    });
  },
};

/** The first client moves the group; the others work on both. */
const work: Workload = {
  draw(context) {
    if (context.client > 0) return acrossGroups(mix({ put: 1, get: 1 }, { thinkMs: 20 })).draw(context);
    const wish = { voters: [1, 2, 3], learners: [], replaces: LAST_MEMBERS, withinUs: 3_000_000 };
    return {
      mode: 'closed',
      operations: [
        { waitUs: 3_000_000, op: { f: 'members' }, group: 1 },
        { waitUs: 0, op: { f: 'changeMembers', ...wish }, group: 1 },
      ],
    };
  },
};

test('a group moves to another host while both groups work', () => {
  const applied = new Map<string, number>();
  const heard: Property = property('hears-applied', {
    scope: 'world',
    acrossGroups: true,
    start: () => null,
    on: {
      applied: (
        state: null,
        _: object,
        __: unknown,
        { group, node, at }: { group: number; node: number; at: number },
      ) => {
        applied.set(`group ${group} n${node}`, at);
        return state;
      },
    },
  });
  const world = scenario({
    name: 'test/moved-group',
    nodes: 4,
    clients: 3,
    durationMs: 12_000,
    process: moving,
    workload: work,
    properties: [...raftSafety, linearizable('register'), configurationOrder, heard],
  });
  for (const seed of [1, 2, 3, 4, 5]) {
    applied.clear();
    expect(runSeed(world, seed).findings).toEqual([]);
    const lastS = (member: string): number => (applied.get(member) ?? 0) / 1e6;
    for (const member of ['group 1 n1', 'group 1 n2', 'group 1 n3', 'group 2 n0', 'group 2 n1', 'group 2 n2'])
      expect(lastS(member), member).toBeGreaterThan(11);
    expect(lastS('group 1 n0')).toBeLessThan(7.5);
    expect(applied.has('group 2 n3')).toBe(false);
  }
});
