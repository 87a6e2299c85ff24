/**
 * When a snapshot is due, and how long the log may get. A snapshot costs as much as the state is large, so
 * both grow with the state, and a write costs the same at any size (Raft thesis, section 5.1.2).
 */
import { limits as defaults } from '../errors.ts';
import type { ReplicaOptions } from './options.ts';

/** An entry counts as its command and this many bytes, because the log keeps it in memory as objects. */
const entryOverheadBytes = 1_024;
/** The log has room for this many intervals, so that writes go on while a follower gets a snapshot. */
const intervalsInLog = 4;

/** The entries that were applied after the newest snapshot. */
export interface Growth {
  readonly entries: number;
  readonly bytes: number;
}

export function intervalIsOver(
  options: ReplicaOptions,
  { entries, bytes }: Growth,
  snapshotBytes: number,
): boolean {
  const { snapshotEveryEntries } = options;
  if (snapshotEveryEntries !== undefined) return entries >= snapshotEveryEntries;
  return entries >= defaults.snapshotEveryEntries && bytes + entries * entryOverheadBytes >= snapshotBytes;
}

/** A leader refuses commands while its log has this many entries. */
export function logLimit(options: ReplicaOptions, snapshotBytes: number): number {
  const grown = intervalsInLog * Math.floor(snapshotBytes / entryOverheadBytes);
  return options.limits?.uncompactedEntries ?? Math.max(defaults.uncompactedEntries, grown);
}
