// A small Raft without a disk, with one deliberate bug if BUG is set. `call()` resolves with the reply of a peer.
import { createServer } from 'node:http';

export function raft(id, call, { encode = (c) => c, decode = (c) => c, bug = process.env.BUG } = {}) {
  const peers = [1, 2, 3].filter((n) => n !== id);
  const log = [{ term: 0 }];
  const [store, waiting, next, match] = [{}, new Map(), {}, {}];
  let [term, votedFor, role, commit, timer] = [0, null, 'follower', 0, null];
  const last = () => log.length - 1;
  const wait = () => (clearTimeout(timer), (timer = setTimeout(campaign, 200 + Math.random() * 200)));
  const see = (other) => other > term && ([term, votedFor, role] = [other, null, 'follower']);
  const ask = (peer, type, message, then) =>
    call(peer, type, message).then(
      (reply) => (see(reply.term), term === message.term && then(reply)),
      () => {},
    );

  function campaign() {
    wait();
    if (role === 'leader') return;
    [term, votedFor, role] = [term + 1, id, 'candidate'];
    const request = { term, candidateId: id, lastLogIndex: last(), lastLogTerm: log.at(-1).term };
    for (const peer of peers)
      ask(peer, 'RequestVote', request, ({ voteGranted }) => {
        if (!voteGranted || role !== 'candidate') return;
        role = 'leader';
        for (const one of peers) [next[one], match[one]] = [log.length, 0];
        replicate();
      });
  }
  function replicate() {
    if (role !== 'leader') return;
    for (const peer of peers) {
      const [prev, entries] = [next[peer] - 1, log.slice(next[peer])];
      const request = {
        term,
        leaderId: id,
        prevLogIndex: prev,
        prevLogTerm: log[prev].term,
        entries,
        leaderCommit: commit,
      };
      ask(peer, 'AppendEntries', request, ({ success }) => {
        if (success) match[peer] = Math.max(match[peer], prev + entries.length);
        next[peer] = success ? match[peer] + 1 : Math.max(match[peer] + 1, Math.min(next[peer], prev));
        if (log[match[peer]].term === term) commitTo(match[peer]);
      });
    }
  }
  function commitTo(index) {
    while (commit < index) {
      const { key, value } = decode(log[(commit += 1)].command);
      if (value !== undefined) store[key] = value;
      waiting.get(log[commit])?.(store[key] ?? null);
    }
  }
  wait();
  setInterval(replicate, 60);
  return {
    RequestVote(m) {
      see(m.term);
      const isRecent = m.lastLogTerm - log.at(-1).term || m.lastLogIndex - last();
      const voteGranted = m.term === term && (votedFor ?? m.candidateId) === m.candidateId && isRecent >= 0;
      if (voteGranted) {
        votedFor = m.candidateId;
        wait();
      }
      return { term, voteGranted };
    },
    AppendEntries(m) {
      see(m.term);
      if (m.term < term) return { term, success: false };
      role = 'follower';
      wait();
      if (log[m.prevLogIndex]?.term !== m.prevLogTerm) return { term, success: false };
      m.entries.forEach((entry, i) => {
        const at = m.prevLogIndex + 1 + i;
        if (log[at]?.term !== entry.term) log.splice(at, Infinity, entry);
      });
      commitTo(Math.min(m.leaderCommit, m.prevLogIndex + m.entries.length));
      return { term, success: true };
    },
    submit(command, done) {
      if (role !== 'leader') return false;
      log.push({ term, command: encode(command) });
      waiting.set(log.at(-1), done);
      if (bug) commitTo(last()); // BUG=1: commits without a majority
      return (replicate(), true);
    },
  };
}

/** PUT /kv/KEY/VALUE and GET /kv/KEY. */
export const serve = (nodeOf) =>
  createServer((request, response) => {
    const [, , key, value] = request.url.split('/');
    const done = (result) =>
      response.end(JSON.stringify(value === undefined ? { value: result } : { ok: true }));
    if (!nodeOf(key).submit({ key, value }, done)) response.writeHead(503).end('not the leader');
  });
