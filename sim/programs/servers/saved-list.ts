/** The store of a server that only adds to a list, as one does with the requests or mails that it has got. */
import type { Change, Store } from '../../store.ts';

/** @param list the store changes it in place */
export function savedList<T>(list: T[], changeOf: (item: T) => Change): Store {
  return {
    obstacle: () => null,
    save() {
      const saved = [...list];
      return {
        changes: () => list.filter((item, i) => item !== saved[i]).map(changeOf),
        obstacle: () => null,
        restore: () => void list.splice(0, Infinity, ...saved),
        release() {},
      };
    },
  };
}
