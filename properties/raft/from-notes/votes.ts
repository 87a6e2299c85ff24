/**
 * Finds two votes of a program in one term. A RequestVote shows that its sender votes for itself. But a
 * candidate that gives up may vote for another without harm, so that vote counts only if it then leads.
 */
import type { MessageDoubt } from '../../../core/observe-messages.ts';
import type { CheckedCount } from '../../property.ts';
import { inGroup, type Doubt, type Noted, type NoteHandlers } from '../../from-notes/notes.ts';

type Vote = Noted<'raft.voted'>;
type OnTwoVotes = (first: Vote, second: Vote, doubt: MessageDoubt | Doubt | null) => void;

const gaveUp: Doubt = {
  reason: 'one of the two was its own candidacy, which it may have given up: it has not led that term',
  line: 'raft.voted(term, candidate), for each vote that binds the replica',
};

export function followVotes(
  checked: CheckedCount,
  nameOf: (host: number) => string,
  onTwoVotes: OnTwoVotes,
): NoteHandlers {
  /** By voter and term. */
  const terms = new Map<string, { readonly votes: Vote[]; hasLed: boolean }>();
  const termOf = ({ node, group, term }: Vote | Noted<'raft.leads'>): { votes: Vote[]; hasLed: boolean } =>
    terms.getOrInsertComputed(`${node} ${inGroup(group, term)}`, () => ({ votes: [], hasLed: false }));
  const isCandidacy = (vote: Vote): boolean =>
    vote.shownBy !== undefined && vote.candidate === nameOf(vote.node);
  const compare = (first: Vote, second: Vote, hasLed: boolean): void => {
    if (first.candidate === second.candidate) return;
    const mayHaveGivenUp = !hasLed && (isCandidacy(first) || isCandidacy(second));
    onTwoVotes(first, second, second.shownBy?.doubt ?? (mayHaveGivenUp ? gaveUp : null));
  };
  return {
    'raft.voted'(vote) {
      const { votes, hasLed } = termOf(vote);
      checked.count += 1;
      for (const earlier of votes) compare(earlier, vote, hasLed);
      if (votes.every(({ candidate }) => candidate !== vote.candidate)) votes.push(vote);
    },
    'raft.leads'(election) {
      const term = termOf(election);
      term.hasLed = true;
      term.votes.forEach((second, at) =>
        term.votes.slice(0, at).forEach((first) => compare(first, second, true)),
      );
    },
  };
}
