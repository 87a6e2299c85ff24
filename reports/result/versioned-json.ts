/**
 * Reads documents that carry the number of their schema, and says in words what is wrong with bytes that are
 * none.
 */
import { z } from 'zod';
import { jsonIn } from '../../core/text/plain-data.ts';
import { conflictMarkerLine } from '../../core/text/merge-conflict.ts';
import type { Migration } from '../migrations/migration.ts';
import { fitsWhenParsed, type HasRoom } from './json-size.ts';

/** The document in these bytes, or the reason why there is none, as the rest of a sentence. */
export type Reading<T> =
  | { readonly document: T }
  | {
      readonly problem: string;
      /** The schema is newer than this version. */
      readonly newer?: true;
      /** It would not fit into memory. */
      readonly isTooLarge?: true;
    };

export const tooLarge = { problem: 'is too large for the memory', isTooLarge: true } as const;

/** The schema lists every mistake of a document, which can take this many bytes for each of its own. */
const mistakesPerByte = 1_000;

/**
 * Reads a document: never throws, whatever the bytes are (empty, binary, cut, of another schema).
 * @param what the kind of document with its article in front: `a repro file`
 * @param version of the schema, held in the field `schema`
 */
export function readVersioned<T>(
  bytes: Uint8Array,
  what: string,
  version: number,
  schema: z.ZodType<T>,
  migration: Migration<T>,
  hasRoom: HasRoom = () => true,
): Reading<T> {
  const none = what.replace(/^an? /, '');
  if (bytes.length === 0) return { problem: 'is empty' };
  if (!fitsWhenParsed(bytes, hasRoom)) return tooLarge;
  const text = decode(bytes);
  if (text === null || text.includes('\0')) return { problem: `is binary, not ${what}` };
  if (text.trim() === '') return { problem: 'is empty' };
  const data = migration.reshape(jsonIn(text));
  if (data === undefined) {
    const marker = conflictMarkerLine(text);
    if (marker !== null) return { problem: `has a merge conflict at line ${marker}: keep one side's file` };
    return { problem: `is not whole JSON: it was cut, or is no ${none}` };
  }
  const given = typeof data === 'object' && data !== null ? (data as { schema?: unknown }).schema : undefined;
  if (typeof given === 'number' && given > version) {
    return {
      problem: `is of schema ${given}, written by a newer stormglass; this one reads schema ${version}`,
      newer: true,
    };
  }
  const mayParse = z.validate(schema, data) || hasRoom(mistakesPerByte * bytes.length);
  const result = mayParse ? schema.safeParse(data) : undefined;
  if (result?.success === true) return { document: migration.complete(result.data) };
  if (typeof given === 'number' && given < version) {
    return {
      problem: `is of schema ${given}, written by an older stormglass; this one reads schema ${version}`,
    };
  }
  const issue = result?.error.issues[0];
  const where = issue === undefined || issue.path.length === 0 ? 'the document' : issue.path.join('.');
  return { problem: `is no ${none}: ${where}: ${issue?.message ?? 'not understood'}` };
}

function decode(bytes: Uint8Array): string | null {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return null;
  }
}
