/**
 * Checks Jepsen's bank workload as Jepsen does. Clients transfer money between accounts, and read all
 * balances at once. Each read must have the same total, and no balance may be missing or negative. That is
 * less than linearizability: a read that is stale as a whole still has the right total.
 */
import { isObject } from '../../core/text/plain-data.ts';
import type { Operation } from './history.ts';
import { forPeople } from './linearizability/explain/for-people.ts';
import { shownValue } from './linearizability/models/json-value.ts';

export interface BankRules {
  /** Default: the total of the first read. */
  readonly total?: number | undefined;
  readonly allowsNegative?: boolean | undefined;
}

export interface BankResult {
  /** The reads that have succeeded. */
  readonly reads: number;
  /** Undefined if there is no such read and none was given, or if banks have different totals. */
  readonly total: number | undefined;
  readonly wrong: WrongBalances | null;
}

export interface WrongBalances {
  /** As Jepsen names them. */
  readonly code: 'unexpected-key' | 'nil-balance' | 'wrong-total' | 'negative-value';
  readonly headline: string;
  readonly remarks: readonly string[];
  /** The read that gave the total, if one did, and then the first wrong one. */
  readonly reads: readonly Operation[];
}

const nameOf = ({ op }: Operation): unknown => (op as { readonly f?: unknown } | null)?.f;

export function isTransfer(op: unknown): boolean {
  const { f, value } = (op ?? {}) as { readonly f?: unknown; readonly value?: unknown };
  return f === 'transfer' && [op, value].flat().some((one) => isObject(one) && 'amount' in one);
}

/** Whether all operations only read numbers of several accounts, as in an excerpt of a bank's history. */
export function readsOnlyBalances(operations: readonly Operation[]): boolean {
  const isBalances = (value: unknown): boolean =>
    isObject(value) &&
    !Array.isArray(value) &&
    Object.keys(value).length > 1 &&
    Object.entries(value).every(([account, one]) => /^\d+$/.test(account) && typeof one === 'number');
  return (
    operations.every((one) => nameOf(one) === 'read' && (one.outcome !== 'ok' || isBalances(one.value))) &&
    operations.some(({ outcome }) => outcome === 'ok')
  );
}

export const isOfBank = (operation: Operation): boolean =>
  ['read', 'transfer'].includes(nameOf(operation) as string);

/** `0: 100, 1: 0` */
export function balanceWords({ value }: Operation): string {
  const all = isObject(value) ? Object.entries(value) : [];
  return (
    forPeople(all.map(([account, balance]) => `${account}: ${shownValue(balance)}`).join(', ')) ||
    'no account'
  );
}

/**
 * Operations with different keys belong to independent banks.
 * @throws Error with the code BAD_OPERATION if a read has not returned balances
 */
export function checkBank(operations: readonly Operation[], rules: BankRules): BankResult {
  const byKey = Map.groupBy(operations, ({ op }) => (op as { readonly key?: unknown } | null)?.key);
  const banks = [...byKey.values()].map((own) => checkOneBank(own, rules));
  const totals = new Set(banks.flatMap(({ total }) => total ?? []));
  return {
    reads: banks.reduce((sum, { reads }) => sum + reads, 0),
    total: totals.size === 1 ? [...totals][0] : undefined,
    wrong: banks.find(({ wrong }) => wrong !== null)?.wrong ?? null,
  };
}

/** A history does not list the accounts, and a store may create one only when it first gets money. */
function accountsIn(operations: readonly Operation[], firstRead: Operation | undefined): ReadonlySet<string> {
  const transfers = operations.flatMap(({ op }) =>
    isTransfer(op) ? [op, (op as { value?: unknown }).value].flat() : [],
  );
  return new Set([
    ...(firstRead === undefined ? [] : balancesOf(firstRead).map(([account]) => account)),
    ...transfers
      .filter(isObject)
      .flatMap(({ from, to }) => [from, to].map((one) => String(one).replace(/^:/, ''))),
  ]);
}

function checkOneBank(operations: readonly Operation[], rules: BankRules): BankResult {
  const reads = operations
    .filter((one) => one.outcome === 'ok' && nameOf(one) === 'read')
    .sort((a, b) => a.completedAt - b.completedAt);
  const source = rules.total === undefined ? reads.slice(0, 1) : [];
  const total = rules.total ?? source.map(totalOf)[0];
  const accounts = accountsIn(operations, reads[0]);
  const flaws = reads.flatMap((read) => flawOf(read, total ?? 0, accounts, rules) ?? []);
  const [first] = flaws;
  if (first === undefined) return { reads: reads.length, total, wrong: null };
  const totals = flaws.filter(({ code }) => code === 'wrong-total').map(({ read }) => totalOf(read));
  const [least, most] = [Math.min, Math.max].map((pick) =>
    totals.reduce((a, b) => pick(a, b), totals[0] ?? 0),
  );
  const range = least === most ? '' : ` Wrong totals range from ${least} to ${most}.`;
  const isFromRead = first.code === 'wrong-total' && source.length > 0;
  const remarks = [
    ...(isFromRead ? [`The first read had ${total}.`] : []),
    `${flaws.length.toLocaleString('en')} of ${reads.length.toLocaleString('en')} reads ${flaws.length === 1 ? 'is' : 'are'} wrong.${range}`,
    ...(isFromRead && least === most && 2 * totals.length > reads.length
      ? [`Most reads have ${least}. If that is the right total, add --total ${least}.`]
      : []),
  ];
  const shown = [...(isFromRead ? source : []), first.read];
  return {
    reads: reads.length,
    total,
    wrong: { code: first.code, headline: first.headline, remarks, reads: shown },
  };
}

function balancesOf({
  id,
  process,
  value,
}: Operation): readonly (readonly [account: string, balance: unknown])[] {
  const all = isObject(value) || value === null ? Object.entries(value ?? {}) : null;
  if (all?.every(([, balance]) => balance === null || typeof balance === 'number')) return all;
  const what = `operation ${id} of process ${process} has read ${forPeople(shownValue(value ?? null))}`;
  const message = `${what}, but a read of a bank returns a number for each account, such as {"0": 95, "1": 5}.`;
  throw Object.assign(new Error(message), { code: 'BAD_OPERATION' });
}

/** Amounts with decimals are not exact in a double, so their sum depends on its order. */
function totalOf(read: Operation): number {
  const sum = balancesOf(read).reduce((before, [, balance]) => before + Number(balance), 0);
  return Number.isInteger(sum) ? sum : Number(sum.toFixed(6));
}

function flawOf(
  read: Operation,
  total: number,
  accounts: ReadonlySet<string>,
  { allowsNegative = false }: BankRules,
): (Pick<WrongBalances, 'code' | 'headline'> & { readonly read: Operation }) | null {
  const balances = balancesOf(read);
  const who = `process ${read.process} read`;
  // A store may list an empty account that it had left out before.
  const [stranger] = balances.find(([account, one]) => one !== 0 && !accounts.has(account)) ?? [];
  if (stranger !== undefined)
    return {
      read,
      code: 'unexpected-key',
      headline: `Unexpected account: ${who} account ${forPeople(stranger)}, which neither the first read nor any transfer has`,
    };
  const missing = balances.find(([, balance]) => balance === null);
  if (missing !== undefined)
    return {
      read,
      code: 'nil-balance',
      headline: `Missing balance: ${who} no balance of account ${forPeople(missing[0])}`,
    };
  const sum = totalOf(read);
  if (sum !== total)
    return {
      read,
      code: 'wrong-total',
      headline: `Wrong total: ${who} balances that add up to ${sum}, instead of ${total}`,
    };
  const [account, balance] = balances.find(([, one]) => Number(one) < 0) ?? [];
  if (account === undefined || allowsNegative) return null;
  return {
    read,
    code: 'negative-value',
    headline: `Negative balance: ${who} ${String(balance)} in account ${forPeople(account)}`,
  };
}
