/**
 * How to treat concurrent values, by key prefix. This is configuration of the cluster, the same at every
 * replica.
 *
 * - `last_writer_wins`: the value with the highest log index stays. With wall clocks, an earlier write could
 *   beat an acknowledged later one.
 * - `merge_function`: a function makes one value of them. It must be commutative, associative and idempotent
 *   (scenarios/testing/merge-laws.ts checks that).
 * - `application_callback`: all stay. The application resolves them, and writes the result with their
 *   context.
 * - `reject`: the write is refused, and the answer shows the current values.
 */
import { CoreError } from '../../errors.ts';
import { byCodeUnit } from '../../text/by-code-unit.ts';
import type { RegisterValue } from '../registers/registers.ts';

/** How to treat concurrent values of a key. */
export type Strategy = 'last_writer_wins' | 'merge_function' | 'application_callback' | 'reject';

const knownStrategies: readonly Strategy[] = [
  'last_writer_wins',
  'merge_function',
  'application_callback',
  'reject',
];

/** Makes one value of two. It must be pure, and may throw if it cannot merge them. */
export type MergeFunction = (a: RegisterValue, b: RegisterValue) => RegisterValue;

/** Functions by name. They are code, so they are not replicated. */
export type MergeFunctions = { readonly [name: string]: MergeFunction };

/** The strategy for keys that start with `prefix`. The longest matching prefix counts. */
export interface PrefixStrategy {
  readonly prefix: string;
  readonly strategy: Strategy;
  /** Name of the function, for `merge_function`. */
  readonly merge?: string;
}

/** The strategy for each key prefix, and the merge functions. */
export interface ConflictConfiguration {
  /** Keys without a matching prefix have `application_callback`. */
  readonly strategies: readonly PrefixStrategy[];
  readonly merges: MergeFunctions;
}

/** `max`: the greater of two integers; `union`: the union of two sets of words. */
export const builtInMerges: MergeFunctions = {
  max: (a, b) => {
    if (typeof a !== 'number' || typeof b !== 'number') throw new TypeError('max merges integers');
    return a >= b ? a : b;
  },
  union: (a, b) => {
    const words = new Set(`${a} ${b}`.split(' '));
    words.delete('');
    return [...words].sort(byCodeUnit).join(' ');
  },
};

/** One prefix for each strategy. */
export const defaultConflicts: ConflictConfiguration = {
  strategies: [
    { prefix: 'lww:', strategy: 'last_writer_wins' },
    { prefix: 'max:', strategy: 'merge_function', merge: 'max' },
    { prefix: 'union:', strategy: 'merge_function', merge: 'union' },
    { prefix: 'app:', strategy: 'application_callback' },
    { prefix: 'reject:', strategy: 'reject' },
  ],
  merges: builtInMerges,
};

/**
 * @throws CoreError BAD_CONFIGURATION if a prefix has two strategies, or a strategy or function is unknown
 */
export function requireConflicts({ strategies, merges }: ConflictConfiguration): void {
  const prefixes = new Set<string>();
  for (const { prefix, strategy, merge } of strategies) {
    if (prefixes.has(prefix)) {
      throw new CoreError(
        'BAD_CONFIGURATION',
        `The prefix "${prefix}" has two strategies.`,
        'Remove one of them.',
      );
    }
    prefixes.add(prefix);
    if (!knownStrategies.includes(strategy)) {
      throw new CoreError(
        'BAD_CONFIGURATION',
        `The prefix "${prefix}" has the unknown strategy "${strategy}".`,
        `Use one of: ${knownStrategies.join(', ')}.`,
      );
    }
    if (strategy !== 'merge_function') continue;
    if (merge === undefined || !Object.hasOwn(merges, merge)) {
      throw new CoreError(
        'BAD_CONFIGURATION',
        merge === undefined
          ? `The prefix "${prefix}" has the strategy "merge_function", but names no function.`
          : `The prefix "${prefix}" names the unknown merge function "${merge}".`,
        `Use one of: ${Object.keys(merges).join(', ')}.`,
      );
    }
  }
}

const callback: PrefixStrategy = { prefix: '', strategy: 'application_callback' };

export function strategyOf(key: string, { strategies }: ConflictConfiguration): PrefixStrategy {
  let found = callback;
  for (const one of strategies) {
    if (key.startsWith(one.prefix) && (found === callback || one.prefix.length > found.prefix.length))
      found = one;
  }
  return found;
}
