/** Errors that programs threw, and who caught them last. */
import type { RunRecord } from '../../../../properties/run/run-record.ts';
import type { Entry } from './entry.ts';

export function errorEntries(_record: RunRecord): readonly Entry[] {
  return [];
}
