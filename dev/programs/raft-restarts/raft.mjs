// A small, correct Raft of three replicas. It stores its term, vote and log as JSON before it sends anything.
// A new leader sends its whole log, so the entries that it has read from its disk show in its messages.
import fs from 'node:fs';
import http from 'node:http';
import { raft } from 'stormglass/notes';

const { ID: me, NOTES } = process.env;
const others = ['r1', 'r2', 'r3'].filter((one) => one !== me);

function writeDurably(text) {
  fs.writeFileSync('state.tmp', text);
  sync('state.tmp');
  fs.renameSync('state.tmp', 'state.json');
  sync('.');
}

function sync(path) {
  const file = fs.openSync(path, 'r');
  fs.fsyncSync(file);
  fs.closeSync(file);
}

/** Returns the function that receives a message. `extras()` gives the further fields of each command. */
export function startRaft(send, extras) {
  const disk = fs.existsSync('state.json')
    ? JSON.parse(fs.readFileSync('state.json', 'utf8'))
    : { term: 0, vote: null, log: [] };
  const data = new Map();
  const clients = new Map();
  let saved, deadline, next;
  let role = 'follower';
  let commit = 0;
  const termAt = (index) => disk.log[index - 1]?.term ?? 0;
  const postpone = () => (deadline = performance.now() + 250 + Math.random() * 250);

  function post(to, message) {
    const text = JSON.stringify(disk, (_, value) => (typeof value === 'bigint' ? `${value}` : value));
    if (text !== saved) writeDurably((saved = text));
    send(to, { ...message, term: disk.term, from: me });
  }
  function store(index, entry) {
    if (NOTES && index <= disk.log.length) raft.truncated(index);
    disk.log.splice(index - 1, Infinity, entry);
    if (NOTES) raft.appended({ index, ...entry });
  }
  function apply(upTo) {
    for (; commit < upTo; commit++) {
      const entry = disk.log[commit];
      const { key, value } = entry.command;
      if (NOTES) raft.applied({ index: commit + 1, ...entry });
      if (value) data.set(key, value);
      clients.get(entry)?.(data.get(key) ?? null);
    }
  }
  function append() {
    for (const to of others) {
      const prevLogIndex = next[to] - 1;
      const place = { prevLogIndex, prevLogTerm: termAt(prevLogIndex) };
      post(to, {
        type: 'AppendEntries',
        ...place,
        entries: disk.log.slice(prevLogIndex),
        leaderCommit: commit,
      });
    }
  }
  function campaign() {
    postpone();
    role = 'candidate';
    disk.term += 1;
    disk.vote = me;
    const lastLogIndex = disk.log.length;
    for (const to of others)
      post(to, { type: 'RequestVote', lastLogIndex, lastLogTerm: termAt(lastLogIndex) });
  }

  const handlers = {
    RequestVote({ from, lastLogIndex, lastLogTerm }, isCurrent) {
      const lead = lastLogTerm - termAt(disk.log.length) || lastLogIndex - disk.log.length;
      const voteGranted = isCurrent && lead >= 0 && (disk.vote ?? from) === from;
      if (voteGranted) {
        disk.vote = from;
        postpone();
      }
      post(from, { type: 'RequestVoteReply', voteGranted });
    },
    RequestVoteReply({ voteGranted }, isCurrent) {
      if (!isCurrent || !voteGranted || role !== 'candidate') return;
      role = 'leader';
      next = Object.fromEntries(others.map((to) => [to, 1]));
      append();
    },
    AppendEntries({ from, prevLogIndex, prevLogTerm, entries, leaderCommit }, isCurrent) {
      if (!isCurrent) return;
      role = 'follower';
      postpone();
      if (prevLogIndex > disk.log.length || termAt(prevLogIndex) !== prevLogTerm)
        return post(from, { type: 'AppendEntriesReply', success: false, matchIndex: prevLogIndex });
      for (const [at, entry] of entries.entries())
        if (termAt(prevLogIndex + at + 1) !== entry.term) store(prevLogIndex + at + 1, entry);
      const matchIndex = prevLogIndex + entries.length;
      post(from, { type: 'AppendEntriesReply', success: true, matchIndex });
      apply(Math.min(leaderCommit, matchIndex));
    },
    AppendEntriesReply({ from, success, matchIndex }, isCurrent) {
      if (!isCurrent || role !== 'leader') return;
      next[from] = success ? matchIndex + 1 : 1;
      if (success && termAt(matchIndex) === disk.term) apply(matchIndex);
    },
  };

  if (NOTES) raft.recovered(disk.log.map((entry, at) => ({ index: at + 1, ...entry })));
  postpone();
  setInterval(() => (role === 'leader' ? append() : performance.now() > deadline && campaign()), 70);
  // PUT /KEY/VALUE and GET /KEY. A read goes through the log, too, with a value that is undefined.
  http
    .createServer((request, response) => {
      if (role !== 'leader') return response.writeHead(503).end();
      const [, key, value] = request.url.split('/');
      const entry = { term: disk.term, command: { key, value, ...extras() } };
      store(disk.log.length + 1, entry);
      clients.set(entry, (found) => response.end(JSON.stringify({ value: found })));
      append();
    })
    .listen(7000);

  return (message) => {
    if (message.term > disk.term) {
      Object.assign(disk, { term: message.term, vote: null });
      role = 'follower';
    }
    handlers[message.type](message, message.term === disk.term);
  };
}
