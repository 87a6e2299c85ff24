/** A workload of random transactions, whose results show their order to `isolation()`. */
import { integer } from '../../../../sim/faults/nemesis/number-rules.ts';
import { checkOptions } from '../../../engine/author/check-options.ts';
import type { Workload } from '../../../engine/author/scenario.ts';
import { calls, type CallsOptions, paceOptions } from './calls.ts';
import { optional } from '../../../../sim/faults/nemesis/option-schema.ts';
import type { OptionsOf } from '../../../../sim/faults/nemesis/option-schema.ts';

const transactionCallsOptions = {
  /** The number of keys, which are named `k0`, `k1` and so on. Fewer keys give more conflicts. Default: 4. */
  keys: optional<number>(integer(1, 1_000_000, 4)),
  /** The greatest number of steps in a transaction. Default: 4. */
  steps: optional<number>(integer(1, 1_000, 4)),
  /**
   * Each key holds one value instead of a list, and the steps are `r` and `w`. Use this only for a store that
   * cannot append, because a list shows the order of its writes, and so more anomalies. Default: false.
   */
  registers: optional<boolean>(),
};

/** The transactions of `transactionCalls()`, and how often clients call. */
export interface TransactionCallsOptions
  extends Pick<CallsOptions, 'thinkMs' | 'perSecond'>, OptionsOf<typeof transactionCallsOptions> {}

/**
 * Calls the function `txn` of the clients' module with random transactions, such as
 * `{ ops: [['r', 'k0', null], ['append', 'k1', 'c1x7']] }`. The function must run the steps in one
 * transaction, and return them with the list that each read has found. No value is written twice.
 */
export function transactionCalls(options: TransactionCallsOptions = {}): Workload {
  const checked = checkOptions('transactionCalls()', options, { ...transactionCallsOptions, ...paceOptions });
  const { registers = false, keys = 4, steps = 4, ...pace } = checked;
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
