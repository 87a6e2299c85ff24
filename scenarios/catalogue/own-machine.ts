/** Runs the part of the core that only a user's state machine reaches. */
import { stateMachine } from '../../core/host/state-machine.ts';
import { levels } from '../../core/level.ts';
import type { Store } from '../../core/machine/user/definition.ts';
import type { Ports } from '../../core/ports.ts';
import type { MemberHosts, ReplicaOptions } from '../../core/replica/options.ts';
import { Replica } from '../../core/replica/replica.ts';
import { raftSafety } from '../../properties/built-in.ts';
import { progress } from '../../properties/liveness/progress.ts';
import { crashes } from '../../sim/faults/nemesis/crashes.ts';
import { partitions } from '../../sim/faults/nemesis/partitions.ts';
import { drawExponential, oneOf } from '../../sim/random/distributions.ts';
import type { Workload } from '../engine/author/scenario.ts';
import { closedLoop } from '../engine/author/workload.ts';
import { replica } from '../replica/replica-system.ts';
import { replicated } from './standards.ts';

type Shelves = Store<{ readonly count: number }>;
type Pair = { readonly from: string; readonly to: string };

const machine = stateMachine({
  name: 'shelves',
  commands: {
    add: (store: Shelves, { to }: Pair) => store.put(to, { count: (store.get(to)?.count ?? 0) + 1 }),
    move(store: Shelves, { from, to }: Pair): number {
      const moved = store.get(from)?.count ?? 0;
      store.delete(from);
      store.put(to, { count: (store.get(to)?.count ?? 0) + moved });
      // It throws after its writes, which the core must undo.
      if (moved === 0) throw new Error(`${from} is empty`);
      return moved;
    },
  },
  queries: { all: (store) => store.list('') },
});

const shelves = ['a', 'b', 'c', 'd'];

const workload: Workload = {
  draw: ({ totalUs, random }) =>
    closedLoop(totalUs, (operations) => {
      const name = oneOf(['add', 'add', 'move', 'all'], random);
      const args = { from: oneOf(shelves, random), to: oneOf(shelves, random) };
      const waitUs = drawExponential(100_000, random);
      operations.push({ waitUs, op: name === 'all' ? { f: 'query', name } : { f: 'command', name, args } });
      return waitUs;
    }),
};

/** For its first 30 entries the group seems to have an older member, so each replica runs the commands. */
function afterUpgrade(ports: Ports, options: ReplicaOptions): Replica {
  const memberHosts: MemberHosts = {
    founders: '',
    met: () => ports.servers,
    refusal: () => null,
    refusalOfLevel: (level) =>
      (made.oldCommands ?? 'left') === 'left' && level >= levels.outcomes && made.status.lastIndex < 30
        ? 'MEMBER_TOO_OLD'
        : null,
  };
  const made: Replica = new Replica(ports, { ...options, memberHosts, announcesMembers: false });
  return made;
}

export default replicated({
  name: 'own-machine',
  summary:
    'The group runs a small state machine whose commands write several keys, or throw, while servers restart and the network splits. At first it runs them as release 0.11.0 did.',
  nodes: 3,
  durationMs: 5_000,
  // The quota is never reached, but it is near enough for the leader to work out what each command writes.
  process: replica({ machine }, { options: { quotaBytes: 1_000_000 }, make: afterUpgrade }),
  workload,
  faults: [
    crashes({ everyMs: [500, 2_500], downMs: [50, 800], leader: 0.5, power: 0.5 }),
    partitions({ everyMs: [1_000, 3_000], lastMs: [100, 1_000] }),
  ],
  properties: [...raftSafety, progress],
  coverageGoals: ['re-elected'],
});
