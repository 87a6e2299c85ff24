/** Compares rows, documents or keys of two moments, in the same way for all stores. */
import type { Change, Json } from '../../store.ts';

export interface Row {
  readonly place: string;
  /** As JSON. A row of a table without a primary key has none. */
  readonly key: string | undefined;
  readonly json: string;
  /** Tells rows apart whose JSON is the same, such as a date and its text. */
  readonly exact?: string;
}

/** A text of JSON, or a number outside of one. */
const TEXT_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;
/** A double keeps every decimal number with this many digits. */
const SAFE_DIGITS = 15;

/** Both lists must have all rows that may differ. A row that is equal in both is no change. */
export function changesBetween(before: readonly Row[], after: readonly Row[]): Change[] {
  const sides = [
    ...without(before, after).map((row) => ({ row, side: 'before' as const })),
    ...without(after, before).map((row) => ({ row, side: 'after' as const })),
  ].sort((a, b) => compareRows(a.row, b.row));
  const changes: Change[] = [];
  for (const [i, { row, side }] of sides.entries()) {
    const { place, key, json } = row;
    const previous = sides[i - 1];
    const isUpdate =
      key !== undefined &&
      side === 'after' &&
      previous?.side === 'before' &&
      compareRows(previous.row, row) === 0;
    if (isUpdate) changes.push({ ...changes.pop()!, after: parsed(json) });
    else changes.push({ place, ...(key !== undefined && { key: parsed(key) }), [side]: parsed(json) });
  }
  return changes;
}

/** Equal rows count one by one, because a table without a key may have several. */
function without(rows: readonly Row[], others: readonly Row[]): Row[] {
  const identityOf = ({ place, key, json, exact }: Row): string => [place, key, exact ?? json].join('\0');
  const counts = new Map<string, number>();
  for (const identity of others.map(identityOf)) counts.set(identity, (counts.get(identity) ?? 0) + 1);
  return rows.filter((row) => {
    const identity = identityOf(row);
    const count = counts.get(identity) ?? 0;
    counts.set(identity, count - 1);
    return count <= 0;
  });
}

function compareRows(a: Row, b: Row): number {
  const [one, other] = a.place === b.place ? [a.key ?? a.json, b.key ?? b.json] : [a.place, b.place];
  if (one === other) return 0;
  return one < other ? -1 : 1;
}

/** A number that JavaScript would round becomes text. */
export function parsed(json: string): Json {
  const isRounded = (token: string): boolean =>
    !token.startsWith('"') &&
    (!Number.isFinite(Number(token)) || (token.length > SAFE_DIGITS && !isKept(token)));
  return JSON.parse(
    json.replace(TEXT_OR_NUMBER, (token) => (isRounded(token) ? `"${token}"` : token)),
  ) as Json;
}

function isKept(number: string): boolean {
  const digitsOf = (text: string): string => text.replace(/[eE].*|\D/g, '').replace(/^0+|0+$/g, '');
  return digitsOf(String(Number(number))) === digitsOf(number);
}
