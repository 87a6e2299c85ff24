/**
 * Redis keeps small values in one piece, and returns that whole when it is scanned. A value that has outgrown
 * this form never returns to it. The limits are settings.
 */
import { Hash, Members } from './hash.ts';
import type { SortedSet } from './sorted-set.ts';

/** The most items, and the greatest length of one. */
export interface Limits {
  readonly 'hash-max-listpack-entries': number;
  readonly 'hash-max-listpack-value': number;
  readonly 'set-max-intset-entries': number;
  readonly 'zset-max-listpack-entries': number;
  readonly 'zset-max-listpack-value': number;
  readonly 'stream-node-max-entries': number;
}

export const defaultLimits: Limits = {
  'hash-max-listpack-entries': 512,
  'hash-max-listpack-value': 64,
  'set-max-intset-entries': 512,
  'zset-max-listpack-entries': 128,
  'zset-max-listpack-value': 64,
  'stream-node-max-entries': 100,
};

/** Call it when the value has changed. */
export function updateForm(value: Hash | Members | SortedSet, limits: Limits): void {
  if (!value.isCompact) return;
  const { size } = value;
  if (value instanceof Hash)
    value.isCompact =
      size <= limits['hash-max-listpack-entries'] && value.longest <= limits['hash-max-listpack-value'];
  else if (value instanceof Members)
    value.isCompact = value.hasOnlyIntegers && size <= limits['set-max-intset-entries'];
  else
    value.isCompact =
      size <= limits['zset-max-listpack-entries'] && value.longest <= limits['zset-max-listpack-value'];
}
