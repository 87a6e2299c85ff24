/** Records the request fields that a program reads through getters, as in `url.searchParams.get('page')`. */
import { types } from 'node:util';
import { isObject } from '../../../../../core/text/plain-data.ts';
import { isProxy, peek } from '../values.ts';
import type { Notes } from './notes.ts';

type Listener = (notes: Notes, given: readonly unknown[], result: unknown) => void;

export function askerOf(object: unknown, method: string): Listener | undefined {
  if (method !== 'get' && method !== 'getAll' && method !== 'has') return undefined;
  const part = isObject(object) ? partOf(object) : undefined;
  if (part === undefined) return undefined;
  return (notes, [name], result) => {
    const isFile = part === 'body' && peek(notes.sent.part('files').value, String(name)) !== undefined;
    notes.asked(isFile ? 'files' : part, name, !result || (Array.isArray(result) && result.length === 0));
  };
}

function partOf(object: object): string | undefined {
  // The cookies of Next.js, which it also gives in a proxy. Its bundles hide the class.
  if (isProxy(object)) return isCookies(object) ? 'cookies' : undefined;
  if (types.isMap(peek(object, '_parsed'))) return 'cookies';
  if (object instanceof URLSearchParams) return 'query';
  return object instanceof FormData ? 'body' : undefined;
}

function isCookies(proxy: object): boolean {
  return types.isMap(Object.getOwnPropertyDescriptor(proxy, '_parsed')?.value);
}
