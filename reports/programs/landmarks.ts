/**
 * The lines that a timeline keeps besides its evidence: crashes, what they did to files, and the notes near
 * the evidence. Thousands of other notes, messages and timers would crowd them out.
 */
import { group } from 'd3-array';
import type { Finding } from '../../properties/finding.ts';
import { inOrderOfRun, type Line } from './log/line.ts';
import { isOfRaft as isRaftNote, protocolNotesNear } from './protocol-notes.ts';
import { raftMessagesNear } from './raft-messages.ts';

/** So many notes right before an evidence, and so many with its values. */
const nearMax = 2;
/** Notes of a name that comes at most this often mark a change, such as a new leader. */
const rareMax = 20;
/** So many writes and fsyncs of a file before the power cut that changed it. */
const writesMax = 3;

/** By the ids of lines. */
export interface Landmarks {
  readonly crashes: ReadonlySet<string>;
  /** They stay as far as there is room. */
  readonly near: ReadonlySet<string>;
}

export function landmarksOf(log: readonly Line[], finding: Finding): Landmarks {
  const notes = log.filter(({ kind }) => kind === 'note');
  const evidence = log.filter(({ isEvidence }) => isEvidence === true);
  const losses = log.filter(({ kind, files }) => kind === 'fault' && files !== undefined);
  // Wrong state may come from any crash. A failed request has its own faults, which the focus finds.
  const isOfRaft =
    log.some(({ raft }) => raft !== undefined) &&
    (finding.wrongAnswer !== undefined ||
      evidence.some(({ raft, note }) => raft !== undefined || isRaftNote(note?.protocol)));
  const isOfState = isOfRaft || notes.length > 0 || losses.length > 0 || finding.wrongAnswer !== undefined;
  const cited = finding.wrongAnswer === undefined ? [] : evidence;
  // A crash can take from a Raft only what it had before, so earlier ones explain nothing.
  const fromUs = isOfRaft ? (evidence[0]?.at ?? 0) : 0;
  const nearNotes = evidence
    .filter(({ raft }) => raft === undefined)
    .flatMap((one) =>
      one.note?.protocol === undefined ? notesNear(notes, one) : protocolNotesNear(notes, one, finding),
    );
  return {
    crashes: idsOf(
      log.filter(({ fault, isCrash, at }) => isOfState && at >= fromUs && (fault?.kills ?? isCrash) === true),
    ),
    near: idsOf([
      ...cited.flatMap((result) => startOfCall(log, result)),
      ...losses
        .filter(({ at }) => at >= fromUs)
        .flatMap((loss) => [...(loss === losses.at(-1) ? writesBefore(log, loss) : []), loss]),
      ...nearNotes,
      ...raftMessagesNear(log, [...nearNotes, ...evidence], finding),
    ]),
  };
}

function idsOf(lines: readonly Line[]): ReadonlySet<string> {
  return new Set(lines.map(({ id }) => id));
}

/** The call, its last message to a server, and its first write with the fsync. */
function startOfCall(log: readonly Line[], result: Line): readonly Line[] {
  const call = result.strand?.call;
  const own = log.filter(({ strand, seq }) => call != null && strand?.call === call && seq <= result.seq);
  return [
    ...own.filter(({ kind }) => kind === 'call'),
    ...own
      .filter(({ kind, peer }) => (kind === 'data' || kind === 'request') && peer === result.host)
      .slice(-1),
    ...own.filter(({ files }) => files !== undefined).slice(0, 2),
  ];
}

function writesBefore(log: readonly Line[], { seq, peer, files = [] }: Line): readonly Line[] {
  const isLost = (path: string): boolean => files.some((lost) => `${path}/`.startsWith(`${lost}/`));
  return log
    .filter((line) => line.seq < seq && line.host === peer && line.files?.some(isLost) === true)
    .slice(-writesMax);
}

function notesNear(notes: readonly Line[], evidence: Line): readonly Line[] {
  const before = notes.filter((note) => inOrderOfRun(note, evidence) < 0 && note.isEvidence !== true);
  const rare = [...group(before, ({ note }) => note?.name).values()].filter(
    ({ length }) => length <= rareMax,
  );
  const call = evidence.strand?.call;
  const own = before.filter(
    ({ host, strand }) => host === evidence.host || (call != null && strand?.call === call),
  );
  // The value that the fewest notes share tells most: an index, and not a term.
  const [alike = []] = (evidence.note?.values ?? [])
    .map((value) => before.filter(({ note }) => note?.values.includes(value) === true))
    .filter(({ length }) => length > 0)
    .sort((a, b) => a.length - b.length);
  return [...rare.flatMap((some) => some.slice(-1)), ...own.slice(-nearMax), ...alike.slice(-nearMax)];
}
