/** Refuses an operation before it is sent, if it is too large for any group. */
import { limits } from '../errors.ts';
import type { Refusal } from '../machine/answer.ts';
import { textBytes } from '../machine/plain-data.ts';
import { limitRanges } from '../machine/settings/settings.ts';
import type { ClientOperation } from './calls.ts';

const [, bytesMax] = limitRanges.valueBytes;

function isTooLong(text: unknown): text is string {
  // A UTF-16 unit takes one to three bytes.
  return typeof text === 'string' && text.length * 3 > bytesMax && textBytes(text) > bytesMax;
}

/** A replica hangs up on a message that is too large, and the client's other calls would suffer. */
export function refusalOfSize(op: ClientOperation): Refusal | null {
  const { key, value } = op as { readonly key?: unknown; readonly value?: unknown };
  if (isTooLong(key)) return { error: 'KEY_TOO_LONG', limit: limits.keyBytes };
  return isTooLong(value) ? { error: 'VALUE_TOO_LARGE', bytes: textBytes(value) } : null;
}
