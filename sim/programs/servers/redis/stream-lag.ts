/** How far a consumer group is behind its stream. As in Redis, deletions can make this unknown. */
import type { Group } from './data/group.ts';
import type { StreamId } from './data/stream-id.ts';
import { compareIds, firstId } from './data/stream-id.ts';
import type { Stream } from './data/stream.ts';

/** The group received the entry with this id. */
export function advance(stream: Stream, group: Group, id: StreamId): void {
  if (group.entriesRead !== null && !hasDeletedFrom(stream, id)) group.entriesRead += 1;
  else if (stream.entriesAdded > 0) group.entriesRead = numberOf(stream, id);
  group.lastId = id;
}

export function lagOf(stream: Stream, group: Group): number | null {
  if (stream.entriesAdded === 0) return 0;
  const read =
    group.entriesRead !== null && !hasDeletedFrom(stream, group.lastId)
      ? group.entriesRead
      : numberOf(stream, group.lastId);
  return read === null ? null : stream.entriesAdded - read;
}

function hasDeletedFrom({ entries, maxDeletedId }: Stream, id: StreamId): boolean {
  if (entries.length === 0 || compareIds(maxDeletedId, firstId) === 0) return false;
  if (compareIds(entries.at(0)!.id, maxDeletedId) > 0) return false;
  return compareIds(id, maxDeletedId) <= 0;
}

/** The number of entries that had been added up to this one; null: unknown. */
function numberOf({ entries, entriesAdded, lastId, maxDeletedId }: Stream, id: StreamId): number | null {
  if (entriesAdded === 0) return 0;
  const toLast = compareIds(id, lastId);
  const first = entries.at(0);
  if (first === undefined && toLast < 1) return entriesAdded;
  if (toLast === 0) return entriesAdded;
  if (toLast > 0) return null;
  const toFirst = compareIds(id, first!.id);
  const isWhole = compareIds(maxDeletedId, firstId) === 0 || compareIds(maxDeletedId, first!.id) < 0;
  if (isWhole && toFirst < 0) return entriesAdded - entries.length;
  if (isWhole && toFirst === 0) return entriesAdded - entries.length + 1;
  return null;
}
