import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { create, toBinary } from '@bufbuild/protobuf';
import { file_google_protobuf_wrappers, FileDescriptorProtoSchema } from '@bufbuild/protobuf/wkt';
import { encode } from '@msgpack/msgpack';
import { afterAll, expect, test } from 'vitest';
import * as recorded from '../../../sim/programs/wire/go-recordings.test-support.ts';
import { withoutExchange } from '../../../sim/programs/wire/payload.ts';
import { GoDecoder } from './go-decoder.ts';
import { descriptorsInFolder } from './go-descriptors.ts';
import { GoProtobuf } from './go-protobuf.ts';
import { HeardRun, type Host } from './heard-run.test-support.ts';

const root = mkdtempSync(join(tmpdir(), 'go-messages-'));
afterAll(() => rmSync(root, { recursive: true }));

function packageWith(name: string, source: string): string {
  mkdirSync(join(root, name));
  writeFileSync(join(root, name, 'r.pb.go'), source);
  return join(root, name);
}

const listOf = (bytes: Uint8Array): string =>
  `[]byte{\n\t// 300 bytes\n\t${[...bytes].map((byte) => `0x${byte.toString(16).padStart(2, '0')},`).join(' ')}\n}`;
const compressed = recorded.grpcDescriptor[0]!.data;
const folders = [
  packageWith('r', `var fileDescriptor_4f = ${listOf(compressed)}`),
  packageWith('raftpb', ''),
];
const goRun = (): HeardRun => new HeardRun(undefined, new GoDecoder(() => folders));
const messagesOf = ({ sent }: HeardRun): object[] => sent.map(({ message }) => message);
const appliedIn = ({ sent }: HeardRun): number[] =>
  sent.flatMap(({ shows }) => shows.flatMap((note) => (note.name === 'raft.applied' ? note.index : [])));

test('hashicorp/raft: a heartbeat shows no log, and each reply in a pipeline has its own request', () => {
  const run = goRun().replays('a', 'b', recorded.hashicorp);
  const configuration = '{"data":["a at a:1","b at b:1"],"type":"configuration"}';
  const commands = [configuration, '{"type":"noop"}', '"//4="'];
  expect(messagesOf(run)).toMatchObject([
    { type: 'RequestVote', isPreVote: true },
    { type: 'VoteReply', isPreVote: true },
    { type: 'RequestVote', isPreVote: false, term: 2, lastIndex: 1 },
    { type: 'VoteReply', isPreVote: false, isGranted: true },
    { type: 'AppendEntries', prevIndex: null, commit: null },
    { type: 'AppendReply', upTo: null },
    { type: 'AppendEntries', prevIndex: 0, entries: commands.map((command) => ({ command })) },
    { type: 'AppendEntries', prevIndex: 3, entries: [{ index: 4, command: '{"op":"put"}' }] },
    { type: 'AppendReply', isSuccess: true, upTo: 3 },
    { type: 'AppendReply', isSuccess: false, upTo: 4 },
    { type: 'InstallSnapshot', lastIndex: 4 },
  ]);
  expect(appliedIn(run)).toEqual([1, 2, 3]);
  expect(run.listener.gaps.all).toEqual([]);
});

test('two leaders of hashicorp/raft in one term are found, also in an old release', () => {
  const run = goRun().replays('a', 'b', recorded.oldHashicorp);
  expect(run.watchers.findings).toEqual([]);
  run.call('c', 'b', 'AppendEntries?prefix=1', append('c', 1, [0, 0], []));
  expect(run.finding.property).toBe('election-safety');
});

function append(leader: Host, Term: number, before: number[], Entries: object[], commit = 0): object {
  const [PrevLogEntry, PrevLogTerm] = before;
  return { Addr: leader, Term, PrevLogEntry, PrevLogTerm, Entries, LeaderCommitIndex: commit };
}

/** The findings if two leaders show these forms of the first entry. */
function findingsFor(one: object, other: object): number {
  const run = goRun().call('a', 'c', '/append', append('a', 2, [0, 0], []));
  const send = (leader: Host, term: number, entry: object): HeardRun =>
    run.send(leader, 'c', null, { value: append(leader, term, [0, 0], [{ Index: 1, Term: 1, ...entry }]) });
  send('a', 2, one);
  return send('b', 3, other).watchers.findings.length;
}

test('entries of hashicorp/raft differ by their type and their data, and by nothing else', () => {
  const servers = (...ids: string[]): object => ({
    Type: 5,
    Data: encode({ Servers: ids.map((ID) => ({ ID, Address: ID, Suffrage: 0 })) }),
  });
  expect(findingsFor({ Type: 0, Data: null }, { Type: 0, Data: new Uint8Array(), AppendedAt: 7 })).toBe(0);
  expect(findingsFor(servers('a', 'b'), servers('b', 'a'))).toBe(0);
  expect(findingsFor(servers('a'), servers('b'))).toBeGreaterThan(0);
  expect(findingsFor({ Type: 0, Data: null }, { Type: 1, Data: null })).toBeGreaterThan(0);
  expect(
    findingsFor({ Type: 0, Data: Uint8Array.of(0xff) }, { Type: 0, Data: Uint8Array.of(0xfe) }),
  ).toBeGreaterThan(0);
});

test('a former leader of hashicorp/raft commits nothing with the commit index of its successor', () => {
  const run = goRun()
    .call('a', 'c', '/append', append('a', 1, [0, 0], []))
    .call('a', 'c', '/append', append('a', 1, [0, 0], [{ Term: 1, Data: 'lost' }]))
    .call('b', 'a', '/append', append('b', 2, [5, 2], [], 5))
    .call('a', 'c', '/append', append('a', 1, [5, 2], [], 5));
  expect(run.sent.at(-1)?.shows).toEqual([]);
});

test('a candidate of hashicorp/raft may crash before it has stored its own vote', () => {
  const asks = (Term: number): object => ({
    Term,
    Candidate: '',
    LastLogIndex: 0,
    LastLogTerm: 0,
    LeadershipTransfer: false,
  });
  const run = goRun().call('a', 'b', '/vote', asks(2)).restart('a');
  run.call('c', 'a', '/vote', asks(2), { Term: 2, Granted: true });
  expect(run.sent.flatMap(({ shows }) => shows)).toMatchObject([{ name: 'raft.voted', candidate: 'c' }]);
});

test('net/rpc: a reply that overtakes another acknowledges only its own request', () => {
  expect(messagesOf(goRun().replays('a', 'b', recorded.netRpc)).slice(1, 6)).toMatchObject([
    { type: 'VoteReply', term: 1, isGranted: true },
    { type: 'AppendEntries', prevIndex: 0, commit: 0, entries: [{}, { command: '7' }, { command: 'null' }] },
    { type: 'AppendEntries', prevIndex: 5, entries: [] },
    { type: 'AppendReply', isSuccess: false, upTo: 5 },
    { type: 'AppendReply', isSuccess: true, upTo: 3 },
  ]);
});

test('the response to an unknown call acknowledges no AppendEntries that is still open', () => {
  const run = goRun().appends('a', 'b', 1, { entries: [[1, 'x']] });
  run.call('a', 'b', '/ping', { Term: 1 }, { Term: 1, Success: true });
  expect(messagesOf(run)).toMatchObject([{ type: 'AppendEntries' }]);
});

test('JSON-RPC, and gob in a body of HTTP', () => {
  const run = goRun().replays('a', 'b', recorded.jsonRpc);
  run.send('a', 'b', recorded.gobBody[0]!.data, { route: '/vote', exchange: 9 });
  expect(messagesOf(run)).toMatchObject([{ term: 1 }, { isGranted: true }, { type: 'RequestVote', term: 3 }]);
});

test("Go's JSON has capital letters, null for an empty list, and base64 for bytes", () => {
  const request = { Term: 1, LeaderID: 0, PrevLogIndex: 0, PrevLogTerm: 0, LeaderCommit: 0 };
  const run = goRun().call('a', 'b', '/a', { ...request, Entries: null });
  run.call('a', 'b', '/a', { ...request, Entries: [{ Term: 1, Command: 'eA==' }] });
  expect(messagesOf(run)).toMatchObject([{ entries: [] }, { entries: [{ index: 1, command: '"eA=="' }] }]);
});

test('one struct for all types of message is read only if a text names its type', () => {
  const ofVotes = { CandidateId: 1, LastLogIndex: 0, LastLogTerm: 0, VoteGranted: false };
  const all = {
    Term: 1,
    ...ofVotes,
    LeaderId: 0,
    PrevLogIndex: 0,
    PrevLogTerm: 0,
    Entries: null,
    Success: false,
  };
  const run = goRun().send('a', 'b', { ...all, Type: 0 });
  for (const Type of ['RequestVote', 'AppendEntries']) run.send('a', 'b', { ...all, Type });
  run.send('b', 'a', { ...all, Type: 'AppendEntriesResponse', Success: true });
  expect(messagesOf(run)).toMatchObject([
    { type: 'RequestVote' },
    { type: 'AppendEntries' },
    { isSuccess: true },
  ]);
});

test('a part of an envelope that was never filled in shows no leader', () => {
  const Append = { Term: 0, LeaderId: 0, PrevLogIndex: 0, Entries: [] };
  const run = goRun().send('a', 'b', { Append, Vote: { Term: 1, CandidateId: 1 } });
  expect(messagesOf(run)).toMatchObject([{ type: 'RequestVote' }]);
});

test('the term in a header is that of the message around it, and the term of an entry is not', () => {
  const run = goRun().call('a', 'b', '/RequestVote', {
    sender: { term: 5 },
    lastEntry: { term: 2, index: 7 },
  });
  expect(messagesOf(run)).toMatchObject([{ type: 'RequestVote', term: 5, lastTerm: 2, lastIndex: 7 }]);
});

test('gRPC: the pipeline of hashicorp/raft is answered in order, and a field of bytes may hold a message of etcd', () => {
  expect(messagesOf(goRun().replays('a', 'b', recorded.grpc))).toMatchObject([
    { type: 'AppendEntries', prevIndex: 0, entries: [{ command: '{"type":"noop"}' }, { command: '"x"' }] },
    { type: 'AppendEntries', prevIndex: 2, entries: [{ command: '""' }] },
    { type: 'AppendReply', isSuccess: true, upTo: 2 },
    { type: 'AppendReply', isSuccess: false, upTo: 3 },
    { type: 'RequestVote', term: 2 },
    { type: 'RequestVote', term: 3 },
  ]);
});

test('a message of gRPC is not decoded if its method or one of its fields is unknown', () => {
  const failureOf = (route: string, hex: string): string | undefined => {
    const run = goRun().send('a', 'b', Buffer.from(hex, 'hex'), { transport: 'gRPC', route, exchange: 1 });
    return run.listener.gaps.all[0]?.missing;
  };
  expect(failureOf('/r.Raft/Other', '0801')).toBe('no .pb.go file of the program describes /r.Raft/Other');
  expect(failureOf('/r.Raft/Step', '7801')).toBe(
    'its .pb.go file does not describe all fields of /r.Raft/Step',
  );
});

test('a service may have no package, and its imports may name files that are not there', () => {
  const term = { name: 'term', number: 1, type: 11, typeName: '.google.protobuf.UInt64Value' };
  const own = create(FileDescriptorProtoSchema, {
    dependency: ['elsewhere/wrappers.proto', 'gogoproto/gogo.proto'],
    messageType: [{ name: 'Vote', field: [term] }],
    service: [{ name: 'Raft', method: [{ name: 'Ask', inputType: '.Vote', outputType: '.Vote' }] }],
  });
  const files = [own, file_google_protobuf_wrappers.proto].map((one) =>
    toBinary(FileDescriptorProtoSchema, one),
  );
  const payload = { ...withoutExchange('gRPC', Buffer.from('0a020807', 'hex'), 0), route: '/Raft/Ask' };
  expect(new GoProtobuf(files).decode(payload).json).toEqual({ term: 7 });
});

test('each generation of protoc-gen-go writes its descriptor in another way', () => {
  const bytes = gunzipSync(compressed);
  const source = [
    `var file_a_proto_rawDesc = ${listOf(bytes)}`,
    `var file_b_proto_rawDesc = string(${listOf(bytes)})`,
    ['const file_c_proto_rawDesc = "" +', String.raw`	"\n" +`, String.raw`	"\ar\"\\\x12é\u00a0"`, ''].join(
      '\n',
    ),
  ].join('\n');
  const found = descriptorsInFolder(packageWith('forms', source)).map((one) => Buffer.from(one));
  expect(found).toEqual([bytes, bytes, Buffer.from('\n\x07r"\\\x12é\u00a0')]);
});

test('etcd: its streams and the bodies of its requests are read as one group', () => {
  const run = goRun().replays('b', 'a', recorded.etcdAppends).replays('b', 'a', recorded.etcdMessages);
  // A MsgAppResp up to entry 7, and a MsgSnap at entry 9 after its length and before its content.
  run.send('b', 'a', Buffer.from('08041001180220023007', 'hex'), { route: '/raft', exchange: 0 });
  const snapshot = Buffer.from('000000000000001008071003180120024a06120410091802ffff', 'hex');
  run.send('a', 'c', snapshot, { route: '/raft/snapshot', exchange: 0 });
  expect(appliedIn(run)).toEqual([4, 5, 6]);
  expect(messagesOf(run).slice(-2)).toMatchObject([{ upTo: 7 }, { type: 'InstallSnapshot', lastIndex: 9 }]);
  expect(run.sent.filter(({ apart }) => apart !== undefined)).toEqual([]);
});

test('data that cannot be read still counts as sent', () => {
  const hello = Buffer.from('1603010200010001fc0303', 'hex');
  const { listener } = goRun().replays('a', 'b', [{ isClient: true, data: hello }]);
  expect(listener.gaps.all).toMatchObject([{ missing: 'the connection is encrypted with TLS' }]);
  const silent = goRun().listener;
  silent.wrote(0, 1);
  expect(silent.traffic.hasData).toBe(true);
});
