/** Derives the role and term of replicas from their observations. */
import type { ProtocolNote } from '../../core/observe-notes.ts';
import type { Observation } from '../../core/observe.ts';
import { endsPrograms, notesShownBy, protocolNoteIn } from './protocol-notes.ts';
import { behindEnd, type RunRecord } from './run-record.ts';

export interface RoleInTerm {
  readonly role: 'leader' | 'follower' | 'candidate' | 'pre-candidate';
  readonly term: number;
}

/**
 * The role after an observation; null: it does not show one. A new term ends every leadership and candidacy.
 * A candidacy also ends when the candidate hears from the leader of its term. There is no observation for
 * that, but it then accepts what the leader sent, which candidates do not.
 * @param before the previous role; null: unknown
 */
export function roleAfter(observation: Observation, before: RoleInTerm | null): RoleInTerm | null {
  const note = protocolNoteIn(observation) ?? notesShownBy(observation)[0];
  if (note !== undefined) return roleAfterNote(note, before);
  const { kind, term, pre, leading } = observation as Readonly<Record<string, unknown>> & { kind: string };
  if (typeof term !== 'number') return null;
  switch (kind) {
    case 'leaderElected':
      return { role: 'leader', term };
    case 'campaigned':
      // A pre-candidate asks for votes in the next term, and is still in its own.
      return pre === true ? { role: 'pre-candidate', term: term - 1 } : { role: 'candidate', term };
    case 'recovered':
    case 'termChanged':
    case 'steppedDown':
      return { role: 'follower', term };
    case 'entryAppended':
    case 'committed':
      if (before === null || leading !== false) return null;
      return before.role === 'candidate' || before.role === 'pre-candidate'
        ? { role: 'follower', term: before.term }
        : null;
    default:
      return null;
  }
}

/** No note says that a leader has stepped down. It follows once it notes something of a later term. */
function roleAfterNote(note: ProtocolNote, before: RoleInTerm | null): RoleInTerm | null {
  if (note.name === 'raft.leads') return { role: 'leader', term: note.term };
  const term = ('entries' in note ? note.entries.at(-1)?.term : 'term' in note ? note.term : null) ?? -1;
  return term > (before?.term ?? -1) ? { role: 'follower', term } : null;
}

/**
 * A role that a replica had. Spans include `fromUs` and exclude `toUs`. If the role lasted to the end of the
 * run, `toUs` is a microsecond after it.
 */
export interface RoleSpan extends RoleInTerm {
  readonly host: number;
  readonly group: number;
  readonly fromUs: number;
  readonly toUs: number;
}

/** The roles of all replicas, in order of their beginning. */
export function roleSpans(record: RunRecord): RoleSpan[] {
  const { steps, observations } = record;
  type Open = { -readonly [K in keyof RoleSpan]: RoleSpan[K] };
  const spans: Open[] = [];
  /** The open roles, by host and group. */
  const open: Map<number, Open>[] = [];
  for (const { step, group, observation } of observations) {
    const host = steps.host[step]!;
    const at = steps.at[step]!;
    const ofHost = (open[host] ??= new Map<number, Open>());
    const before = ofHost.get(group);
    const { kind } = observation;
    if (endsPrograms(observation)) {
      for (const span of ofHost.values()) span.toUs = at;
      ofHost.clear();
    } else if (kind === 'stopped') {
      if (before !== undefined) before.toUs = at;
      ofHost.delete(group);
    }
    const role = roleAfter(observation, before ?? null);
    if (role === null || (before?.role === role.role && before.term === role.term)) continue;
    if (before !== undefined) before.toUs = at;
    const span = { host, group, ...role, fromUs: at, toUs: behindEnd(record) };
    ofHost.set(group, span);
    spans.push(span);
  }
  return spans;
}
