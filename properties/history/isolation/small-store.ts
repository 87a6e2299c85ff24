/** For tests and benchmarks: a small store that runs random transactions at an isolation level. */
import type { Operation } from '../history.ts';
import { levelNamed, type IsolationLevel } from './levels.ts';
import type { TransactionKind } from './transaction-table.ts';

export type Step = [name: string, key: number, value: unknown];

export interface StoreShape {
  readonly kind: TransactionKind;
  readonly level: IsolationLevel | 'read-uncommitted';
  readonly transactions: number;
  readonly processes: number;
  /** The keys in use at one time. Each is replaced after `writesPerKey` writes, as in Jepsen. */
  readonly keys: number;
  readonly writesPerKey?: number;
  readonly unknownPercent: number;
}

interface Running {
  readonly operation: Operation;
  readonly ops: readonly Step[];
  readonly done: Step[];
  /** The number of commits that it sees. */
  readonly snapshot: number;
  outcome: 'ok' | 'fail' | null;
}

/** Gives each operation when it has ended. @param draws gives random whole numbers */
export function* storeHistory(
  draws: { below(bound: number): number },
  shape: StoreShape,
): Iterable<Operation> {
  const { kind, transactions, processes, writesPerKey = Infinity } = shape;
  const { forbids, order } = levelNamed(shape.level) ?? levelNamed('read-committed')!;
  const chance = (percent: number): boolean => draws.below(100) < percent;
  const committed = new Map<number, { readonly commit: number; readonly value: unknown }[]>();
  const locks = new Map<number, Running>();
  const keys = Array.from({ length: shape.keys }, (_, key) => ({ key, writes: 0 }));
  const sessions = Array.from({ length: processes }, (_, process) => ({
    process,
    seen: 0,
    txn: null as Running | null,
  }));
  let [time, commits, begun, ended] = [0, 0, 0, 0];

  const drawStep = (): Step => {
    const slot = keys[draws.below(keys.length)]!;
    if (slot.writes === writesPerKey) Object.assign(slot, { key: slot.key + keys.length, writes: 0 });
    if (chance(50)) return ['r', slot.key, null];
    return [kind === 'list-append' ? 'append' : 'w', slot.key, (slot.writes += 1)];
  };
  const writesOf = (txn: Running | undefined, key: number): unknown[] =>
    (txn?.done ?? []).filter((step) => step[0] !== 'r' && step[1] === key).map((step) => step[2]);
  const hasChanged = (txn: Running, key: number): boolean =>
    (committed.get(key)?.at(-1)?.commit ?? 0) > txn.snapshot;
  const read = (txn: Running, key: number): unknown => {
    const seen = (committed.get(key) ?? []).filter(
      (one) => forbids === 'cycles without a miss' || one.commit <= txn.snapshot,
    );
    const open = writesOf(shape.level === 'read-uncommitted' ? locks.get(key) : txn, key);
    const all = [...seen.map(({ value }) => value), ...open];
    return kind === 'list-append' ? all : (all.at(-1) ?? null);
  };
  const finish = (txn: Running, outcome: 'ok' | 'fail'): void => {
    txn.outcome = outcome;
    if (outcome === 'ok') commits += 1;
    for (const [name, key, value] of txn.done) {
      if (name === 'r') continue;
      locks.delete(key);
      if (outcome === 'ok') committed.set(key, [...(committed.get(key) ?? []), { commit: commits, value }]);
    }
  };
  const advance = (txn: Running): void => {
    const step = txn.ops[txn.done.length];
    if (step === undefined) {
      const writes = txn.ops.some(([name]) => name !== 'r');
      const isOutdated =
        forbids === 'all cycles' && writes && txn.ops.some(([, key]) => hasChanged(txn, key));
      return finish(txn, isOutdated || chance(3) ? 'fail' : 'ok');
    }
    const [name, key] = step;
    if (name === 'r') return void txn.done.push([name, key, read(txn, key)]);
    if ((locks.get(key) ?? txn) !== txn || (forbids !== 'cycles without a miss' && hasChanged(txn, key)))
      return finish(txn, 'fail');
    locks.set(key, txn);
    txn.done.push(step);
  };

  while (ended < transactions) {
    const session = sessions[draws.below(processes)]!;
    const { txn, process } = session;
    time += 1;
    if (txn === null) {
      if (begun === transactions) continue;
      const oldest = { 'real time': commits, process: session.seen, none: 0 }[order];
      const ops = Array.from({ length: 1 + draws.below(4) }, drawStep);
      const unanswered = { outcome: 'info', value: undefined, completedAt: Infinity, place: 0 } as const;
      const operation = { id: (begun += 1), process, op: { f: 'txn', ops }, invokedAt: time, ...unanswered };
      const snapshot = Math.max(oldest, commits - draws.below(4));
      session.txn = { operation, ops, done: [], snapshot, outcome: null };
    } else if (txn.outcome === null) advance(txn);
    else {
      const { operation, outcome, done } = txn;
      session.txn = null;
      session.seen = commits;
      ended += 1;
      if (chance(shape.unknownPercent)) {
        session.process += processes;
        yield operation;
      } else yield { ...operation, outcome, completedAt: time, value: outcome === 'ok' ? done : undefined };
    }
  }
}
