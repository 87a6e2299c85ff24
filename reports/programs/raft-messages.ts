/** Picks the messages of Raft that a timeline shows besides those that its finding cites. */
import type { Finding } from '../../properties/finding.ts';
import { reactsUs } from '../timeline/handled-by.ts';
import { inOrderOfRun, type Line } from './log/line.ts';

/** A wrong response often comes from a leader that another has replaced. */
const ELECTIONS_MAX = 2;

/** @param shown the evidence, and the notes near it */
export function raftMessagesNear(
  log: readonly Line[],
  shown: readonly Line[],
  finding: Finding,
): readonly Line[] {
  const messages = log.filter(({ raft }) => raft !== undefined);
  // A replica applies or removes entries because of the message that it has just read.
  const causes = shown
    .filter(({ note }) => ['raft.applied', 'raft.truncated'].includes(note?.name ?? ''))
    .flatMap(
      (line) =>
        messages.findLast(
          ({ raft, seq, host, at }) =>
            raft!.way === 'got' && host === line.host && seq <= line.seq && at >= line.at - reactsUs,
        ) ?? [],
    );
  const last = shown.findLast(({ isEvidence }) => isEvidence === true);
  if (last === undefined || (finding.wrongAnswer === undefined && finding.rule !== 'no-progress'))
    return causes;
  const elections = messages.filter((line) => line.raft!.isElection && inOrderOfRun(line, last) < 0);
  return [...causes, ...elections.slice(-ELECTIONS_MAX)];
}
