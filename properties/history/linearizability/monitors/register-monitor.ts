/**
 * Decides a register whose writes all have different values, in O(n log n) time (Gibbons and Korach, "Testing
 * shared memories", 1997). Each response then shows which write it has read.
 *
 * In a valid order, a write and its reads stand together. So does a *chain*: a write, its reads, the cas that
 * replaces its value, the reads of that, and so on. A chain A must precede a chain B if A's first return is
 * before B's last invocation. If B need not also precede A, then A has the smaller sum of these two times. So
 * if there is any valid order, sorting the chains by that sum gives one.
 */
import { countWhile } from '../../../../core/text/count-while.ts';
import type { Operation } from '../../history.ts';
import type { AnyModel } from '../model.ts';
import { RegisterValues, type Value } from './register-values.ts';

export interface RegisterVerdict {
  /**
   * A valid order of the history. If there is a violation: of the operations that returned before it, and of
   * the open ones that they need.
   */
  readonly order: readonly Operation[];
  readonly violation: Conflict | null;
}

/**
 * The first return that cannot be linearized, and a few operations that are not linearizable by themselves.
 */
interface Conflict {
  readonly failed: Operation;
  readonly proof: readonly Operation[];
}

/**
 * @param operations one component, as `componentsOf` returns it
 * @returns `null` for another model, if a value is written twice, or if a cas has found another value
 */
export function monitorRegister(model: AnyModel, operations: readonly Operation[]): RegisterVerdict | null {
  const register = RegisterValues.of(model, operations);
  if (register === null) return null;
  const whole = check(register, Infinity);
  if ('order' in whole) return { order: whole.order, violation: null };
  const returns = operations.filter((o) => o.outcome === 'ok').sort((a, b) => a.completedAt - b.completedAt);
  const countBefore = (time: number): number =>
    countWhile(returns.length, (i) => returns[i]!.completedAt < time);
  // The history is linearizable before `returns[low]`, and not with `returns[high]`.
  let { conflict } = whole;
  let order: readonly Operation[] = [];
  let low = 0;
  let high = countBefore(conflict.failed.completedAt);
  // Mostly there is one violation, so every other try asks whether the known one is the first.
  for (let tries = 0; low < high; tries += 1) {
    const probe = tries % 2 === 0 ? high : (low + high + 1) >>> 1;
    const before = check(register, returns[probe]!.completedAt);
    if ('order' in before) {
      order = before.order;
      low = probe;
    } else {
      conflict = before.conflict;
      high = countBefore(conflict.failed.completedAt);
    }
  }
  return { order, violation: conflict };
}

type Checked = { readonly order: readonly Operation[] } | { readonly conflict: Conflict };

/** Operations that contradict each other, without the writes that they refer to. */
interface Clash {
  readonly clash: readonly Operation[];
}

interface Chain {
  /** Its operations are `members.slice(from, to)`, in the only order that the model allows. */
  readonly from: number;
  readonly to: number;
  readonly firstReturn: number;
  readonly lastInvocation: number;
}

interface Chains {
  readonly members: readonly Operation[];
  /** The first one is that of the initial value. */
  readonly chains: readonly Chain[];
}

type HasReturned = (operation: Operation) => boolean;

/** Checks the history as it was just before `now`. Operations that were open then need not take effect. */
function check(register: RegisterValues, now: number): Checked {
  const hasReturned: HasReturned = (o) => o.outcome === 'ok' && o.completedAt < now;
  const chained = chainsOf(register, hasReturned);
  const ordered = 'clash' in chained ? chained : orderOf(chained, hasReturned);
  return 'clash' in ordered ? { conflict: conflictOf(register, ordered, hasReturned) } : ordered;
}

function chainsOf(register: RegisterValues, hasReturned: HasReturned): Chains | Clash {
  const tookEffect = register.writesThatTookEffect(hasReturned);
  const members: Operation[] = [];
  const chains: Chain[] = [];
  const isChained = new Uint8Array(register.values.length);
  for (const first of register.values) {
    const isInitial = first === register.initial;
    const isWritten = first.writer !== null && first.replaces === null && tookEffect[first.index] === 1;
    if (!isInitial && !isWritten) continue;
    const from = members.length;
    for (let value: Value | undefined = first; value !== undefined;) {
      isChained[value.index] = 1;
      if (value.writer !== null) members.push(value.writer);
      for (const read of value.reads) if (hasReturned(read)) members.push(read);
      const next: readonly Value[] = value.replacedBy.filter(({ index }) => tookEffect[index] === 1);
      // A value is never written again, so only one cas can replace it.
      if (next.length > 1) return { clash: next.slice(0, 2).flatMap(({ writer }) => writer ?? []) };
      value = next[0];
    }
    let firstReturn = isInitial ? -Infinity : Infinity;
    let lastInvocation = -Infinity;
    for (let i = from; i < members.length; i += 1) {
      const member = members[i]!;
      if (hasReturned(member)) firstReturn = Math.min(firstReturn, member.completedAt);
      lastInvocation = Math.max(lastInvocation, member.invokedAt);
    }
    chains.push({ from, to: members.length, firstReturn, lastInvocation });
  }
  // No write leads to the other values.
  for (const { index, reads, writer } of register.values) {
    if (isChained[index] === 1) continue;
    const shown = reads.find(hasReturned) ?? (writer !== null && hasReturned(writer) ? writer : undefined);
    if (shown !== undefined) return { clash: [shown] };
  }
  return { members, chains };
}

/** Sorts the chains, and checks the result against real time. */
function orderOf({ members, chains }: Chains, hasReturned: HasReturned): { order: Operation[] } | Clash {
  const bySum = (a: Chain, b: Chain): number =>
    a.firstReturn - b.firstReturn + (a.lastInvocation - b.lastInvocation);
  const order: Operation[] = [];
  let latest: { readonly operation: Operation; readonly chain: Chain } | null = null;
  for (const chain of [...chains.slice(0, 1), ...chains.slice(1).sort(bySum)]) {
    for (let i = chain.from; i < chain.to; i += 1) {
      const operation = members[i]!;
      if (latest !== null && hasReturned(operation) && operation.completedAt < latest.operation.invokedAt) {
        const reverse = latest.chain === chain ? [] : whyBefore(members, latest.chain, chain);
        return { clash: [latest.operation, operation, ...reverse] };
      }
      if (latest === null || operation.invokedAt > latest.operation.invokedAt) latest = { operation, chain };
      order.push(operation);
    }
  }
  return { order };
}

/** The two operations that force one chain before another. The chain of the initial value needs none. */
function whyBefore(members: readonly Operation[], earlier: Chain, later: Chain): readonly Operation[] {
  const returned = members.slice(earlier.from, earlier.to).find((o) => o.completedAt === earlier.firstReturn);
  const invoked = members.slice(later.from, later.to).find((o) => o.invokedAt === later.lastInvocation);
  return returned === undefined || invoked === undefined ? [] : [returned, invoked];
}

function conflictOf(register: RegisterValues, { clash }: Clash, hasReturned: HasReturned): Conflict {
  const some = [...new Set([...clash, ...register.originsOf(clash)])];
  // An open write is in a conflict only because a response has shown its value.
  const witnesses = some
    .filter((o) => !hasReturned(o))
    .flatMap((o) => register.witnessOf(o, hasReturned) ?? []);
  const proof = [...new Set([...some, ...witnesses, ...register.originsOf(witnesses)])];
  // A write is legal in every state, so it is not the one to fail if another returned at the same time.
  const isWrite = (o: Operation): number => Number((o.op as { readonly f: string }).f === 'write');
  const failed = proof
    .filter(hasReturned)
    .reduce((a, b) => ((b.completedAt - a.completedAt || isWrite(a) - isWrite(b)) > 0 ? b : a));
  return { failed, proof };
}
