/** The state machine of the benchmarks. */
import { stateMachine } from '../../../core/host/index.ts';

export default stateMachine({
  name: 'bank',
  commands: {
    open(store, { first, count }: { first: number; count: number }) {
      for (let account = first; account < first + count; account += 1) store.put(`a${account}`, 100);
    },
    transfer(store, { from, to, amount }: { from: string; to: string; amount: number }) {
      store.put(from, (store.get(from) ?? 0) - amount);
      store.put(to, (store.get(to) ?? 0) + amount);
    },
  },
});
