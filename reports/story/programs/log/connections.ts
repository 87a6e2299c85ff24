/** Connections that were opened, refused or ended. */
import type { RunRecord } from '../../../../properties/run/run-record.ts';
import type { Entry } from './entry.ts';

export function connectionEntries(_record: RunRecord): readonly Entry[] {
  return [];
}
