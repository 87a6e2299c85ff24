/** Traffic that is no request: WebSocket frames, chunks of TCP, messages that servers push. */
import type { RunRecord } from '../../../../properties/run/run-record.ts';
import type { Entry } from './entry.ts';

export function trafficEntries(_record: RunRecord): readonly Entry[] {
  return [];
}
