/** Shortens an SQL statement in its lists of columns and values, never in its tables or conditions. */
import { oneLine } from '../../words/observation-words.ts';

/** A string, a comment, a quoted name, a word, spaces, or one other character. */
const TOKEN = /'(?:[^']|'')*'|--[^\n]*|\/\*.*?\*\/|"[^"]*"|[\w$]+|\s+|./gs;
/** A list ends at one of these words. */
const afterList = /^(from|where|returning|union|intersect|except|order|group|limit|for|on|;)$/i;
const STRING_MAX = 24;
/** A statement without a condition, such as CREATE TABLE, is cut at this many times the wanted length. */
const HARD_LIMIT = 4;

type Tokens = readonly string[];
type Step = (tokens: Tokens) => Tokens;

/** A shortened statement keeps at most this many columns of each list. */
const columnsMax = { selected: 3, set: 3, inserted: 4 };

/** Each step loses more than the one before it. */
const steps: readonly Step[] = [
  withoutAliases,
  (tokens) =>
    withLists(tokens, /^(select|returning)$/i, (items) =>
      items.length > columnsMax.selected ? ['…'] : items.map(join),
    ),
  (tokens) =>
    withLists(tokens, /^(set|values)$/i, (items) => items.map((item) => join(item.map(shortString)))),
  (tokens) => withLists(tokens, /^values$/i, (rows) => firstOf(rows.map(join), 1)),
  withShortInsert,
  (tokens) => withLists(tokens, /^set$/i, (items) => firstOf(items.map(join), columnsMax.set)),
];

export function shortSql(sql: string, max: number): string {
  let tokens: Tokens = (sql.trim().replace(/;$/, '').match(TOKEN) ?? []).map(plain);
  for (const step of steps) if (join(tokens).length > max) tokens = step(tokens);
  const text = join(tokens);
  return text.length > HARD_LIMIT * max && !/\bwhere\b/i.test(text)
    ? `${text.slice(0, HARD_LIMIT * max)}…`
    : text;
}

function plain(token: string): string {
  if (/^(\s|--|\/\*)/.test(token)) return ' ';
  return /^"\w+"$/.test(token) ? token.slice(1, -1) : token;
}

function join(tokens: Tokens): string {
  return oneLine(tokens.join('')).replaceAll(/ {2,}/g, ' ').trim();
}

function shortString(token: string): string {
  return token.startsWith("'") && token.length > STRING_MAX + 2 ? `${token.slice(0, STRING_MAX)}…'` : token;
}

function firstOf(items: readonly string[], count: number): readonly string[] {
  return items.length > count ? [...items.slice(0, count), '…'] : items;
}

/** With one table, `boat.name` says no more than `name`. */
function withoutAliases(tokens: Tokens): Tokens {
  const outside = tokens.map((token) => (token.startsWith("'") ? "''" : token)).join('');
  const tables = outside.match(/\b(from|join|into|using)\b|^update\b/gi) ?? [];
  const [, table, alias] = /\b(?:from|update|into) ([\w.]+)(?: (?:as )?(\w+))?/i.exec(outside) ?? [];
  if (tables.length !== 1 || table === undefined || /\bon conflict\b/i.test(outside)) return tokens;
  const isUsed =
    alias !== undefined && (outside.includes(`${alias}.`) || outside.includes(`${table} AS ${alias}`));
  const names = [table, ...(isUsed ? [alias] : [])];
  const bare = tokens.filter(
    (token, i) =>
      !(names.includes(token) && tokens[i + 1] === '.') && !(token === '.' && names.includes(tokens[i - 1]!)),
  );
  const at = isUsed ? bare.findLastIndex((token) => token === alias) : -1;
  if (at < 0) return bare;
  const from = /^as$/i.test(bare[at - 2] ?? '') ? at - 3 : at - 1;
  return bare.toSpliced(from, at + 1 - from);
}

/** Changes each list that follows one of these words. */
function withLists(
  tokens: Tokens,
  word: RegExp,
  change: (items: readonly Tokens[]) => readonly string[],
): Tokens {
  const result: string[] = [];
  for (let at = 0; at < tokens.length; at += 1) {
    result.push(tokens[at]!);
    if (!word.test(tokens[at]!)) continue;
    const { items, end } = listAt(tokens, at + 1);
    // A subquery has tables and conditions.
    if (items.some((item) => item.some((token) => /^select$/i.test(token)))) continue;
    const after = tokens[end] === ')' ? '' : ' ';
    result.push(...(` ${change(items).join(', ')}${after}`.match(TOKEN) ?? []));
    at = end - 1;
  }
  return result;
}

/** The items between commas, and the position after the last one. */
function listAt(tokens: Tokens, start: number): { items: Tokens[]; end: number } {
  const items: string[][] = [[]];
  let [end, depth] = [start, 0];
  for (; end < tokens.length; end += 1) {
    const token = tokens[end]!;
    if (depth === 0 && (token === ')' || afterList.test(token))) break;
    depth += token === '(' || token === '[' ? 1 : token === ')' || token === ']' ? -1 : 0;
    if (depth === 0 && token === ',') items.push([]);
    else items.at(-1)!.push(token);
  }
  return { items, end };
}

/** Keeps the first columns that get a value, with their values. */
function withShortInsert(tokens: Tokens): Tokens {
  const word = tokens.findIndex((token) => /^values$/i.test(token));
  const [columnsAt, valuesAt] = [tokens.indexOf('(') + 1, tokens.indexOf('(', word) + 1];
  if (!/^insert$/i.test(tokens[0] ?? '') || word < 0 || columnsAt > word) return tokens;
  const [columns, values] = [listAt(tokens, columnsAt), listAt(tokens, valuesAt)];
  const kept = values.items
    .flatMap((item, i) => (/^(default|null)$/i.test(join(item)) ? [] : i))
    .slice(0, columnsMax.inserted);
  if (kept.length === values.items.length || columns.items.length !== values.items.length) return tokens;
  const short = ({ items }: { items: Tokens[] }): Tokens =>
    [...kept.map((i) => join(items[i]!)), '…'].join(', ').match(TOKEN)!;
  return [
    ...[...tokens.slice(0, columnsAt), ...short(columns)],
    ...[...tokens.slice(columns.end, valuesAt), ...short(values), ...tokens.slice(values.end)],
  ];
}
