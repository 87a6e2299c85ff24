/**
 * `init raft` writes a Raft whose followers reply before their fsync, and the scenario that finds it.
 * docs/protocols/raft.md follows it to the fix.
 */
import type { Example } from '../../init/init-templates.ts';

const replica = `\
/**
 * One replica of Raft, after figure 2 of the paper (Ongaro and Ousterhout, 2014). It has one mistake.
 * The calls of \`notes\` tell the checkers what it does. Outside a simulation, they do nothing.
 */
import { raft as notes } from 'stormglass/notes';
import { call, handle } from './rpc.js';
import { saveEntry, saveVote, state, sync, type Entry } from './storage.js';

type VoteRequest = { term: number; candidate: string; lastIndex: number; lastTerm: number };
type AppendRequest = { term: number; prevIndex: number; prevTerm: number; entries: Entry[]; commit: number };
type Reply = { term: number; ok: boolean };
type AppendReply = Reply & { lastIndex: number };

/** The most entries in one request. */
const BATCH = 2;
const me = process.env['HOSTNAME']!;
const members = process.env['MEMBERS']!.split(',');
const peers = members.filter((member) => member !== me);
const majority = Math.floor(members.length / 2) + 1;

let role: 'follower' | 'candidate' | 'leader' = 'follower';
let commitIndex = 0;
let electionTimer: NodeJS.Timeout | undefined;
let apply: (command: unknown) => void;
/** A leader's view of each member: the next entry to send, and the last one that it has on disk. */
const nextIndex = new Map<string, number>();
const matchIndex = new Map<string, number>();

const lastIndex = () => state.log.length;
const termAt = (index: number) => state.log[index - 1]?.term ?? 0;
const isLeaderOf = (term: number) => role === 'leader' && state.term === term;

/** \`onCommit\` gets all committed commands in their order, and gets them again after a restart. */
export function start(onCommit: typeof apply): void {
  apply = onCommit;
  notes.recovered(state.log);
  handle('vote', onVoteRequest);
  handle('append', onAppendRequest);
  resetElectionTimer();
  setInterval(() => peers.forEach(replicate), 60);
}

/** False if this replica does not lead. Even a leader may fail to commit the command. */
export async function propose(command: unknown): Promise<boolean> {
  if (role !== 'leader') return false;
  const entry = { index: lastIndex() + 1, term: state.term, command };
  append(entry);
  peers.forEach(replicate);
  await sync();
  if (isLeaderOf(entry.term)) acknowledge(me, entry.index);
  return true;
}

// Elections

function seeTerm(term: number): void {
  if (term <= state.term) return;
  saveVote(term, null);
  role = 'follower';
}

function resetElectionTimer(): void {
  clearTimeout(electionTimer);
  electionTimer = setTimeout(campaign, 150 + Math.random() * 100);
}

async function campaign(): Promise<void> {
  resetElectionTimer();
  if (role === 'leader') return;
  role = 'candidate';
  const term = state.term + 1;
  const request: VoteRequest = { term, candidate: me, lastIndex: lastIndex(), lastTerm: termAt(lastIndex()) };
  saveVote(term, me);
  await sync();
  notes.voted(term, me);
  let votes = 1;
  peers.forEach(async (peer) => {
    const reply = await call<Reply>(peer, 'vote', request);
    if (reply === null) return;
    seeTerm(reply.term);
    if (!reply.ok || role !== 'candidate' || state.term !== term) return;
    votes += 1;
    if (votes >= majority) becomeLeader();
  });
}

async function onVoteRequest(request: VoteRequest): Promise<Reply> {
  const { term, candidate } = request;
  seeTerm(term);
  const isFree = state.votedFor === null || state.votedFor === candidate;
  if (term < state.term || !isFree || !isUpToDate(request)) return { term: state.term, ok: false };
  saveVote(term, candidate);
  resetElectionTimer();
  await sync();
  notes.voted(term, candidate);
  return { term, ok: true };
}

/** A candidate must have all committed entries (section 5.4.1). */
function isUpToDate(candidate: VoteRequest): boolean {
  if (candidate.lastTerm !== termAt(lastIndex())) return candidate.lastTerm > termAt(lastIndex());
  return candidate.lastIndex >= lastIndex();
}

function becomeLeader(): void {
  role = 'leader';
  notes.leads(state.term);
  for (const member of members) {
    nextIndex.set(member, lastIndex() + 1);
    matchIndex.set(member, 0);
  }
  peers.forEach(replicate);
}

// Replication

async function replicate(peer: string): Promise<void> {
  if (role !== 'leader') return;
  const { term } = state;
  const prevIndex = nextIndex.get(peer)! - 1;
  const entries = state.log.slice(prevIndex, prevIndex + BATCH);
  const request: AppendRequest = {
    term,
    prevIndex,
    prevTerm: termAt(prevIndex),
    entries,
    commit: commitIndex,
  };
  const reply = await call<AppendReply>(peer, 'append', request);
  if (reply === null) return;
  seeTerm(reply.term);
  if (!isLeaderOf(term)) return;
  if (reply.ok) acknowledge(peer, prevIndex + entries.length);
  // The reply to another request may have moved nextIndex meanwhile.
  if (nextIndex.get(peer) !== prevIndex + 1) return;
  // After a refusal, go back by one batch, or to the end of the peer's log.
  const earlier = Math.max(0, Math.min(prevIndex - BATCH, reply.lastIndex));
  const next = (reply.ok ? matchIndex.get(peer)! : earlier) + 1;
  nextIndex.set(peer, next);
  if (next <= lastIndex()) await replicate(peer);
}

async function onAppendRequest(request: AppendRequest): Promise<AppendReply> {
  const { term, prevIndex, prevTerm, entries, commit } = request;
  const reply = (ok: boolean) => ({ term: state.term, ok, lastIndex: lastIndex() });
  seeTerm(term);
  if (term < state.term) return reply(false);
  role = 'follower';
  resetElectionTimer();
  if (prevIndex > lastIndex() || termAt(prevIndex) !== prevTerm) return reply(false);
  // A late request must not cut off entries that agree with it.
  for (const entry of entries) if (termAt(entry.index) !== entry.term) append(entry);
  commitUpTo(Math.min(commit, prevIndex + entries.length));
  return reply(true);
}

function append(entry: Entry): void {
  if (entry.index <= lastIndex()) notes.truncated(entry.index);
  saveEntry(entry);
  notes.appended(entry);
}

function acknowledge(member: string, index: number): void {
  matchIndex.set(member, Math.max(matchIndex.get(member)!, index));
  const onMajority = [...matchIndex.values()].sort((a, b) => b - a)[majority - 1]!;
  // An entry of an earlier term may still be replaced (figure 8). It commits with the next command.
  if (termAt(onMajority) === state.term) commitUpTo(onMajority);
}

function commitUpTo(index: number): void {
  for (const entry of state.log.slice(commitIndex, index)) {
    commitIndex = entry.index;
    apply(entry.command);
    notes.applied(entry);
  }
}
`;

const storage = `\
/** The term, the vote and the log. Each change is one line of JSON at the end of a file. */
import { appendFileSync, fsync, fsyncSync, ftruncateSync, openSync, readFileSync } from 'node:fs';
import { promisify } from 'node:util';

export type Entry = { index: number; term: number; command: unknown };
type Change = Entry | { term: number; votedFor: string | null };

/** Indexes count from 1. */
export const state = { term: 0, votedFor: null as string | null, log: [] as Entry[] };

const file = openSync('raft.log', 'a');
let written = 0;
let synced = 0;
recover();

export function saveVote(term: number, votedFor: string | null): void {
  save({ term, votedFor });
}

/** It replaces all entries from its index on. */
export function saveEntry(entry: Entry): void {
  save(entry);
}

/** Resolves when all changes so far would survive a power cut. */
export async function sync(): Promise<void> {
  const upTo = written;
  if (upTo > synced) await promisify(fsync)(file);
  synced = Math.max(synced, upTo);
}

function save(change: Change): void {
  appendFileSync(file, \`\${JSON.stringify(change)}\\n\`);
  written += 1;
  update(change);
}

function update(change: Change): void {
  if ('index' in change) state.log.splice(change.index - 1, Infinity, change);
  else Object.assign(state, change);
}

function recover(): void {
  let length = 0;
  for (const line of readFileSync('raft.log', 'utf8').split('\\n').slice(0, -1)) {
    try {
      update(JSON.parse(line) as Change);
    } catch {
      break; // A power cut has torn this line.
    }
    length += Buffer.byteLength(line) + 1;
  }
  ftruncateSync(file, length);
  fsyncSync(file);
  // The name of a new file is durable only after an fsync of its folder.
  fsyncSync(openSync('.', 'r'));
}
`;

const rpc = `\
/**
 * Requests and replies over UDP. The network may lose, repeat or reorder them. So a handler may get one
 * request twice: do not use this file for a Raft that would then apply a client's write twice.
 */
import { randomUUID } from 'node:crypto';
import { createSocket } from 'node:dgram';

type Message = { id: string; method?: string; body: never };

const PORT = 7000;
const handlers = new Map<string, (request: never) => Promise<unknown>>();
const waiting = new Map<string, (reply: never) => void>();

const socket = createSocket('udp4', async (bytes, { address }) => {
  const { id, method, body } = JSON.parse(bytes.toString()) as Message;
  if (method === undefined) return waiting.get(id)?.(body);
  send(address, { id, body: await handlers.get(method)!(body) });
}).bind(PORT);

function send(host: string, message: object): void {
  // An error only means one more lost message.
  socket.send(JSON.stringify(message), PORT, host, () => {});
}

export function handle(method: string, handler: (request: never) => Promise<unknown>): void {
  handlers.set(method, handler);
}

/** Null after the timeout. */
export function call<Reply>(host: string, method: string, body: object, timeoutMs = 1_000) {
  const id = randomUUID();
  return new Promise<Reply | null>((resolve) => {
    const end = (reply: Reply | null) => {
      clearTimeout(timer);
      waiting.delete(id);
      resolve(reply);
    };
    const timer = setTimeout(end, timeoutMs, null);
    waiting.set(id, end);
    send(host, { method, body, id });
  });
}
`;

const server = `\
/** A key-value store on Raft. Reads go through the log, too, so a deposed leader cannot answer them. */
import { propose, start } from './raft.js';
import { handle } from './rpc.js';

/** Without a value, it only reads. */
export type Command = { id: string; key: string; value?: string };
export type Result = { value: string | null };

const values = new Map<string, string>();
/** A client retries, so a command may be in the log twice. It takes effect once. */
const results = new Map<string, Result>();
const waiting = new Map<string, (result: Result) => void>();

start((command) => {
  const { id, key, value } = command as Command;
  if (!results.has(id)) {
    if (value !== undefined) values.set(key, value);
    results.set(id, { value: values.get(key) ?? null });
  }
  waiting.get(id)?.(results.get(id)!);
  waiting.delete(id);
});

handle('command', async (command: Command) => {
  const result = new Promise<Result>((resolve) => waiting.set(command.id, resolve));
  return (await propose(command)) ? result : null;
});
`;

const client = `\
/** The calls of a client. It asks one replica after the other, until the leader answers. */
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { call } from './rpc.js';
import type { Command, Result } from './server.js';

const members = ['raft-1', 'raft-2', 'raft-3'];
let turn = 0;

async function send(operation: Omit<Command, 'id'>): Promise<Result> {
  const command = { ...operation, id: randomUUID().slice(-12) };
  for (let tries = 0; tries < 50; tries += 1) {
    const result = await call<Result>(members[turn % members.length]!, 'command', command, 100);
    if (result !== null) return result;
    turn += 1;
    await sleep(20);
  }
  throw new Error('no leader has answered');
}

export async function read({ key }: { key: string }): Promise<string | null> {
  return (await send({ key })).value;
}

export async function write({ key, value }: { key: string; value: string }): Promise<void> {
  await send({ key, value });
}
`;

const scenario = (node: number): string => `\
/** Three replicas and three clients, under crashes, power cuts, pauses and partitions. */
import { calls, linearizable, raftFaults, raftSafety, scenario, services } from 'stormglass';

export default scenario({
  name: 'my-raft',
  clients: 3,
  durationMs: 8_000,
  process: services(
    { raft: { run: './server.ts', replicas: 3, env: { MEMBERS: 'raft-1,raft-2,raft-3' } } },
    { client: './client.ts', node: ${node} },
  ),
  workload: calls(
    {
      read: ({ random }) => ({ key: \`k\${random.below(2)}\` }),
      write: ({ random, unique }) => ({ key: \`k\${random.below(2)}\`, value: unique() }),
    },
    { thinkMs: 50, readers: ['read'] },
  ),
  // UDP may deliver a datagram twice.
  network: { duplicationPpm: 20_000 },
  faults: raftFaults({ electionMs: 200 }),
  properties: [...raftSafety, linearizable('cas-register')],
});
`;

const test = `\
import { expectHolds } from 'stormglass';
import { test } from 'vitest';
import myRaft from './raft.scenario.js';

// If a seed fails, the rest of these three minutes is there to find out why.
test('my Raft is safe, whatever the faults', async () => {
  await expectHolds(myRaft, { seeds: 20 });
}, 180_000);
`;

/** @param node the major version of Node that the programs see */
export const raft = (node: number): Example => ({
  files: [
    { path: 'raft.ts', about: 'an example Raft with one bug', text: replica },
    { path: 'storage.ts', about: 'its state on disk', text: storage },
    { path: 'rpc.ts', about: 'its messages', text: rpc },
    { path: 'server.ts', about: 'a key-value store on it', text: server },
    { path: 'client.ts', about: 'what clients do', text: client },
    { path: 'raft.scenario.ts', about: 'a scenario: replicas, load, faults', text: scenario(node) },
    { path: 'raft.test.ts', about: 'runs that scenario as a Vitest test', text: test },
  ],
  packages: [],
  scenario: 'raft.scenario.ts',
  next: [
    'The example Raft has a bug that loses committed entries, so the run will fail.',
    'node_modules/stormglass/docs/protocols/raft.md shows how to find and fix it.',
    'To test your own Raft, without changing it: npx stormglass init raft --node COMMAND …',
  ],
});
