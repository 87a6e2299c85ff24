/** Finds the notes of Raft, locks and barriers about the same entry, term or object as an evidence. */
import type { ProtocolNote, RaftNote } from '../../core/observe-notes.ts';
import type { Finding } from '../../properties/finding.ts';
import { inOrderOfRun, type Line } from './log/line.ts';

/** So many of them before each evidence. */
const nearMax = 4;

export function isOfRaft(note: ProtocolNote | undefined): note is RaftNote {
  return note !== undefined && 'group' in note;
}

export function protocolNotesNear(
  notes: readonly Line[],
  evidence: Line,
  { about = {} }: Finding,
): readonly Line[] {
  const cited = evidence.note?.protocol;
  if (cited === undefined) return [];
  const before = (isWanted: (note: ProtocolNote) => boolean): readonly Line[] =>
    notes.filter((line) => {
      const note = line.note?.protocol;
      return (
        note !== undefined &&
        objectOf(note) === objectOf(cited) &&
        inOrderOfRun(line, evidence) < 0 &&
        isWanted(note)
      );
    });
  if (!isOfRaft(cited)) return before(() => true).slice(-nearMax);
  const { entry, term } = about;
  const isOwn = ({ host }: Line): boolean => host === evidence.host;
  const changes = entry === undefined ? [] : before((note) => changesEntry(note, entry));
  const first = changes.findIndex(({ note }) => termAt(note?.protocol, entry) !== undefined);
  const ofEntry = first < 0 ? [] : changes.slice(first);
  const terms = [term, ...[...ofEntry, evidence].map(({ note }) => termAt(note?.protocol, entry))];
  return [
    ...ofEntry.slice(0, 1),
    ...ofEntry.filter(isOwn).slice(-nearMax),
    ...before((note) => note.name === 'raft.leads' && terms.includes(note.term)),
    ...before((note) => note.name === 'raft.leads').slice(-1),
    ...before(
      (note) => cited.name === 'raft.leads' && note.name === 'raft.voted' && note.term === cited.term,
    ).slice(-nearMax),
  ];
}

function objectOf(note: ProtocolNote): string {
  if (isOfRaft(note)) return `group ${note.group}`;
  if ('lock' in note) return `lock ${note.lock}`;
  return 'barrier' in note ? `barrier ${note.barrier} ${note.generation}` : '';
}

function changesEntry(note: ProtocolNote, index: number): boolean {
  if (note.name === 'raft.truncated') return note.from <= index;
  return note.name === 'raft.recovered' || termAt(note, index) !== undefined;
}

function termAt(note: ProtocolNote | undefined, index: number | undefined): number | undefined {
  return note !== undefined && 'entries' in note
    ? note.entries.find((one) => one.index === index)?.term
    : undefined;
}
