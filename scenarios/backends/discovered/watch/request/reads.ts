/** Decides whether a property read in the program's code reads a request field, also through a plain copy. */
import { isObject } from '../../../../../core/text/plain-data.ts';
import { peek } from '../values.ts';
import type { Notes } from './notes.ts';
import { type Part, partNames } from './sent.ts';
import { isProbedByLanguage, listMethods } from './standard-names.ts';

/** The part that the last read has not found. `req.files?.photo` tells a name even without files. */
const lacking = new WeakMap<Notes, string>();

/** The text of the request whose first character the last read has taken. */
const indexed = new WeakMap<Notes, Part>();

/** `to[0].id` takes a text for a list. `name[0].toUpperCase()` does not, so only the next read decides. */
export function noteIndex(notes: Notes, value: unknown): void {
  const leaf = typeof value === 'string' ? notes.sent.leafOf(value) : undefined;
  if (leaf !== undefined) indexed.set(notes, leaf);
}

/** @returns whether the object belongs to the request */
export function noteRead(notes: Notes, object: unknown, key: string): boolean {
  const { sent } = notes;
  const lacked = lacking.get(notes);
  if (lacked !== undefined) lacking.delete(notes);
  const text = indexed.get(notes);
  indexed.delete(notes);
  if (isProbedByLanguage(key)) return false;
  const isOfCharacter = typeof object === 'string' && object.length === 1 && !(key in String.prototype);
  if (text !== undefined && isOfCharacter) notes.usedAsList(text);
  if (object == null) {
    if (lacked !== undefined && !/^\d/.test(key)) notes.asked(lacked, key);
    return false;
  }
  if (!isObject(object)) {
    const leaf = key in Object(object) || /^\d/.test(key) ? undefined : sent.leafOf(object);
    if (leaf !== undefined && isInBody(leaf)) notes.read(leaf, key, true);
    return leaf !== undefined;
  }
  const value = peek(object, key);
  if (sent.isHolder(object)) {
    const part = partNames.get(key);
    if (value == null && (part === 'files' || part === 'body')) lacking.set(notes, part);
    if (value == null && (part === 'files' || key === 'file')) notes.wantsFiles = true;
    return false;
  }
  if (value !== undefined && !sent.hasKey(key)) return false;
  const origin = sent.originOf(object);
  if (origin !== undefined) notes.read(origin, key, value === undefined);
  return origin !== undefined;
}

/** A call of a method that the value lacks tells which type it should have. */
export function noteCall(notes: Notes, object: unknown, key: string): void {
  // As @fastify/multipart gives uploads.
  if (notes.sent.isHolder(object) && /^(files?|parts|saveRequestFiles)$/.test(key)) notes.wantsFiles = true;
  if (listMethods.has(key)) return noteLoop(notes, object);
  if (typeof object !== 'string' && typeof object !== 'number') return;
  if (key in Object(object) || notes.sent.leafOf(object) === undefined) return;
  const right = key in String.prototype ? 'string' : key in Number.prototype ? 'number' : null;
  if (right !== null) notes.compared({ kind: 'type', left: object, right });
}

export function noteLoop(notes: Notes, value: unknown): void {
  const part = isObject(value) ? notes.sent.exactly(value) : notes.sent.leafOf(value);
  if (part !== undefined && (part.place.length > 1 || isInBody(part))) notes.usedAsList(part);
}

export function noteParsing({ sent, parsed }: Notes, value: unknown): void {
  const part = isObject(value) ? sent.exactly(value) : sent.leafOf(value);
  if (part !== undefined) parsed.push(part.place);
}

function isInBody({ place }: Part): boolean {
  return place[0] === 'body' || place[0] === 'query';
}
