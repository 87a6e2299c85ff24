/** A user's machine at its worst: no two starts of a replica have the same code, and commands throw dice. */
import { stateMachine } from '../../core/host/state-machine.ts';
import type { StateMachine, Store } from '../../core/machine/user/definition.ts';
import type { FunctionOutcome } from '../../core/observe.ts';
import { raftSafety } from '../../properties/built-in.ts';
import { progress } from '../../properties/liveness/progress.ts';
import { crashes } from '../../sim/faults/nemesis/crashes.ts';
import { partitions } from '../../sim/faults/nemesis/partitions.ts';
import { drawExponential, oneOf, type Words } from '../../sim/random/distributions.ts';
import type { Workload } from '../engine/author/scenario.ts';
import { closedLoop } from '../engine/author/workload.ts';
import { outcomesKept } from '../machine/outcomes-kept.ts';
import { SupervisedReplica } from '../machine/supervised-replica.ts';
import { replica, type ReplicaParts, type ReplicaSystem } from '../replica/replica-system.ts';
import { replicated } from './standards.ts';

type Command = (store: Store<number>, key: string, fee: number) => unknown;

/** Clients put orders into `inbox/` themselves, so a leader cannot foresee all that a command reads. */
const commands: Record<string, Command> = {
  book(store, key, fee) {
    const amount = store.get(`inbox/${key}`) ?? 0;
    store.put(`account/${key}`, (store.get(`account/${key}`) ?? 0) + amount - fee);
  },
  takeFirst(store, _, fee) {
    const [order] = store.list('inbox/', { limit: 1 });
    if (order === undefined) throw new Error(`${fee} is no use without an order`);
    store.delete(order.key);
    store.put('account/a', (store.get('account/a') ?? 0) + order.value - fee);
  },
  close: (store, key) => store.delete(`account/${key}`),
  look: (store, key) => store.get(`inbox/${key}`) ?? null,
  count: (store) => store.list('').length,
  flood(store, key) {
    const keys =
      key === 'a' ? [key.repeat(300)] : Array.from({ length: 4_000 }, (_, i) => String(i).padEnd(250));
    for (const one of keys) store.put(one, 1);
  },
  // Its entry has no room for the name of this key.
  lookFar: (store, key) => store.get(key.repeat(400_000)) ?? store.get(`inbox/${key}`) ?? null,
};

/** Each answer begins with the fee, from which the checker can tell what the command should have done. */
function machineWith(drawFee: () => number): StateMachine {
  const withFee = (command: Command) => (store: Store<number>, key: string) => {
    const fee = drawFee();
    return [fee, command(store, key, fee) ?? null];
  };
  return stateMachine({
    name: 'orders',
    // Without it, each machine would hash its code.
    fingerprint: 'any',
    prefixes: ['account/'],
    commands: Object.fromEntries(Object.entries(commands).map(([name, one]) => [name, withFee(one)])),
    queries: { all: (store) => store.list('') },
  });
}

function codeOf({ result, threw }: Partial<FunctionOutcome> = {}): StateMachine {
  return machineWith(() => Number(/\d+/.exec(result ?? threw ?? '')));
}

function withChangingCode(parts: ReplicaParts): ReplicaSystem {
  const { make = (ports, options) => new SupervisedReplica(ports, options) } = parts;
  const own: ReplicaParts = {
    ...parts,
    options: { ...parts.options, stateMachine: codeOf(), emitsKeyChanges: true },
    make(ports, options) {
      const fee = (): number => 1_000 * ports.boot + 100 * ports.node + ports.random.below(10);
      return make(ports, { ...options, stateMachine: machineWith(fee) });
    },
  };
  return {
    ...replica({}, own),
    // A bug that replaces the core's machine leaves no place for the user's.
    planted: (replaced) => withChangingCode(replaced.options?.machine ? parts : replaced),
  };
}

function drawOperation(random: Words): object {
  const key = oneOf(['a', 'b', 'c'], random);
  const value = random.below(100);
  const command = (name: string): object => ({ f: 'command', name, args: key });
  const rare = [
    command('lookFar'),
    command('close'),
    { ...command('look'), args: key.repeat(300) },
    command('flood'),
    { f: 'setLimits', keys: oneOf([4, 10_000, 10_000], random) },
    { f: 'put', key: 'other', value },
    { f: 'page', prefix: 'inbox/', limit: 2 },
    { ...command('book'), guard: { lock: 'never-held', token: 1 } },
    { f: 'put', key: `account/${key}`, value },
    { f: 'forceWrite', key: `account/${key}`, value },
    { f: 'forceWrite', key: `account/${key}` },
  ];
  const usual = [
    ...['book', 'book', 'takeFirst', 'look', 'count'].map(command),
    { f: 'query', name: 'all' },
    { f: 'put', key: `inbox/${key}`, value },
    { f: 'put', key: `inbox/${key}`, value },
    { f: 'delete', key: `inbox/${key}` },
  ];
  return oneOf(random.below(10) === 0 ? rare : usual, random);
}

const workload: Workload = {
  draw: ({ totalUs, random }) =>
    closedLoop(totalUs, (operations) => {
      const waitUs = drawExponential(40_000, random);
      operations.push({ waitUs, op: drawOperation(random) });
      return waitUs;
    }),
};

export default replicated({
  name: 'changing-code',
  summary:
    'Each start of a replica has other code for its state machine, and the commands are not deterministic, while clients write the keys that they read.',
  nodes: 3,
  clients: [4, 6],
  durationMs: 4_000,
  healMs: { quorum: 0, all: 6_000 },
  process: withChangingCode({}),
  workload,
  faults: [
    crashes({ everyMs: [400, 1_500], downMs: [50, 600], leader: 0.5, power: 0.5 }),
    partitions({ everyMs: [1_000, 3_000], lastMs: [100, 800] }),
  ],
  properties: [...raftSafety, outcomesKept(codeOf), progress],
  coverageGoals: ['re-elected', 'outcome-stale'],
});
