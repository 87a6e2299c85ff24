/** Adds `FOR UPDATE` to a read: as a proposal, and in the messages of a client. */
import type { RowLock, Statement } from '../../fixes.ts';
import { shapeOf } from '../facts.ts';
import type { Message } from '../protocol.ts';
import { is, levelsOf, quotedName, queryOf, targetOf, treeOf } from './tree.ts';

const AGGREGATE = /^(count|sum|min|max|avg|bool_and|bool_or|\w+_agg)$/;

export function rowLock(read: Statement, write: Statement): RowLock | null {
  const tree = treeOf(read.text);
  const query = queryOf(tree);
  if (query === null || tree.some((node) => is(node, 'distinct', 'group', 'union'))) return null;
  const aggregates = levelsOf(query.results)
    .filter((level) => queryOf(level) === null)
    .some((level) => level.some(({ text }, i) => AGGREGATE.test(text) && level[i + 1]?.kind === 'group'));
  if (aggregates) return null;
  const written = targetOf(treeOf(write.text))?.table.text;
  const { alias } = query.sources.find(({ table }) => table.text === written) ?? query.sources[0]!;
  // The server cannot lock the optional side of an outer join.
  const clause = query.sources.length > 1 ? `FOR UPDATE OF ${quotedName(alias)}` : 'FOR UPDATE';
  return { shape: shapeOf(read.text), clause, statement: withClause(read.text, clause) };
}

function withClause(text: string, clause: string): string {
  const read = text.replace(/[;\s]+$/, '');
  return `${read}${/--.*$/.test(read) ? '\n' : ' '}${clause}`;
}

/** The bytes of a client's message, with the clause if it has one of these reads. */
export function withRowLock(
  { type, bytes }: Message,
  locks: readonly RowLock[],
  inTransaction: boolean,
): Buffer {
  if (locks.length === 0 || (type !== 'Q' && type !== 'P')) return bytes;
  const from = type === 'Q' ? 5 : bytes.indexOf(0, 5) + 1;
  const to = bytes.indexOf(0, from);
  const text = bytes.toString('utf8', from, to);
  const lock = locks.find(({ shape }) => shape === shapeOf(text));
  // A statement with a name is parsed once, and may run in a transaction later.
  const hasName = from > 6;
  if (lock === undefined || !(inTransaction || hasName)) return bytes;
  const locking = Buffer.from(withClause(text, lock.clause));
  const changed = Buffer.concat([bytes.subarray(0, from), locking, bytes.subarray(to)]);
  changed.writeInt32BE(changed.length - 1, 1);
  return changed;
}
