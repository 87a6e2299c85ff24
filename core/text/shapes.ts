/** Shapes of requests and keys: their text with `*` in place of ids. */
import type { RequestFacts } from '../observe-requests.ts';

/**
 * A long shape keeps this many characters of its ends. Statements that begin alike mostly end differently.
 */
const HEAD = 120;
const TAIL = 80;

export function shortShape(shape: string): string {
  return shape.length <= HEAD + TAIL ? shape : `${shape.slice(0, HEAD)} … ${shape.slice(-TAIL)}`;
}

/** `lock:order:17` becomes `lock:order:*`. Ids that are plain words stay. */
export function shapeOfKey(key: string): string {
  return withoutIds(key, ':');
}

/** @param text begins with the method and the target: `POST /orders/7?page=2` */
export function describeHttp(text: string): RequestFacts {
  const [name = '', target = ''] = text.split(' ', 2);
  const path = target.replace(/\?.*/s, '');
  return {
    kind: 'http',
    name,
    shape: shortShape(`${name} ${withoutIds(path, '/')}`),
    effect: ['GET', 'HEAD', 'OPTIONS'].includes(name) ? 'reads' : 'writes',
    syntax: 'words',
    touches: [{ name: path, where: {}, replaces: name === 'PUT' }],
    mayPoll: name === 'GET',
  };
}

/** The headers by which services recognise a request that they have had before. */
export function isIdempotencyHeader(name: string): boolean {
  const ofRequest = /idempoten|dedup|^(svix|ce|message|paypal-request|repeatability-request)-id$/i;
  return ofRequest.test(name) || /(^|-)((webhook|event)-id|delivery(-id)?)$/i.test(name);
}

function withoutIds(name: string, separator: string): string {
  const isId = (part: string): boolean => /[\d@…]/.test(part) && !/^(v\d+|[\w.]+\.[A-Z]\w*)$/.test(part);
  return name
    .split(separator)
    .map((part) => (isId(part) ? '*' : part))
    .join(separator);
}

const ID_LENGTH_LEAST = 16;

/** Statements name a table with or without its schema, so only the last part counts. */
export function nameOfTable(name: string): string {
  return name
    .slice(name.lastIndexOf('.') + 1)
    .replaceAll('"', '')
    .toLowerCase();
}

/** `cart:*`. A key without a visible id is taken to end with one, as `cart:alice` does. */
export function nameOfKey(key: string): string {
  const parts = key.split(':');
  if (parts.length === 1) return isId(key) ? `${/^[a-z]+[-_./]/.exec(key)?.[0] ?? ''}*` : key;
  const shape = parts.map((part, i) => (i > 0 && isId(part) ? '*' : part));
  return (shape.includes('*') ? shape : shape.with(-1, '*')).join(':');
}

/** As `nameOfKey`, for a fingerprint. Without a visible id, any part but the first may be one. */
export function dataOfKey(key: string): string {
  const [first, ...others] = key.split(':');
  return others.length === 0 || others.some(isId) ? nameOfKey(key) : `${first}:*`;
}

function isId(part: string): boolean {
  return /[\d@]/.test(part) || part.length >= ID_LENGTH_LEAST;
}
