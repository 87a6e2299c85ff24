/** Removes the documents whose time in a TTL index is over. Until then they can be read. */
import { numberOf } from '../values/numbers.ts';
import type { Doc } from '../values/value.ts';
import { directAccess, Locked } from './access.ts';
import type { Store } from './store.ts';

const EARLIEST = new Date(-8.64e15);

export function removeExpired(store: Store, onRemoved: (namespace: string, doc: Doc) => void): void {
  const access = directAccess(store);
  for (const collection of store.collections.values())
    for (const index of collection.indexes) {
      const seconds = numberOf(index.spec.get('expireAfterSeconds'));
      if (seconds === undefined || index.paths.length > 1) continue;
      const ends = [[EARLIEST], [new Date(Date.now() - seconds * 1_000)]];
      const [first, last] = index.directions[0] === 1 ? ends : ends.reverse();
      for (const id of index.scan({ first: first!, last: last! })) {
        try {
          const doc = collection.docs.get(id);
          access.write({ collection, id, doc: null });
          if (doc !== undefined) onRemoved(collection.name, doc);
        } catch (error) {
          // The next round takes it.
          if (!(error instanceof Locked)) throw error;
        }
      }
    }
}
