/** Mistakes in elections: votes, terms, pre-vote, and how leadership ends. */
import { never } from '../../core/never.ts';
import { isVoter } from '../../core/raft/quorum.ts';
import type { Transfer } from '../../core/raft/transfer.ts';
import { raftRule, replace, tamperedRaft, type PlantedBug } from './bug.ts';

/**
 * A voter that crashes after its reply and before its disk has written forgets the vote and its term. Then it
 * votes again in that term.
 */
export const voteNotPersisted: PlantedBug = {
  id: 'vote-not-persisted',
  mistake: 'A vote is sent before term and vote are durable.',
  source: 'raft-java#57',
  breaks: ['election-safety', 'vote-once', 'monotonic'],
  scenarios: ['crash-during-fsync', 'torn-tail'],
  parts: raftRule({ voteMayLeave: () => true }),
};

/** A voter that crashes between the two writes keeps the term and forgets its vote. */
export const termAndVoteTorn: PlantedBug = {
  id: 'term-and-vote-torn',
  mistake: 'Term and vote are made durable by two writes, and the vote is sent after the first.',
  source: 'hashicorp/raft#661',
  breaks: ['election-safety', 'vote-once'],
  scenarios: ['crash-during-fsync', 'torn-tail'],
  parts: raftRule({ voteWrittenWithTerm: (votedFor, termIsNew) => (termIsNew ? -1 : votedFor) }),
};

/** A candidate that loses, or hears from the leader of its own term, votes again in that term. */
export const voteForgottenOnStepDown: PlantedBug = {
  id: 'vote-forgotten-on-step-down',
  mistake: 'votedFor is cleared on a step-down within the same term.',
  source: 'CCF#8094, redpanda#19',
  breaks: ['election-safety', 'vote-once'],
  scenarios: ['leader-isolated', 'lossy-and-slow', 'duplicated-and-reordered'],
  parts: raftRule({ voteAfterStepDown: () => -1 }),
};

/** A vote for the server with id 0 looks like no vote, so the voter votes again for another candidate. */
export const zeroIdIsNoVote: PlantedBug = {
  id: 'zero-id-is-no-vote',
  mistake: 'A vote for the server with id 0 is mistaken for no vote, so the voter can vote again.',
  source: 'willemt/raft fe60545',
  breaks: ['election-safety', 'vote-once'],
  scenarios: ['leader-isolated', 'lossy-and-slow', 'flapping-links'],
  parts: raftRule({
    mayGrantVote: (requestTerm, currentTerm, votedFor, candidate, upToDate) =>
      requestTerm === currentTerm && (votedFor <= 0 || votedFor === candidate) && upToDate,
  }),
};

/**
 * A late vote of an earlier candidacy elects a leader in a term in which the voter chose another candidate.
 */
export const staleVoteCounted: PlantedBug = {
  id: 'stale-vote-counted',
  mistake: 'Vote replies are counted without checking their term.',
  source: 'little-raft#44',
  breaks: ['election-safety', 'vote-once'],
  scenarios: ['lossy-and-slow', 'duplicated-and-reordered'],
  parts: raftRule({ voteCounts: () => true }),
};

/** A deposed leader with many uncommitted entries wins against logs that hold later, committed ones. */
export const logRecencyByIndex: PlantedBug = {
  id: 'log-recency-by-index',
  mistake:
    'A voter checks whether a candidate’s log is up to date by comparing the last index before the last term.',
  source: 'paper 5.4.1, CCF#1641',
  breaks: ['leader-completeness', 'state-machine-safety'],
  scenarios: ['leader-isolated', 'flapping-links', 'bridge'],
  parts: raftRule({
    logIsUpToDate: (candidateLastTerm, candidateLastIndex, lastTerm, lastIndex) =>
      candidateLastIndex > lastIndex || (candidateLastIndex === lastIndex && candidateLastTerm >= lastTerm),
  }),
};

/**
 * A long log of an old term and a short log of a new term refuse each other. If no log is ahead in both, no
 * leader is elected.
 */
export const logRecencyNeedsBoth: PlantedBug = {
  id: 'log-recency-needs-both',
  mistake:
    'A voter accepts a candidate’s log as up to date only if both its last term and its last index are at least the voter’s own.',
  source: 'openraft a48a3282',
  breaks: ['progress'],
  scenarios: ['leader-isolated', 'flapping-links'],
  parts: raftRule({
    logIsUpToDate: (candidateLastTerm, candidateLastIndex, lastTerm, lastIndex) =>
      candidateLastTerm >= lastTerm && candidateLastIndex >= lastIndex,
  }),
};

/** Every log is up to date, but every vote request says that its log is empty. So no leader is elected. */
export const snapshotHidesLastTerm: PlantedBug = {
  id: 'snapshot-hides-last-term',
  mistake: 'After a snapshot has emptied the log, vote requests say that its last term is 0.',
  // eslint-disable-next-line stormglass/server-names -- a citation
  source: 'RedisLabs/raft#2',
  breaks: ['progress'],
  scenarios: ['empty-logs'],
  parts: raftRule({ lastTermInRequests: (lastTerm, entries) => (entries === 0 ? 0 : lastTerm) }),
};

/**
 * The server with the longest log never learns in which term it could be elected, and the logs of the others
 * are too short.
 */
export const prevoteLowerTermDropped: PlantedBug = {
  id: 'prevote-lower-term-dropped',
  mistake: 'A pre-vote request with a lower term is dropped without a reply.',
  source: 'etcd#8501',
  breaks: ['progress'],
  scenarios: ['leader-isolated', 'lossy-and-slow', 'one-way-partition'],
  parts: raftRule({ preVoteRefusalIsSent: (asked, own) => asked > own }),
};

/** The candidate counts only grants for the term that it asked for, and never gets one. */
export const prevoteReplyLocalTerm: PlantedBug = {
  id: 'prevote-reply-local-term',
  mistake:
    'A granted pre-vote carries the voter’s own term instead of the requested one, so the candidate does not count it.',
  source: 'etcd-io/raft d4471b2',
  breaks: ['progress'],
  scenarios: ['steady-state', 'leader-crash'],
  parts: raftRule({ preVoteGrantTerm: (_asked, own) => own }),
};

/** A candidate with the longer log asks in an old term for ever. */
export const higherTermNeverSpreads: PlantedBug = {
  id: 'higher-term-never-spreads',
  mistake: 'A replica does not adopt the higher term in a rejection of its pre-vote request.',
  source: 'openraft#1796',
  breaks: ['progress'],
  scenarios: ['leader-isolated', 'lossy-and-slow', 'one-way-partition'],
  parts: raftRule({ refusalRaisesTerm: () => false }),
};

/** A leader that can send but not receive keeps the others from electing one that could commit. */
export const noCheckQuorum: PlantedBug = {
  id: 'no-check-quorum',
  mistake: 'A leader that hears from no majority never steps down.',
  source: 'openraft#2080, CCF#7375',
  breaks: ['progress'],
  scenarios: ['one-way-partition', 'bridge'],
  parts: raftRule({ mustStepDown: () => false }),
};

/**
 * As long as commands keep coming, the target never holds the whole log. Or it is told to campaign when it
 * just did, and gets no votes.
 */
export const transferAcceptsWrites: PlantedBug = {
  id: 'transfer-accepts-writes',
  mistake: 'A leader accepts writes while it transfers its leadership.',
  source: 'hashicorp/raft 62eaa1c',
  breaks: ['progress'],
  scenarios: ['transfer-under-load'],
  parts: raftRule({ transferRefusesCommands: () => false }),
};

/**
 * The leader, and every server that hears from it, refuses the candidate that the leader itself told to
 * campaign.
 */
export const transferVoteUnforced: PlantedBug = {
  id: 'transfer-vote-unforced',
  mistake:
    'The vote requests of a leadership transfer are not marked as such, so servers that still hear from the leader refuse them.',
  source: 'canonical/raft 7d4157e',
  breaks: ['progress'],
  scenarios: ['transfer-under-load', 'transfer-storm'],
  parts: raftRule({ voteRequestIsForced: () => false }),
};

/** The target deposes the leader, and may then be refused the votes that it needs. */
export const transferToStraggler: PlantedBug = {
  id: 'transfer-to-straggler',
  mistake:
    'A leader tells the target of a leadership transfer to start an election before that server has the whole log.',
  source: 'a mechanical mutant of Stormglass, which no campaign caught',
  breaks: ['caught-up-first'],
  scenarios: ['copies-on-bad-disks'],
  parts: raftRule({ targetIsUpToDate: () => true }),
};

/** A second leader is elected while the first one still answers reads from its lease. */
export const restartedVoterBreaksLease: PlantedBug = {
  id: 'restarted-voter-breaks-lease',
  mistake:
    'A replica votes right after a restart, although it may just have confirmed the lease of a leader.',
  source: 'tikv#15035',
  breaks: ['linearizable-register', 'voters-wait'],
  scenarios: ['leader-crash', 'lease-reads'],
  needsVariation: true,
  parts: tamperedRaft((s) => {
    s.quietUntil -= s.timings.electionMinUs;
  }),
};

/** After one lost message, the leader refuses all writes, and its heartbeats prevent an election. */
export const transferNeverEnds: PlantedBug = {
  id: 'transfer-never-ends',
  mistake: 'A transfer of the leadership sends its TimeoutNow once, and has no time limit.',
  source: 'openraft#1747',
  breaks: ['progress'],
  scenarios: ['transfer-storm'],
  parts: tamperedRaft((s) => {
    let transfer: Transfer | null = null;
    let hasSent = false;
    Object.defineProperty(s, 'transfer', {
      get: () => transfer,
      set(next: Transfer | null) {
        transfer = next !== null && isVoter(s.members, s.id) ? { ...next, deadline: never } : next;
        hasSent = false;
      },
    });
    replace(s.outbox, 'add', (add) => (to, message) => {
      if (message.type !== 'timeoutNow' || !hasSent) add(to, message);
      if (message.type === 'timeoutNow') hasSent = true;
    });
  }),
};
