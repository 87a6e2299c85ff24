/** The shape of a request: its route, statement, command or script, with `*` and `?` in place of values. */
import { shapeOfMongoCall } from './mongodb.ts';

export type Protocol = 'http' | 'redis' | 'postgres' | 'mongodb';

/** Whether its server tells each end of a statement or a transaction, by `statementRan`. */
export function hasStatements(protocol: string): boolean {
  return protocol === 'postgres' || protocol === 'mongodb';
}

/** Of a longer shape, the middle is left out. Statements that begin alike mostly differ at their end. */
const HEAD = 120;
const TAIL = 80;

/**
 * `POST /orders/*`, `SET lock:*`, `UPDATE jobs SET state = ? WHERE id = ?`. Ids that are plain words stay.
 * @param text as in the note `requestTaken`
 */
export function shapeOf(protocol: Protocol, text: string): string {
  const shape = { http: routeOf, redis: commandOf, postgres: statementOf, mongodb: shapeOfMongoCall }[
    protocol
  ](text);
  return shape.length <= HEAD + TAIL ? shape : `${shape.slice(0, HEAD)} … ${shape.slice(-TAIL)}`;
}

function routeOf(text: string): string {
  const [method = '', target = ''] = text.split(' ', 2);
  return `${method} ${withoutIds(target.split('?', 1)[0]!, '/')}`;
}

function commandOf(text: string): string {
  const [name = '', first, , key] = text.split(' ', 4);
  if (first === undefined) return name;
  if (!/^(EVAL|FCALL)/.test(name)) return `${name} ${withoutIds(first, ':')}`;
  // A short script stands here in full, and has spaces.
  if (!/^(EVALSHA|FCALL)/.test(name) && first !== '(script)') return text.split(/ \d+(?: |$)/, 1)[0]!;
  return `${name} ${first}${key === undefined ? '' : ` ${withoutIds(key, ':')}`}`;
}

function withoutIds(name: string, separator: string): string {
  const isId = (part: string): boolean => /[\d@…]/.test(part) && !/^(v\d+|[\w.]+\.[A-Z]\w*)$/.test(part);
  return name
    .split(separator)
    .map((part) => (isId(part) ? '*' : part))
    .join(separator);
}

const COMMENT_OR_VALUE =
  /(--[^\n]*|\/\*.*?\*\/)|("(?:[^"]|"")*")|'(?:[^']|'')*'|(?<![\w$])\$?\d+(?:\.\d+)?\b/gs;

function statementOf(text: string): string {
  return text
    .replace(COMMENT_OR_VALUE, (_, comment?: string, name?: string) => (comment ? ' ' : (name ?? '?')))
    .replace(/\s+/g, ' ')
    .replace(/(?<=[=(,] ?)-\?/g, '?')
    .replace(/\?(?: ?, ?\?)+/g, '?')
    .replace(/(\([^()]*\))(?: ?, ?\1)+/g, '$1')
    .replace(/(?<=\bsavepoint )\S+/gi, '*')
    .replace(/[; ]+$/, '')
    .trim();
}
