/** How a command reads and writes documents: directly, or within a transaction. */
import type { Doc } from '../values/value.ts';
import type { Collection } from './collection.ts';
import type { Plan } from './plan.ts';
import { idsOf } from './plan.ts';
import type { Store, Write } from './store.ts';

export interface Access {
  /** Whether `scan` has the order of its plan. */
  readonly keepsOrder: boolean;
  /** The collection for a write. If there is none, it is created with these options. */
  target(name: string, options?: Doc): Collection;
  scan(collection: Collection, plan: Plan): Iterable<readonly [id: number, doc: Doc]>;
  read(collection: Collection, id: number): Doc | null;
  /** @throws MongoError or Locked. Nothing has changed then */
  write(write: Write, receipt?: Doc): void;
}

/** An open transaction is in the way. The command waits for its end, and then looks again. */
export class Locked extends Error {
  readonly ended: Promise<void>;

  constructor(ended: Promise<void>) {
    super('A transaction has locked it.');
    this.ended = ended;
  }
}

export function directAccess(store: Store): Access {
  return {
    keepsOrder: true,
    target: (name, options) => store.collections.get(name) ?? store.create(name, options),
    read: ({ docs }, id) => docs.get(id) ?? null,
    *scan(collection, plan) {
      for (const id of idsOf(collection, plan)) {
        const doc = collection.docs.get(id);
        if (doc !== undefined) yield [id, doc];
      }
    },
    write(write, receipt) {
      const { collection, id, doc } = write;
      const duplicates = doc === null ? [] : collection.duplicatesOf(id, doc);
      const holder = [...store.transactions].find((one) => one.blocks(write, duplicates));
      if (holder !== undefined) throw new Locked(holder.ended);
      if (duplicates[0] !== undefined) throw collection.duplicateError(duplicates[0]);
      store.commit([write], receipt);
      write.onCommit?.();
    },
  };
}

/** A change of a collection itself waits for the transactions that use it. @throws Locked */
export function demandUnused({ transactions }: Store, collection: Collection): void {
  const user = [...transactions].find((one) => one.uses(collection));
  if (user === undefined) return;
  user.holdsUp.add(collection);
  throw new Locked(user.ended);
}
