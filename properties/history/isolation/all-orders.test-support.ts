/**
 * Decides isolation without any dependency, by trying each order of the commits and each snapshot. This is
 * how Crooks and others define the levels ("Seeing is Believing", 2017), which they prove equal to Adya's.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Operation } from '../history.ts';
import type { Level } from './levels.ts';
import type { Step } from './small-store.ts';
import type { TransactionKind } from './transaction-table.ts';

const stepsOf = ({ op, outcome, value }: Operation) =>
  (outcome === 'ok' ? value : (op as { ops: unknown }).ops) as Step[];
const writesIn = (steps: readonly Step[], key: number) =>
  steps.filter((step) => step[0] !== 'r' && step[1] === key).map((step) => step[2]);

export function keepsLevel(history: readonly Operation[], kind: TransactionKind, level: Level): boolean {
  const mustSee = (txn: Operation, other: Operation) =>
    other.outcome === 'ok' &&
    other.completedAt < txn.invokedAt &&
    (level.order === 'real time' || (level.order === 'process' && other.process === txn.process));

  const isReadOf = (snapshot: readonly Operation[], txn: Operation, i: number) => {
    const steps = stepsOf(txn);
    const [name, key, value] = steps[i]!;
    if (name !== 'r' || txn.outcome !== 'ok') return true;
    const all = writesIn([...snapshot.flatMap(stepsOf), ...steps.slice(0, i)], key);
    return isDeepStrictEqual(value, kind === 'list-append' ? all : (all.at(-1) ?? null));
  };
  /** A write follows all earlier commits to its key, so these must be in the snapshot. */
  const isFresh = (unseen: readonly Operation[], steps: readonly Step[]) =>
    steps.every(([name, key]) => name === 'r' || writesIn(unseen.flatMap(stepsOf), key).length === 0);

  const canFollow = (before: readonly Operation[], txn: Operation) => {
    const steps = stepsOf(txn);
    const cuts = level.forbids === 'all cycles' ? [before.length] : [...before.keys(), before.length];
    if (level.forbids === 'cycles without a miss')
      return steps.every(([, key], i) =>
        (writesIn(steps.slice(0, i), key).length > 0 ? [before.length] : cuts).some((cut) =>
          isReadOf(before.slice(0, cut), txn, i),
        ),
      );
    return cuts.some((cut) => {
      const snapshot = before.slice(0, cut);
      return (
        isFresh(before.slice(cut), steps) &&
        history.every((other) => !mustSee(txn, other) || snapshot.includes(other)) &&
        steps.every((_, i) => isReadOf(snapshot, txn, i))
      );
    });
  };

  // A transaction with an unknown outcome may stay out of the order.
  const extend = (before: readonly Operation[], rest: readonly Operation[]): boolean =>
    rest.every(({ outcome }) => outcome === 'info') ||
    rest.some((txn, i) => canFollow(before, txn) && extend([...before, txn], rest.toSpliced(i, 1)));
  return extend(
    [],
    history.filter(({ outcome }) => outcome !== 'fail'),
  );
}
