/**
 * Measures conflicts under each strategy without a simulated world, with three replicas in memory. Two actors
 * write to a key with the same context, so the second write is concurrent with the first. If the strategy
 * keeps both values, the application's write that replaces them is included: a conflict is resolved when one
 * value remains.
 */
import type { Operation } from '../../../core/machine/operations.ts';
import type { RegisterValue } from '../../../core/machine/registers/registers.ts';
import type { Context } from '../../../core/machine/siblings/operations.ts';
import { MemoryGroup } from '../memory-group.ts';
import { figuresOf, ratePerSecond, sized } from '../section.ts';
import type { Measure, Measured, Measuring } from '../section.ts';

export const name = 'conflicts';
export const about =
  'Conflicts resolved: two concurrent writes, and a third write by the application if both values remain. Three replicas in memory.';

interface Standing {
  readonly siblings: readonly { readonly value: RegisterValue }[];
  readonly context: Context;
  readonly rejected?: true;
}

/** A strategy and its test. */
interface StrategyCase {
  readonly id: string;
  readonly label: string;
  readonly prefix: string;
  /** Values that the two actors write. */
  readonly values: readonly [first: RegisterValue, second: RegisterValue];
  /** Expected values after the second write. */
  readonly stands: readonly RegisterValue[];
  /** Value that the application writes to replace both. */
  readonly resolution?: RegisterValue;
}

const cases: readonly StrategyCase[] = [
  { id: 'last-writer-wins', label: 'last writer wins', prefix: 'lww:', values: [1, 2], stands: [2] },
  { id: 'merge-max', label: 'merge: max', prefix: 'max:', values: [2, 1], stands: [2] },
  { id: 'merge-union', label: 'merge: union', prefix: 'union:', values: ['b', 'a'], stands: ['a b'] },
  {
    id: 'application-callback',
    label: 'application',
    prefix: 'app:',
    values: [1, 2],
    stands: [1, 2],
    resolution: 3,
  },
  { id: 'reject', label: 'reject', prefix: 'reject:', values: [1, 2], stands: [1] },
];

const WARM_UP = 512;
const BATCH = 64;

/**
 * Returns resolved conflicts per second.
 * @param batch number of keys at once
 * @throws Error if the result is not what the strategy should give
 */
function runConflicts(strategy: StrategyCase, conflicts: number, batch: number): number {
  const group = new MemoryGroup();
  const keys = Array.from({ length: batch }, (_, i) => `${strategy.prefix}${i}`);
  const contexts = new Map<string, Context>();
  const write = (actor: string, value: RegisterValue): readonly Standing[] => {
    const answers = group.ask(
      keys.map((key): Operation => {
        const context = contexts.get(key);
        return { f: 'putSiblings', key, actor, value, ...(context !== undefined && { context }) };
      }),
    );
    return answers as readonly Standing[];
  };
  const saw = (standing: readonly Standing[]): void => {
    keys.forEach((key, i) => contexts.set(key, standing[i]!.context));
  };
  const round = (): void => {
    write('a', strategy.values[0]);
    const standing = write('b', strategy.values[1]);
    requireStands(strategy, standing);
    saw(standing);
    if (strategy.resolution !== undefined) saw(write('a', strategy.resolution));
  };
  return ratePerSecond(conflicts, batch, WARM_UP / batch, round);
}

function requireStands({ id, stands }: StrategyCase, answers: readonly Standing[]): void {
  for (const { siblings, rejected } of answers) {
    const same = siblings.length === stands.length && siblings.every(({ value }, i) => value === stands[i]);
    if (!same || (rejected === true) !== (id === 'reject'))
      throw new Error(`under ${id} there stands ${JSON.stringify(siblings)}`);
  }
}

/** Measures each strategy one by one and in batches. */
function measuresOf(measuring: Measuring): Measure[] {
  const alone = sized(measuring, 4_000);
  const together = BATCH * sized(measuring, 100);
  const unit = 'conflictsPerSecond';
  return cases.flatMap((strategy): Measure[] => {
    const { id, label } = strategy;
    return [
      [`${id}-one-by-one`, `${label}, one by one`, unit, () => runConflicts(strategy, alone, 1)],
      [
        `${id}-batches-of-64`,
        `${label}, ${BATCH} keys at once`,
        unit,
        () => runConflicts(strategy, together, BATCH),
      ],
    ];
  });
}

export async function measure(measuring: Measuring): Promise<Measured> {
  return { figures: await figuresOf(measuring, measuresOf(measuring)) };
}
