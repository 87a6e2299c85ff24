/**
 * A server votes for at most one candidate in a term, first come first served (paper, section 5.2), and
 * remembers its vote across restarts (figure 2, persistent state). A server that comes back without a vote
 * that it had sent could vote a second time: that is a violation already.
 */
import { evidence, side, type Evidence, type Violation } from '../finding.ts';
import { checkedCount } from '../checked-count.ts';
import { hostNamer } from '../words.ts';
import { followRaft } from './from-messages/follow-raft.ts';
import { noteEvidence, type Noted } from '../from-notes/notes.ts';
import { followVotes } from './from-notes/votes.ts';
import type { Property } from '../property.ts';

interface Vote {
  readonly candidate: number;
  readonly at: number;
  readonly boot: number;
}

/** A vote with the name of its candidate. */
interface NamedVote {
  readonly candidate: string;
  readonly boot: number;
  readonly proof: Evidence;
}

function namedVote(note: Noted<'raft.voted'>): NamedVote {
  return { candidate: note.candidate, boot: note.boot, proof: noteEvidence(note) };
}

function twoVotes(voter: string, term: number, one: NamedVote, other: NamedVote): Violation {
  const first = one.candidate;
  const second = other.candidate;
  const restarted = one.boot === other.boot ? '' : ', before it restarted';
  return {
    rule: 'two-votes',
    message: `${voter} voted twice in term ${term}: for ${first}${restarted}, and then for ${second}.`,
    about: { term },
    expected: side(
      `term ${term}: ${first}`,
      `${voter} had voted for ${first} in term ${term}, and has one vote a term.`,
    ),
    observed: side(`term ${term}: ${second}`, `${voter} voted for ${second} in that term too.`),
    evidence: [one.proof, other.proof],
  };
}

/** Checks that a server votes once in a term, also after a restart. */
export const voteOnce: Property = {
  id: 'vote-once',
  sentence: 'A server votes for at most one candidate in a term, even if it restarts in between.',
  family: 'raft',
  assumes: ['damage<=f'],
  needs: 'nothing',
  hears: ['raft-messages'],
  watch(context) {
    const checked = checkedCount(context, 'votes');
    const nameOf = hostNamer(context);
    const votes: Map<number, Vote>[] = Array.from({ length: context.hosts }, () => new Map());
    const highest: number[] = Array.from({ length: context.hosts }, () => 0);
    const cast = (node: number, term: number, { at, candidate }: Vote): Evidence => ({
      at,
      node,
      text: `voted for ${nameOf(candidate)} in term ${term}`,
      observation: { kind: 'voted', term, candidate },
    });
    const programs = followRaft(context, ['raft.voted'], (fail) =>
      followVotes(checked, nameOf, (first, second, doubt) => {
        fail(twoVotes(nameOf(second.node), second.term, namedVote(first), namedVote(second)), doubt);
      }),
    );

    return {
      end: programs.end,
      on: {
        ...programs.on,
        voted: (o, e) => {
          const own = votes[e.node];
          if (own === undefined) return;
          checked.count += 1;
          const earlier = own.get(o.term);
          if (earlier === undefined) {
            own.set(o.term, { candidate: o.candidate, at: e.at, boot: e.boot });
            if (o.term > (highest[e.node] as number)) highest[e.node] = o.term;
          } else if (earlier.candidate !== o.candidate) {
            const named = (vote: Vote): NamedVote => ({
              candidate: nameOf(vote.candidate),
              boot: vote.boot,
              proof: cast(e.node, o.term, vote),
            });
            const now = { candidate: o.candidate, at: e.at, boot: e.boot };
            context.fail(twoVotes(nameOf(e.node), o.term, named(earlier), named(now)));
          }
        },
        recovered: (o, e) => {
          const term = highest[e.node] as number;
          const vote = votes[e.node]?.get(term);
          if (vote === undefined || o.term > term) return;
          if (o.term === term && o.votedFor === vote.candidate) return;
          const state =
            o.term < term
              ? `term ${o.term}`
              : o.votedFor === null
                ? `term ${o.term} without a vote`
                : `term ${o.term} with a vote for ${nameOf(o.votedFor)}`;
          const voter = nameOf(e.node);
          const candidate = nameOf(vote.candidate);
          context.fail({
            rule: 'forgotten-vote',
            message: `${voter} forgot its vote: it had voted for ${candidate} in term ${term}, and recovered ${state}, so that it can vote again.`,
            about: { term },
            expected: side(
              `term ${term}: ${candidate}`,
              `${voter} had sent its vote for ${candidate} in term ${term}.`,
            ),
            observed: side(
              state,
              `${voter} started with what its disk held, and can vote in term ${term} again.`,
            ),
            evidence: [cast(e.node, term, vote), evidence(o, e, `recovered ${state}`)],
          });
        },
      },
    };
  },
};
