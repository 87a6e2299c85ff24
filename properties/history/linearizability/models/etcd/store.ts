/**
 * The known part of etcd's store at one revision. A store at revision 1 is empty, so everything about it is
 * known. If a history starts later, a key is unknown until an operation writes it or a response shows it.
 */
import { countWhile } from '../../../../../core/text/count-while.ts';
import type { EtcdValue } from './requests.ts';

/** A key that exists. A field is `undefined` if it is unknown. */
export interface StoredKey {
  readonly value: EtcdValue | undefined;
  readonly modRevision: number;
  readonly version: number | undefined;
  /** `null`: the key is attached to no lease. */
  readonly lease: string | null | undefined;
}

/** The entry of a key: `null` if the key does not exist, and `undefined` if that is unknown. */
export type Holding = StoredKey | null | undefined;

export interface Slot {
  readonly key: string;
  readonly holding: Holding;
}

/** The keys from `from` up to but not including `to`. `null`: the interval has no end. */
export interface KeyInterval {
  readonly from: string;
  readonly to: string | null;
}

export interface Store {
  readonly revision: number;
  /** The revision at which the history starts. */
  readonly start: number;
  /** Sorted by key. */
  readonly slots: readonly Slot[];
  /** In these intervals, a key without a slot does not exist. Elsewhere such a key is unknown. */
  readonly listed: readonly KeyInterval[];
  /** The leases that the history has granted and not revoked. */
  readonly granted: readonly string[];
  /** The leases that the history has revoked. Only needed if unknown leases may exist, so otherwise empty. */
  readonly revoked: readonly string[];
  /** The revision of the last compaction in the history; −1 before the first, since etcd can compact at 0. */
  readonly compacted: number;
}

export function storeAt(start: number): Store {
  const listed = start === 1 ? [{ from: '', to: null }] : [];
  return { revision: start, start, slots: [], listed, granted: [], revoked: [], compacted: -1 };
}

/** Whether the key `a` sorts before `b`. etcd compares UTF-8 bytes, which is the order of code points. */
export function isBefore(a: string, b: string): boolean {
  let i = 0;
  while (i < a.length && a.charCodeAt(i) === b.charCodeAt(i)) i += 1;
  return (a.codePointAt(i) ?? -1) < (b.codePointAt(i) ?? -1);
}

export function contains({ from, to }: KeyInterval, key: string): boolean {
  return !isBefore(key, from) && (to === null || isBefore(key, to));
}

export function isListed({ listed }: Store, { from, to }: KeyInterval): boolean {
  return listed.some(
    (one) => contains(one, from) && (one.to === null || (to !== null && !isBefore(one.to, to))),
  );
}

function indexOf(slots: readonly Slot[], key: string): number {
  return countWhile(slots.length, (i) => isBefore(slots[i]!.key, key));
}

export function slotsIn({ slots }: Store, { from, to }: KeyInterval): readonly Slot[] {
  return slots.slice(indexOf(slots, from), to === null ? slots.length : indexOf(slots, to));
}

export function holdingOf(store: Store, key: string): Holding {
  const slot = store.slots[indexOf(store.slots, key)];
  if (slot?.key === key) return slot.holding;
  return store.listed.some((one) => contains(one, key)) ? null : undefined;
}

export function withHolding(store: Store, key: string, holding: Holding): Store {
  const index = indexOf(store.slots, key);
  const replaced = store.slots[index]?.key === key ? 1 : 0;
  const needsSlot = holding !== null || !store.listed.some((one) => contains(one, key));
  return {
    ...store,
    slots: store.slots.toSpliced(index, replaced, ...(needsSlot ? [{ key, holding }] : [])),
  };
}

export function mayHaveLease({ start, granted, revoked }: Store, lease: string): boolean {
  return granted.includes(lease) || (start > 1 && !revoked.includes(lease));
}
