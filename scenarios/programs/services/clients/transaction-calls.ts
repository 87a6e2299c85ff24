/** A workload of random transactions, whose results show their order to `isolation()`. */
import { integer } from '../../../../sim/faults/nemesis/number-rules.ts';
import { checkNames } from '../../../engine/author/check-names.ts';
import { checkNumbers } from '../../../engine/author/check-numbers.ts';
import type { Workload } from '../../../engine/author/scenario.ts';
import { calls, type CallsOptions } from './calls.ts';

/** The transactions of `transactionCalls()`, and how often clients call. */
export interface TransactionCallsOptions extends Pick<CallsOptions, 'thinkMs' | 'perSecond'> {
  /** The number of keys, which are named `k0`, `k1` and so on. Fewer keys give more conflicts. Default: 4. */
  readonly keys?: number;
  /** The greatest number of steps in a transaction. Default: 4. */
  readonly steps?: number;
  /**
   * Each key holds one value instead of a list, and the steps are `r` and `w`. Use this only for a store that
   * cannot append, because a list shows the order of its writes, and so more anomalies. Default: false.
   */
  readonly registers?: boolean;
}

/**
 * Calls the function `txn` of the clients' module with random transactions, such as
 * `{ ops: [['r', 'k0', null], ['append', 'k1', 'c1x7']] }`. The function must run the steps in one
 * transaction, and return them with the list that each read has found. No value is written twice.
 */
export function transactionCalls(options: TransactionCallsOptions = {}): Workload {
  const known = { keys: true, steps: true, registers: true, thinkMs: true, perSecond: true } as const;
  checkNames('options of transactionCalls()', options, known);
  const { registers = false, keys: _keys, steps: _steps, ...pace } = options;
  const rules = { keys: integer(1, 1_000_000, 4), steps: integer(1, 1_000, 4) };
  const { keys = 4, steps = 4 } = checkNumbers('transactionCalls()', options, rules);
  return calls(
    {
      txn: ({ random, unique }) => ({
        ops: Array.from({ length: random.between(1, steps) }, () => {
          const key = `k${random.below(keys)}`;
          return random.below(2) === 0 ? ['r', key, null] : [registers ? 'w' : 'append', key, unique()];
        }),
      }),
    },
    pace,
  );
}
