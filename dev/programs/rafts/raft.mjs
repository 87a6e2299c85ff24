/**
 * One replica of Raft, after figures 2 and 13 of the paper (Ongaro and Ousterhout, 2014), with the
 * pre-vote of Ongaro's thesis (section 9.6). Messages have the paper's field names here, and each
 * transport translates them. They may be lost, repeated, late or out of order.
 *
 * A message has one of four kinds: 'preVote', 'vote', 'append' and 'snapshot'. All handlers are
 * synchronous, and so is the storage, so no state changes between a check and the reply.
 */
import { clientPort, dummyHeartbeats, me, mistake, peers } from './config.mjs';
import * as storage from './storage.mjs';

const { state, lastIndex, termAt } = storage;

const HEARTBEAT_MS = 50;
/** The shortest election timeout. The longest is twice that. */
const ELECTION_MS = 150;
/** A leader that hears from no majority for this long steps down, so that clients look elsewhere. */
const QUORUM_CHECK_MS = 600;
const PROPOSAL_MS = 2_000;
const BATCH_ENTRIES = 8;
const SNAPSHOT_ENTRIES = 20;
const majority = Math.floor((peers.size + 1) / 2) + 1;

let send;
let machine;
/** 'follower', 'preCandidate', 'candidate' or 'leader'. */
let role = 'follower';
/** The leader of the current term, as `{ id, clientPort, heardAt }`, if this replica follows one. */
let leader = null;
/** Entries are applied as they commit, so this is also the paper's lastApplied. */
let commitIndex = 0;
let timer;
/** Who has granted the current pre-vote or vote. */
let votes = new Set();
/** A leader's view of each peer: `{ nextIndex, matchIndex, hasReplied }`. */
const progress = new Map();
/** By index, the function that ends the wait for a proposal of the current term. */
const proposals = new Map();

/**
 * `stateMachine` has `apply(command)`, `save()` and `restore(data)`. `sendRequest(kind, peerId, request)`
 * returns at once, and the transport calls `onReply()` if a reply comes.
 */
export function start(stateMachine, sendRequest) {
  machine = stateMachine;
  send = sendRequest;
  storage.recover();
  restoreSnapshot();
  resetElectionTimer();
  setInterval(replicateToAll, HEARTBEAT_MS);
}

export const isLeader = () => role === 'leader';

/** Where a follower sends clients, as `host:port`, or null if it knows no leader. */
export const leaderAddress = () => leader && `${peers.get(leader.id).host}:${leader.clientPort}`;

/** Only for a leader. Gives `{ result }`, or null if it is unknown whether the command will commit. */
export function propose(command) {
  const index = lastIndex() + 1;
  const outcome = new Promise((resolve) => {
    const timeout = setTimeout(() => proposals.get(index)(null), PROPOSAL_MS);
    proposals.set(index, (value) => {
      clearTimeout(timeout);
      proposals.delete(index);
      resolve(value);
    });
  });
  storage.saveEntries(index, [{ term: state.term, command }]);
  // A peer that is behind gets the entry in a batch, after its next reply or with the next heartbeat.
  for (const [peer, { nextIndex }] of progress) if (nextIndex === index) replicate(peer);
  advanceCommit();
  return outcome;
}

/** Returns the reply. */
export function onRequest(kind, request) {
  // A pre-vote names a term that has not begun, so it must not move anybody to that term.
  if (kind === 'preVote') return onPreVote(request);
  seeTerm(request.term);
  if (kind === 'vote') return onVote(request);
  return kind === 'append' ? onAppend(request) : onSnapshot(request);
}

/** A transport that pairs replies with requests passes the `request`. Others must carry `matchIndex`. */
export function onReply(kind, peer, reply, request) {
  if (kind === 'preVote' && reply.voteGranted) return onPreVoteGranted(peer, reply);
  seeTerm(reply.term);
  if (kind === 'vote' && reply.voteGranted) onVoteGranted(peer, reply);
  if (kind === 'append' || kind === 'snapshot') onReplicationReply(kind, peer, reply, request);
}

// Terms and elections

function seeTerm(term) {
  if (term <= state.term) return;
  storage.saveState({ term, votedFor: null });
  stepDown();
}

function stepDown() {
  const wasLeader = isLeader();
  role = 'follower';
  leader = null;
  if (!wasLeader) return;
  if (mistake === 'stuck') storage.saveState({ retired: true });
  // The next leader may commit these entries or replace them.
  for (const end of proposals.values()) end(null);
  resetElectionTimer();
}

function resetElectionTimer() {
  clearTimeout(timer);
  timer = setTimeout(startPreVote, ELECTION_MS * (1 + Math.random()));
}

/** Asks whether an election could be won, so that a replica that was cut off deposes no leader. */
function startPreVote() {
  resetElectionTimer();
  leader = null;
  if (state.retired) return;
  role = 'preCandidate';
  askForVotes('preVote', state.term + 1);
}

function startElection() {
  role = 'candidate';
  storage.saveState({ term: state.term + 1, votedFor: me });
  resetElectionTimer();
  askForVotes('vote', state.term);
}

function askForVotes(kind, term) {
  const request = { term, candidateId: me, lastLogIndex: lastIndex(), lastLogTerm: termAt(lastIndex()) };
  for (const peer of peers.keys()) send(kind, peer, request);
  votes = new Set();
  countVote(me);
}

/** As in etcd, a grant repeats the proposed term. It promises nothing, so nothing is stored. */
function onPreVote(request) {
  const hasLeader = isLeader() || (leader !== null && performance.now() - leader.heardAt < ELECTION_MS);
  if (mistake === 'refuses-pre-votes' && state.term > 1) return { term: state.term, voteGranted: false };
  const voteGranted = request.term > state.term && !hasLeader && isElectable(request);
  return { term: voteGranted ? request.term : state.term, voteGranted };
}

function onVote(request) {
  const isFree = state.votedFor === null || state.votedFor === request.candidateId;
  const mayVote = request.term === state.term && (isFree || mistake === 'votes-twice');
  if (!mayVote || !isElectable(request)) return { term: state.term, voteGranted: false };
  storage.saveState({ votedFor: request.candidateId });
  if (!isLeader()) {
    // A late pre-vote must not start an election against the candidate that has just got this vote.
    role = 'follower';
    resetElectionTimer();
  }
  return { term: state.term, voteGranted: true };
}

/** A leader must have all committed entries, so its log must not be older than a voter's (5.4.1). */
function isElectable({ lastLogIndex, lastLogTerm }) {
  if (state.retired) return false;
  if (mistake === 'ignores-log') return true;
  const ownTerm = termAt(lastIndex());
  return lastLogTerm === ownTerm ? lastLogIndex >= lastIndex() : lastLogTerm > ownTerm;
}

function onPreVoteGranted(peer, { term }) {
  if (role === 'preCandidate' && term === state.term + 1) countVote(peer);
}

function onVoteGranted(peer, { term }) {
  if (role === 'candidate' && (term === state.term || mistake === 'counts-old-votes')) countVote(peer);
}

function countVote(voter) {
  votes.add(voter);
  if (votes.size < majority) return;
  if (role === 'preCandidate') startElection();
  else becomeLeader();
}

function becomeLeader() {
  role = 'leader';
  for (const peer of peers.keys())
    progress.set(peer, { nextIndex: lastIndex() + 1, matchIndex: 0, hasReplied: false });
  clearTimeout(timer);
  timer = setTimeout(checkQuorum, QUORUM_CHECK_MS);
  // Entries of earlier terms commit only together with one of this term (section 8).
  propose({ op: 'noop' });
}

function checkQuorum() {
  const views = [...progress.values()];
  if (1 + views.filter((view) => view.hasReplied).length < majority) return stepDown();
  for (const view of views) view.hasReplied = false;
  timer = setTimeout(checkQuorum, QUORUM_CHECK_MS);
}

// Replication: the leader

/** A heartbeat may carry a dummy entry, which nobody stores. No real entry has a null command. */
const withoutDummy = (entries) => entries.filter((entry) => entry.command !== null);

function replicateToAll() {
  if (isLeader()) for (const peer of peers.keys()) replicate(peer);
}

function replicate(peer) {
  const header = { term: state.term, leaderId: me, clientPort };
  const prevLogIndex = progress.get(peer).nextIndex - 1;
  if (prevLogIndex < storage.snapshot.index) {
    const { index, term, data } = storage.snapshot;
    return send('snapshot', peer, { ...header, lastIncludedIndex: index, lastIncludedTerm: term, data });
  }
  const entries = storage.entriesAfter(prevLogIndex).slice(0, BATCH_ENTRIES);
  if (entries.length === 0 && dummyHeartbeats) entries.push({ term: state.term, command: null });
  const prevLogTerm = termAt(prevLogIndex);
  send('append', peer, { ...header, prevLogIndex, prevLogTerm, entries, leaderCommit: commitIndex });
}

function onReplicationReply(kind, peer, reply, request) {
  // The refusal of a request from an earlier term may have the current term.
  if (!isLeader() || reply.term !== state.term || (request && request.term !== state.term)) return;
  const view = progress.get(peer);
  const before = view.nextIndex;
  view.hasReplied = true;
  if (kind === 'append' && !reply.success) {
    if (mistake !== 'never-goes-back') view.nextIndex = Math.min(view.nextIndex, reply.conflictIndex);
  } else if (kind === 'append' || mistake !== 'repeats-snapshot') {
    const matchIndex = request ? lastIndexOf(request) : reply.matchIndex;
    view.matchIndex = Math.max(view.matchIndex, matchIndex);
    view.nextIndex = Math.max(view.nextIndex, matchIndex + 1);
    advanceCommit();
  }
  // Only news causes another request, because repeated replies would otherwise multiply the traffic.
  if (view.nextIndex !== before && view.nextIndex <= lastIndex()) replicate(peer);
}

/** A follower that accepts this request has the leader's log up to the returned index. */
function lastIndexOf(request) {
  return request.lastIncludedIndex ?? request.prevLogIndex + withoutDummy(request.entries).length;
}

function advanceCommit() {
  const stored = [lastIndex(), ...[...progress.values()].map((view) => view.matchIndex)];
  const copies = mistake === 'commits-early' ? 1 : majority;
  const index = stored.sort((a, b) => b - a)[copies - 1];
  // An entry of an earlier term may still be replaced, even if a majority has it (figure 8).
  if (termAt(index) === state.term) commitUpTo(index);
}

// Replication: the follower

function follow(request) {
  stepDown();
  leader = { id: request.leaderId, clientPort: request.clientPort, heardAt: performance.now() };
  resetElectionTimer();
}

function onAppend(request) {
  const { prevLogIndex, prevLogTerm } = request;
  const refuse = (conflictIndex) => ({ term: state.term, success: false, conflictIndex });
  if (request.term < state.term) return refuse(lastIndex() + 1);
  follow(request);
  if (prevLogIndex > lastIndex()) return refuse(lastIndex() + 1);
  if (!hasEntry(prevLogIndex, prevLogTerm) && mistake !== 'skips-consistency-check')
    return refuse(firstIndexOfTerm(prevLogIndex));
  // A late request must not cut off entries that agree with it.
  const entries = withoutDummy(request.entries);
  const firstNew = entries.findIndex((entry, offset) => !hasEntry(prevLogIndex + 1 + offset, entry.term));
  if (firstNew >= 0) storage.saveEntries(prevLogIndex + 1 + firstNew, entries.slice(firstNew));
  const matchIndex = lastIndexOf(request);
  commitUpTo(Math.min(request.leaderCommit, matchIndex));
  return { term: state.term, success: true, matchIndex };
}

/** What the snapshot covers is committed, so it agrees with the log of the current leader. */
function hasEntry(index, term) {
  return index <= storage.snapshot.index || termAt(index) === term;
}

/** The leader goes back by a whole term for each refusal, instead of one entry (end of section 5.3). */
function firstIndexOfTerm(index) {
  let first = index;
  while (first - 1 > storage.snapshot.index && termAt(first - 1) === termAt(index)) first -= 1;
  return first;
}

function onSnapshot(request) {
  const { lastIncludedIndex: index, lastIncludedTerm: term, data } = request;
  if (request.term < state.term) return { term: state.term, matchIndex: 0 };
  follow(request);
  // A late snapshot must not take the state machine back.
  if (index > commitIndex) {
    storage.saveSnapshot({ index, term, data });
    restoreSnapshot();
  }
  return { term: state.term, matchIndex: index };
}

// The state machine

function commitUpTo(index) {
  if (index <= commitIndex) return;
  while (commitIndex < index) {
    commitIndex += 1;
    const result = machine.apply(storage.entryAt(commitIndex).command);
    proposals.get(commitIndex)?.({ result });
  }
  if (commitIndex - storage.snapshot.index >= SNAPSHOT_ENTRIES)
    storage.saveSnapshot({ index: commitIndex, term: termAt(commitIndex), data: machine.save() });
}

function restoreSnapshot() {
  machine.restore(storage.snapshot.data);
  commitIndex = storage.snapshot.index;
}
