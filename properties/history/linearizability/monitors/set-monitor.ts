/**
 * The monitor of sets that are only added to and read as a whole, as in Jepsen's `set` and `set-full`
 * workloads. Such a set only grows, so the responses fix the order of the reads: a smaller read comes before
 * a larger one, and each element is added between the last read that lacks it and the first that has it. The
 * history is linearizable if and only if each read contains all smaller ones, and this order agrees with real
 * time. The monitor checks the reads in the order of their returns, in time linear in their total size.
 */
import type { Operation } from '../../history.ts';
import { nameOfValue } from '../models/json-value.ts';
import { byInvocation, elementOf, isNamed, returnOf, type Accepted, type Refuted } from './monitor.ts';
import { proofOfFlaw, type Flaw } from './set-proof.ts';

/** An element with its adds. If it has several, the first one that takes effect makes the others idle. */
interface Member {
  readonly value: unknown;
  readonly adds: Operation[];
  /** The element is absent until this add is invoked. */
  firstInvoked: Operation;
  /** The element is present once this add has returned. */
  firstReturned: Operation;
  /** The last read that was checked and has it. */
  shownBy: Operation | null;
}

/** A read that fits an order with all that returned before it. */
interface Read {
  readonly operation: Operation;
  readonly members: readonly Member[];
}

export function monitorSet(operations: readonly Operation[]): Accepted | Refuted | null {
  if (!operations.every(isMonitored)) return null;
  const members = membersOf(operations.filter((o) => isNamed(o, 'add')));
  if ([...members.values()].some(dependsOnAddOrder)) return null;
  const acknowledged = [...members.values()]
    .filter(({ firstReturned }) => firstReturned.outcome === 'ok')
    .sort((a, b) => a.firstReturned.completedAt - b.firstReturned.completedAt);
  const reads = operations
    .filter((o) => isNamed(o, 'read') && o.outcome === 'ok')
    .sort((a, b) => a.completedAt - b.completedAt);
  /** The reads so far, from the smallest to the largest. */
  const chain: Read[] = [];
  for (const operation of reads) {
    const { read, extra } = readOf(operation, members);
    const place = chain.findLastIndex((other) => other.members.length <= read.members.length) + 1;
    const flaw =
      lostElements(read, acknowledged) ??
      extra ??
      skippedElement(read, acknowledged) ??
      conflictInChain(read, chain, place);
    if (flaw !== null) {
      return {
        verdict: 'violation',
        failed: operation,
        order: () => orderOf(chain, acknowledged, operation.completedAt),
        proof: (refused) => proofOfFlaw(flaw, operation, operations, refused),
      };
    }
    chain.splice(place, 0, read);
  }
  return { verdict: 'ok', order: () => orderOf(chain, acknowledged, Infinity) };
}

function isMonitored(operation: Operation): boolean {
  if (isNamed(operation, 'add')) return true;
  return isNamed(operation, 'read') && (operation.outcome !== 'ok' || Array.isArray(operation.value));
}

/** An add may answer whether it changed the set. Only `true` from the element's only add is always right. */
function dependsOnAddOrder({ adds }: Member): boolean {
  return adds.some(({ value }) => value === false || (value === true && adds.length > 1));
}

function membersOf(adds: readonly Operation[]): ReadonlyMap<string | number, Member> {
  const members = new Map<string | number, Member>();
  for (const add of adds) {
    const value = elementOf(add);
    const member = members.getOrInsertComputed(nameOfValue(value), (): Member => {
      return { value, adds: [], firstInvoked: add, firstReturned: add, shownBy: null };
    });
    member.adds.push(add);
    if (add.invokedAt < member.firstInvoked.invokedAt) member.firstInvoked = add;
    if (returnOf(add) < returnOf(member.firstReturned)) member.firstReturned = add;
  }
  return members;
}

/** Marks the members that the read has. `extra` is the first element that it cannot have. */
function readOf(
  operation: Operation,
  members: ReadonlyMap<string | number, Member>,
): { readonly read: Read; readonly extra: Flaw | null } {
  const shown: Member[] = [];
  let extra: Flaw | null = null;
  for (const element of operation.value as readonly unknown[]) {
    const member = members.get(nameOfValue(element));
    if (member === undefined || member.firstInvoked.invokedAt > operation.completedAt) {
      extra ??= { kind: 'not added', element };
    } else if (member.shownBy === operation) extra ??= { kind: 'repeated', element };
    else {
      member.shownBy = operation;
      shown.push(member);
    }
  }
  return { read: { operation, members: shown }, extra };
}

/** The members whose add returned before this time, and that the read lacks. */
function lackedBefore(time: number, { operation }: Read, acknowledged: readonly Member[]): readonly Member[] {
  const lacked: Member[] = [];
  for (const member of acknowledged) {
    if (member.firstReturned.completedAt >= time) break;
    if (member.shownBy !== operation) lacked.push(member);
  }
  return lacked;
}

function lostElements(read: Read, acknowledged: readonly Member[]): Flaw | null {
  const [first, ...others] = lackedBefore(read.operation.invokedAt, read, acknowledged);
  if (first === undefined) return null;
  return { kind: 'lost', element: first.value, others: others.map(({ value }) => value) };
}

/** A read that has an element must have all those whose add returned before that element's add began. */
function skippedElement(read: Read, acknowledged: readonly Member[]): Flaw | null {
  let newest = read.members[0];
  if (newest === undefined) return null;
  for (const member of read.members) {
    if (member.firstInvoked.invokedAt > newest.firstInvoked.invokedAt) newest = member;
  }
  const [skipped] = lackedBefore(newest.firstInvoked.invokedAt, read, acknowledged);
  return skipped === undefined ? null : { kind: 'skipped', element: skipped.value, newer: newest.value };
}

/** @param place the number of reads in the chain that are not larger than this one */
function conflictInChain({ operation, members }: Read, chain: readonly Read[], place: number): Flaw | null {
  const lackedOf = (other: Read): Member | undefined =>
    other.members.find((one) => one.shownBy !== operation);
  const isEarlier = (other: Read): boolean => other.operation.completedAt < operation.invokedAt;
  const conflictWith = (other: Read): Flaw => {
    const element = lackedOf(other)!.value;
    if (isEarlier(other)) return { kind: 'read before', element, other: other.operation };
    const theirs = new Set(other.members);
    const own = members.find((one) => !theirs.has(one))!.value;
    return { kind: 'forked', element, own, other: other.operation };
  };
  const earlierAndLarger = chain.slice(place).find(isEarlier);
  if (earlierAndLarger !== undefined) return conflictWith(earlierAndLarger);
  // Each read of the chain contains the one before it, so it is enough to compare the two neighbours.
  const smaller = chain[place - 1];
  if (smaller !== undefined && lackedOf(smaller) !== undefined) return conflictWith(smaller);
  const larger = chain[place];
  if (larger === undefined) return null;
  const shared = larger.members.filter((one) => one.shownBy === operation).length;
  return shared < members.length ? conflictWith(larger) : null;
}

/**
 * A valid order of the reads in the chain, of the adds that they need, and of all adds that returned before
 * the time `until`. Each operation gets the earliest time that the operations before it allow.
 */
function orderOf(
  chain: readonly Read[],
  acknowledged: readonly Member[],
  until: number,
): readonly Operation[] {
  const timed: { readonly operation: Operation; readonly at: number }[] = [];
  const added = new Set<Member>();
  let now = -Infinity;
  const addAll = (members: readonly Member[]): void => {
    const fresh = members.filter((member) => !added.has(member));
    for (const member of fresh.sort((a, b) => byInvocation(a.firstInvoked, b.firstInvoked))) {
      added.add(member);
      now = Math.max(now, member.firstInvoked.invokedAt);
      timed.push({ operation: member.firstInvoked, at: now });
      for (const idle of member.adds) {
        if (idle === member.firstInvoked || returnOf(idle) >= until) continue;
        timed.push({ operation: idle, at: Math.max(now, idle.invokedAt) });
      }
    }
  };
  for (const { operation, members } of chain) {
    addAll(members);
    now = Math.max(now, operation.invokedAt);
    timed.push({ operation, at: now });
  }
  addAll(acknowledged.filter(({ firstReturned }) => firstReturned.completedAt < until));
  return timed.sort((a, b) => a.at - b.at).map(({ operation }) => operation);
}
