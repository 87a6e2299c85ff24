/** Says what a request has written, and which of the written keys belong to a lock. */
import type { Request } from '../../properties/programs/requests/requests.ts';
import { dataOf } from './data.ts';

/** A key, a file, or rows of a table. It has no server, because a lock may move in a failover. */
interface WrittenKey {
  readonly name: string;
  /** The values that select the rows or documents. Empty: all of them. */
  readonly where: { readonly [column: string]: string };
}

/** A statement that calls a function, such as `pg_advisory_unlock(7)`, does not show what it changes. */
const OF_FUNCTION = '(function)';
/** `TRUNCATE` and `DROP TABLE` change a table that their facts do not name. */
const ANY_TABLE = '(any table)';

/** Empty for a read, and for an attempt that was refused, such as a `SET NX` of a key that exists. */
export function keysWrittenBy(request: Request): readonly WrittenKey[] {
  const { facts, used, server, answerFacts, status = 0 } = request;
  if (facts.kind === 'statement') return answerFacts?.error === undefined ? tablesWrittenBy(request) : [];
  // A lock service may take and release a lock under different paths, so the service counts as one key.
  if (facts.kind === 'http')
    return facts.effect === 'writes' && status < 400 ? [whole(`(host ${server})`)] : [];
  const isAlwaysWrite = facts.kind === 'file' ? facts.effect === 'writes' : facts.action === 'removes';
  return used
    .filter(({ before, after, hasNewExpiry }) => isAlwaysWrite || before !== after || hasNewExpiry === true)
    .map(({ key }) => whole(key));
}

function tablesWrittenBy(request: Request): readonly WrittenKey[] {
  const { facts, result } = request;
  const { touches = [] } = facts;
  if (facts.isControl === true || facts.routine !== undefined) return [];
  if (touches.length === 0 && facts.syntax === 'sql')
    return [whole(facts.locks === 'table' ? ANY_TABLE : OF_FUNCTION)];
  const hasLocked = facts.locks !== undefined && result?.isEmpty === false;
  return hasLocked || result?.hasChanged === true || dataOf(request).some(({ writes }) => writes)
    ? touches
    : [];
}

function whole(name: string): WrittenKey {
  return { name, where: {} };
}

export function isHeldByConnection(request: Request): boolean {
  const isOfFunction = keysWrittenBy(request).some(({ name }) => name === OF_FUNCTION);
  return request.facts.hasConnectionTransactions === true && (isOfFunction || request.inTransaction === true);
}

/**
 * The keys of a lock are those of the last write before a grant, and those that all holders wrote before
 * their grants.
 * @param beforeGrants for each grant, the last writes of its holder
 * @param all every write of the run
 * @returns whether a written key may be one of them
 */
export function keysOfLock(
  beforeGrants: readonly (readonly Request[])[],
  all: readonly Request[],
): (key: WrittenKey) => boolean {
  const written = beforeGrants.map((requests) => requests.flatMap(keysWrittenBy));
  const isCommon = ({ name }: WrittenKey): boolean =>
    written.every((keys) => keys.some((key) => key.name === name));
  const common = written.flat().filter(isCommon);
  const lasts = beforeGrants.flatMap((requests) => requests.slice(-1).flatMap(keysWrittenBy));
  const keys = [...common, ...lasts];
  const isInSql = beforeGrants.flat().some(({ facts }) => facts.syntax === 'sql');
  const updated = new Set(all.flatMap(updatedColumns));
  return (key) =>
    (isInSql && key.name === ANY_TABLE) ||
    keys.some((known) => known.name === key.name && !isOtherRow(known, key, updated));
}

function updatedColumns({ facts: { rows }, used }: Request): readonly string[] {
  return rows?.kind === 'update' ? Object.keys(rows.set) : used.flatMap(({ fields = [] }) => fields);
}

/**
 * A table may hold many locks. Only a column that no update changes tells its rows apart: `name` does, but
 * `locked` does not. In doubt, the row counts as that of the lock.
 */
function isOtherRow(known: WrittenKey, key: WrittenKey, updated: ReadonlySet<string>): boolean {
  const compared = Object.keys(key.where).filter((column) => column in known.where && !updated.has(column));
  return compared.length > 0 && compared.every((column) => key.where[column] !== known.where[column]);
}
