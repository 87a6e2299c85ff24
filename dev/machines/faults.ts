/** The faults of the trial. None of the network's is announced: packets just vanish. */
import type { Machine, Site } from './namespaces.ts';
import type { Served } from './served.ts';

export interface Scene {
  readonly site: Site;
  readonly leader: Served;
  readonly followers: readonly [Served, Served];
}

export interface Fault {
  readonly name: string;
  readonly lastsMs: number;
  /** The clients can be served while it lasts. */
  readonly leavesService: boolean;
  begin(scene: Scene): unknown;
  /** The firewalls are opened after each fault, so only other faults need an end. */
  end?(scene: Scene): unknown;
}

/** Each machine of one side loses the packets of the other side. */
function split(one: readonly Machine[], other: readonly Machine[]): void {
  for (const machine of one) machine.drop(other.flatMap(({ asSource }) => asSource));
  for (const machine of other) machine.drop(one.flatMap(({ asSource }) => asSource));
}

function isolate({ all }: Site, machine: Machine): void {
  split(
    [machine],
    all.filter((other) => other !== machine),
  );
}

export const faults: readonly Fault[] = [
  {
    name: 'the leader is cut off',
    lastsMs: 3_000,
    leavesService: true,
    begin: ({ site, leader }) => isolate(site, leader.machine),
  },
  {
    name: 'the leader reaches only the clients',
    lastsMs: 3_000,
    leavesService: true,
    begin: ({ leader, followers }) =>
      split(
        [leader.machine],
        followers.map(({ machine }) => machine),
      ),
  },
  {
    name: 'the leader hears nothing, and still sends',
    lastsMs: 3_000,
    leavesService: true,
    begin: ({ leader }) => leader.machine.drop(['meta l4proto tcp']),
  },
  {
    name: 'a follower is cut off, briefly',
    lastsMs: 900,
    leavesService: true,
    begin: ({ site, followers }) => isolate(site, followers[0].machine),
  },
  {
    name: 'the clients are cut off',
    lastsMs: 3_000,
    leavesService: false,
    begin: ({ site }) => isolate(site, site.client),
  },
  {
    // TCP alone would try again after 6.2 s, and then not before 12.6 s.
    name: 'all are cut off, for long',
    lastsMs: 7_500,
    leavesService: false,
    begin: ({ site }) => site.all.forEach((machine) => machine.drop(['meta l4proto tcp'])),
  },
  {
    name: 'all lose a tenth of their packets',
    lastsMs: 4_000,
    leavesService: true,
    begin: ({ site }) => site.all.forEach((one) => one.drop(['meta l4proto tcp numgen random mod 10 0'])),
  },
  {
    name: 'the leader is killed',
    lastsMs: 2_000,
    leavesService: true,
    begin: ({ leader }) => leader.kill(),
    end: ({ leader }) => leader.start(),
  },
  {
    name: 'all replicas are killed',
    lastsMs: 500,
    leavesService: false,
    begin: ({ leader, followers }) => Promise.all([leader, ...followers].map((one) => one.kill())),
    end: ({ leader, followers }) => Promise.all([leader, ...followers].map((one) => one.start())),
  },
  {
    name: "the leader's machine dies, and starts at a new address",
    lastsMs: 2_000,
    leavesService: true,
    begin: ({ site, leader }) => {
      isolate(site, leader.machine);
      return leader.kill();
    },
    end: ({ site, leader }) => {
      site.move(leader.machine, 'IPv4');
      return leader.start();
    },
  },
  {
    name: 'the leader moves to a new address of IPv6 as it runs',
    lastsMs: 0,
    leavesService: false,
    begin: ({ site, leader }) => site.move(leader.machine, 'IPv6'),
  },
  {
    // The group goes on only if the replica that has moved takes part again.
    name: 'a follower moves, and the other one is cut off',
    lastsMs: 4_000,
    leavesService: true,
    begin: ({ site, followers }) => {
      site.move(followers[0].machine, 'IPv4');
      isolate(site, followers[1].machine);
    },
  },
];
