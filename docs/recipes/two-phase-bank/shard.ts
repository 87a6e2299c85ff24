// One shard of the bank. An account belongs to the shard whose name is its first letter.
import { stateMachine, type Store } from 'stormglass/host';

/** What a transaction adds to each account. */
export type Legs = Record<string, number>;

const balanceOf = (store: Store<number>, account: string): number => store.get(`account/${account}`) ?? 100;

/** Refuses a coordinator that has been replaced. Its token is lower than that of its successor. */
function fence(store: Store<number>, token: number) {
  if (token < (store.get('fence') ?? 0)) throw new Error(`the token ${token} is stale`);
  store.put('fence', token);
}

export default stateMachine({
  name: 'shard',
  commands: {
    /** Returns the transactions that earlier coordinators have left open. */
    takeOver(store, token: number) {
      fence(store, token);
      return store.list('prepared/').map(({ key }) => key.slice('prepared/'.length));
    },
    /** Locks the accounts, and returns their balances. Null: the shard votes no. */
    prepare(store, { token, tx, legs }: { token: number; tx: string; legs: Legs }) {
      fence(store, token);
      const accounts = Object.keys(legs);
      const isLocked = store.list('prepared/').some(({ value }) => accounts.some((one) => one in value));
      if (isLocked || accounts.some((one) => balanceOf(store, one) + legs[one]! < 0)) return null;
      store.put(`prepared/${tx}`, legs);
      return accounts.map((one) => balanceOf(store, one));
    },
    finish(store, { token, tx, commits }: { token: number; tx: string; commits: boolean }) {
      fence(store, token);
      const legs: Legs = (commits && store.get(`prepared/${tx}`)) || {};
      for (const [account, amount] of Object.entries(legs))
        store.put(`account/${account}`, balanceOf(store, account) + amount);
      store.delete(`prepared/${tx}`);
    },
  },
  invariants: {
    noOverdraft: (store) => store.list('account/').every(({ value }) => value >= 0),
  },
});
