/** Tells the operator what recovery has cut from the end of a log (core/wal/recovery.ts). */
import { join } from 'node:path';
import type { DiscardedTail } from '../../wal/contract.ts';
import { segmentName } from '../../wal/file-names.ts';
import type { LogOptions } from '../log-to.ts';
import { logTo } from '../log-to.ts';

const code = 'LOG_TAIL_DISCARDED';
const adviceFor = {
  replica:
    'In a group of several, the others have them: keep those running until status shows no lag, and replace this replica if they refuse it. In a group of one, they are gone: check your latest writes, and repeat them.',
  restore: 'The new group lacks them: check your latest writes, or restore the copy of another replica.',
} as const;

/** A program that listens to no log gets a warning of its process, because a write may be lost. */
export function reportDiscarded(
  folder: string,
  { file, bytes, indexes, vote, hasBadHeader, lastKept }: DiscardedTail,
  by: keyof typeof adviceFor,
  options: LogOptions,
): void {
  const held = [
    indexes.length === 1 && `entry ${indexes[0]}`,
    indexes.length > 1 && `entries ${indexes[0]} to ${indexes.at(-1)}`,
    vote !== null && `a vote for replica ${vote.votedFor} in term ${vote.term}`,
    hasBadHeader && 'a record whose header cannot be read',
  ].filter((part) => part !== false);
  const line =
    `${code}: the last ${bytes} bytes of ${join(folder, segmentName(file))} are incomplete or damaged, and were discarded. ` +
    `They held ${held.join(' and ') || 'no entry'}, and the log now ends at entry ${lastKept}. ` +
    `If a crash or a full disk interrupted that write, it was never acknowledged. Otherwise the disk has damaged it, and acknowledged writes may be lost. ${adviceFor[by]}`;
  if ((options.onLog ?? options.onNotice) === undefined)
    process.emitWarning(line, { type: 'StormglassWarning', code });
  else logTo(options)('warn', line);
}
