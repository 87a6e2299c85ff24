/** Says which fields of an area a step reads and writes. In doubt, a field counts as read. */
import type { FieldAccess } from '../../../core/observe-requests.ts';
import type { Step } from './steps.ts';

/** Stands for all fields in `read`. */
export const ALL_FIELDS = '*';

const UNKNOWN: FieldAccess = { read: [ALL_FIELDS], written: [] };

/** `SET n =` or `, n =`, with the second `n` of `n = n + 1` or `n = coalesce(t.n, 0) + 1`. */
const SQL_ASSIGNMENT = /(?:\bset\s|,)\s*(\w+)\s*=\s*(?:(?:coalesce\s*)?\(?(?:\w+\.)*\1\b)?/g;
const SQL_SET_CLAUSE = /\bset\s.*?(?=\b(?:where|from|returning)\b|$)/gs;
/** These parts of a statement look at no stored column. */
const SQL_WITHOUT_READS = /\binsert\s+into\s+[\w.]+\s*\([\w\s,]*\)|\bexcluded\.\w+|\bcount\(\*\)/g;

export function accessesTo(area: string, step: Step): readonly FieldAccess[] {
  if (step.facts.kind !== 'command') return [accessOfStatement(step)];
  return step.keys
    .filter((use) => use.area === area)
    .map(({ access = UNKNOWN, wasThere }) =>
      wasThere || access.written.length === 0 ? access : { ...access, written: [...access.written, ''] },
    );
}

export function accessOfStatement(step: Step): FieldAccess {
  const { syntax, access = UNKNOWN } = step.facts;
  if (syntax === 'sql') return step.text.endsWith('…') ? UNKNOWN : accessOfSql(step);
  return { read: access.read.map(columnOf), written: access.written.map(columnOf) };
}

/** Each word counts as a column that is read, unless it only names what the statement assigns. */
function accessOfSql({ text, rows }: Step): FieldAccess {
  const sql = text.toLowerCase().replaceAll('"', '').replace(SQL_WITHOUT_READS, ' ');
  const clauses = sql.match(SQL_SET_CLAUSE) ?? [];
  const rest = sql.replace(SQL_SET_CLAUSE, (clause) => clause.replace(SQL_ASSIGNMENT, ' '));
  return {
    // A result may hold a whole row, as that of `row_to_json(t)` does.
    read: wordsIn(`${rest} ${JSON.stringify(rows)}`),
    written: clauses.flatMap((clause) => capturesIn(clause, SQL_ASSIGNMENT)),
  };
}

/** The name by which statements know a field of a row or a document: `stats` for `Stats.bytes`. */
export function columnOf(path: string): string {
  return wordsIn(path)[0] ?? path;
}

function wordsIn(text: string): readonly string[] {
  return text.toLowerCase().match(/[\p{L}\d_]+|\*/gu) ?? [];
}

function capturesIn(text: string, pattern: RegExp): readonly string[] {
  return [...text.matchAll(pattern)].flatMap(([, captured]) => captured ?? []);
}
