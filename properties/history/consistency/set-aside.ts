/**
 * Removes operations that fit into any order of the others, so that the search need not place them. On
 * objects with only plain writes and reads, whose writes are known, these are the only operations of their
 * process: a read can go right after the write that it shows, and a write that no operation reads can go
 * last. A client gets a new process after each time-out, so a history may contain thousands of them.
 */
import { addAt, countAt } from '../../map-entries.ts';
import type { Operation } from '../history.ts';
import type { Placed } from './program-order.ts';
import type { Seen } from './seen.ts';

/** The operations that remain to be placed, and a way to restore the others. */
export interface SetAside {
  readonly rest: readonly Placed[];
  /** An order of all operations, given one of the remaining ones. */
  putBack(order: readonly Operation[]): readonly Operation[];
}

/** Reduces `readers` by the removed operations. */
export function setAside(all: readonly Placed[], seen: Seen): SetAside {
  const { readers } = seen;
  const inProcess = new Map<number, number>();
  for (const { operation } of all) countAt(inProcess, operation.process);
  const isFree = ({ operation, object }: Placed): boolean =>
    inProcess.get(operation.process) === 1 && seen.isPlain(object);
  const readsOf = new Map<number, Operation[]>();
  const others = all.filter((one) => {
    const { read, wrote } = seen.accessOf(one);
    if (!isFree(one) || wrote >= 0 || read < 0) return true;
    addAt(readsOf, read, one.operation);
    readers[read]! -= 1;
    return false;
  });
  if (others.length === all.length) return { rest: all, putBack: (order) => order };
  const last: Operation[] = [];
  const rest = others.filter((one) => {
    if (!isFree(one) || readers[seen.accessOf(one).wrote] !== 0) return true;
    last.push(one.operation);
    return false;
  });
  return {
    rest,
    putBack(order) {
      const first: Operation[] = [];
      const after = new Map<Operation, readonly Operation[]>();
      for (const [version, reads] of readsOf) {
        const { operation } = seen.history.versions[version]!;
        if (operation === null) first.push(...reads);
        else after.set(operation, reads);
      }
      return [...first, ...[...order, ...last].flatMap((o) => [o, ...(after.get(o) ?? [])])];
    },
  };
}
