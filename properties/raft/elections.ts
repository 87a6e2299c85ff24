/**
 * Reads the elections of a run. A system shows them in one of three ways: the Raft core emits observations, a
 * program may write the note `raft.leads(term)`, and otherwise its messages show who acts as the leader.
 */
import { evidence, type Evidence } from '../finding.ts';
import type { Watch, WatchContext } from '../property.ts';
import { followRaft, type Fail } from './from-messages/follow-raft.ts';
import { noteEvidence } from '../from-notes/notes.ts';

/** A server has become the leader of a term. A note and a message may show the same election twice. */
export interface Election {
  readonly leader: number;
  readonly term: number;
  /** The name of the Raft group, if a program has several. */
  readonly group: string | null;
  /** Whether a server has voted for the leader in that term. Null: the votes are not known. */
  readonly hasVoteOf: ((server: number) => boolean) | null;
  readonly evidence: Evidence;
}

/** @param onElection gets `fail` with each election, because what a message shows may be in doubt */
export function followElections(
  context: WatchContext,
  onElection: (election: Election, fail: Fail) => void,
): Watch {
  /** By voter: the candidate that it voted for in each term. */
  const votes: Map<number, number>[] = Array.from({ length: context.hosts }, () => new Map());
  let reportsVotes = false;

  const programs = followRaft(context, ['raft.leads'], (fail) => ({
    'raft.leads': (note) => {
      const { term, group } = note;
      const shown = noteEvidence(note);
      // The note of a vote may be late or lost, so notes show no majority.
      onElection({ leader: shown.node, term, group, hasVoteOf: null, evidence: shown }, fail);
    },
  }));

  return {
    end: programs.end,
    on: {
      ...programs.on,
      voted: ({ term, candidate }, { node }) => {
        reportsVotes = true;
        votes[node]?.set(term, candidate);
      },
      leaderElected: (observation, envelope) => {
        const { term } = observation;
        const leader = envelope.node;
        const hasVoteOf = reportsVotes ? (server: number) => votes[server]?.get(term) === leader : null;
        const shown = evidence(observation, envelope, `was elected leader of term ${term}`);
        const election = { leader, term, group: null, hasVoteOf, evidence: shown };
        onElection(election, (violation) => context.fail(violation));
      },
    },
  };
}
