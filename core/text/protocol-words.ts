/** How reports and properties show the notes of Raft, locks and barriers. */
import type { EntryFacts, ProtocolNote } from '../observe-notes.ts';
import { processName } from './subprocess.ts';

const COMMAND_MAX = 70;

/** The rest of a sentence that begins with the host: `was elected leader of term 3`. */
export function protocolWords(note: ProtocolNote): string {
  return `${actionWords(note)}${'group' in note ? optional(' in group ', note.group) : ''}`;
}

function actionWords(note: ProtocolNote): string {
  switch (note.name) {
    case 'raft.leads':
      return `was elected leader of term ${note.term}`;
    case 'raft.voted':
      return `voted for ${note.candidate} in term ${note.term}`;
    case 'raft.appended':
      return `appended ${entriesWords(note.entries)}`;
    case 'raft.recovered':
      return `recovered ${entriesWords(note.entries)}`;
    case 'raft.truncated':
      return `removed its entries from ${note.from} on`;
    case 'raft.applied':
      return `applied entry ${note.index} (${contentWords(note)})`;
    case 'lock.acquired': {
      const lease = note.ttlUs === null || note.ttlUs === Infinity ? '' : ` for ${note.ttlUs / 1_000} ms`;
      const token = optional(' with token ', note.token);
      const share =
        note.permits === undefined || note.permits === 1 ? '' : `one of ${note.permits} permits of `;
      const mode = note.shared === true ? ' in shared mode' : '';
      return `acquired ${share}lock ${note.lock}${mode}${token}${lease}${optional(' as ', note.holder)}`;
    }
    case 'lock.releasing':
      return `began to release lock ${note.lock}${optional(' as ', note.holder)}`;
    case 'lock.released':
      return `released lock ${note.lock}${optional(' as ', note.holder)}`;
    case 'lock.written':
      return `wrote${optional(' to ', note.resource)} under token ${note.token} of lock ${note.lock}`;
    case 'barrier.arriving':
    case 'barrier.arrived':
    case 'barrier.released': {
      const did = note.name === 'barrier.released' ? 'was released from' : 'arrived at';
      return `${did} generation ${note.generation} of barrier ${note.barrier}${optional(' as ', note.participant)}`;
    }
    case 'invalid':
      return `called ${note.of}() with a wrong argument: ${note.problem}`;
  }
}

/** The name of a holder or a participant, from the one in its note and that of its process. */
export function actorName(given: string | null, host: string, subprocess?: string): string {
  const process = processName(host, subprocess);
  return given === null || given === host ? process : `${given} on ${process}`;
}

function optional(before: string, value: string | null): string {
  return value === null ? '' : `${before}${value}`;
}

export function entriesWords(entries: readonly EntryFacts[]): string {
  const [first] = entries;
  const last = entries.at(-1);
  if (first === undefined || last === undefined) return 'no entry';
  if (first === last) return `entry ${first.index} (${contentWords(first)})`;
  const terms = first.term === last.term ? `term ${last.term}` : `terms ${first.term} to ${last.term}`;
  return `entries ${first.index} to ${last.index} (${terms})`;
}

type Content = { readonly term: number | null; readonly command: string | null };

/** `term 2, {"set":"a"}`. Of a long command, it shows a part that differs from the `other` one. */
export function contentWords({ term, command }: Content, other?: Content): string {
  if (command === null) return term === null ? 'no command' : `term ${term}`;
  const shown = excerpt(command, other?.command ?? command);
  return term === null ? shown : `term ${term}, ${shown}`;
}

function excerpt(text: string, other: string): string {
  let same = 0;
  while (text !== other && text[same] === other[same]) same += 1;
  const from = same < COMMAND_MAX ? 0 : same - COMMAND_MAX / 2;
  const to = from + COMMAND_MAX;
  return `${from > 0 ? '…' : ''}${text.slice(from, to)}${to < text.length ? '…' : ''}`;
}
