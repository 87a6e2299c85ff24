/**
 * Finds a leader that lacks a committed entry. Its log at the election proves nothing, because notes may be
 * missing. The proof is an entry of its own term at an index that was applied before that term began.
 */
import type { CheckedCount } from '../../property.ts';
import type { Noted, NoteHandlers } from '../../from-notes/notes.ts';
import type { DifferenceOf } from './same-command.ts';

export interface LostCommit {
  readonly applied: Noted<'raft.applied'>;
  readonly election: Noted<'raft.leads'>;
  readonly append: Noted<'raft.appended'>;
}

interface Group {
  highestTerm: number;
  /** By index. `byTerm`: no note had named a later term, so the entry was committed by this one. */
  readonly commits: Map<number, { readonly applied: Noted<'raft.applied'>; readonly byTerm: number }>;
  /** By term: the elections that came after a commit. */
  readonly elections: Map<number, Noted<'raft.leads'>>;
}

export function followCommits(
  checked: CheckedCount,
  differenceOf: DifferenceOf,
  onLost: (lost: LostCommit) => void,
): NoteHandlers {
  const groups = new Map<string | null, Group>();
  const counted = new Set<Noted>();
  const seeTerm = (name: string | null, term: number | null): Group => {
    const group = groups.getOrInsertComputed(name, () => ({
      highestTerm: 0,
      commits: new Map(),
      elections: new Map(),
    }));
    group.highestTerm = Math.max(group.highestTerm, term ?? 0);
    return group;
  };
  return {
    'raft.leads'(election) {
      const { commits, elections } = seeTerm(election.group, election.term);
      if (commits.size > 0) elections.set(election.term, election);
    },
    'raft.applied'(applied) {
      const { commits, highestTerm } = seeTerm(applied.group, applied.term);
      commits.getOrInsertComputed(applied.index, () => ({ applied, byTerm: highestTerm }));
    },
    'raft.appended'(append) {
      for (const entry of append.entries) {
        const { index, term, command } = entry;
        const { commits, elections } = seeTerm(append.group, term);
        const election = elections.get(term);
        if (election?.node !== append.node) continue;
        if (!counted.has(election)) checked.count += 1;
        counted.add(election);
        const commit = commits.get(index);
        if (commit === undefined || commit.byTerm >= term) continue;
        const { applied } = commit;
        // Without its term, the applied entry may be this very one, whose other notes are late.
        const isOther = applied.term !== null || (command !== null && differenceOf(entry, applied) !== null);
        if (isOther) onLost({ applied, election, append });
      }
    },
  };
}
