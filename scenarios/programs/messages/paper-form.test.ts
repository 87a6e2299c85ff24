import { expect, test } from 'vitest';
import { withoutExchange } from '../../../sim/programs/wire/payload.ts';
import { Decoder } from './decode.ts';
import { messagesIn } from './fields.ts';
import { paperFormOf } from './paper-form.ts';

function formsOf(sent: unknown, route = '', isResponse = false) {
  const data = Buffer.from(typeof sent === 'string' ? sent : JSON.stringify(sent));
  const payload = { ...withoutExchange('HTTP', data, 0), route, isResponse };
  return new Decoder(() => ({ bytes: data }))
    .read(payload, 0, '')
    .flatMap(({ json }) => messagesIn(json))
    .flatMap((message) => paperFormOf(message, route.split('?')[0]!, isResponse) ?? []);
}

test.each([
  [{ term: 3, candidateId: 1, lastLogIndex: 7, lastLogTerm: 2 }],
  [{ Term: '3', CandidateID: 1, LAST_LOG_INDEX: 7, 'last-log-term': 2 }],
  [{ id: 9, type: 'vote', payload: JSON.stringify({ term: 3, lastIndex: 7, lastTerm: 2 }) }],
  [{ type: 'requestVote', term: 3, lastLog: { index: 7, term: 2 } }],
  [{ jsonrpc: '2.0', method: 'vote', params: [{ currentTerm: 3, logLength: 7, logTerm: 2 }] }],
  ['42["vote",{"term":3,"lastLogIndex":7,"lastLogTerm":2}]'],
  ['term=3&candidate=a&lastIndex=7&lastTerm=2'],
])('%j is a RequestVote', (sent) => {
  expect(formsOf(sent)).toMatchObject([
    { type: 'RequestVote', term: 3, lastIndex: 7, lastTerm: 2, isPreVote: false },
  ]);
});

test('the chunks of a snapshot differ, whatever their offset is called, and a repeated chunk does not', () => {
  const snapshot = { type: 'snap', term: 3, leader: 'a', snapIndex: 7, data: 'xx' };
  const [first, again, second] = [0, 0, 1].flatMap((piece, id) => formsOf({ ...snapshot, piece, id }));
  expect(first).toMatchObject({ type: 'InstallSnapshot', lastIndex: 7 });
  expect({ ...again, ids: [] }).toEqual({ ...first, ids: [] });
  expect({ ...second, ids: [] }).not.toEqual({ ...first, ids: [] });
  expect(formsOf({ type: 'snapDone', term: 3, index: 7 })).toEqual([]);
});

const entry = { term: 3, command: { b: 1, a: 2 }, committed: false };
test.each([
  [{ term: 3, leaderId: 1, prevLogIndex: 7, prevLogTerm: 2, entries: [entry], leaderCommit: 5 }],
  [{ term: 3, prefixLen: 7, prefixTerm: 2, suffix: [entry], commitLength: 5 }],
  [{ term: 3, previousEntry: { index: 7, term: 2 }, entry, commit: 5 }],
  [{ term: 3, prev_index: 7, prev_term: 2, entries: JSON.stringify([entry]), commit_index: 5 }],
])('%j is an AppendEntries', (sent) => {
  const entries = [{ term: 3, command: '{"a":2,"b":1}' }];
  expect(formsOf(sent)).toMatchObject([
    { type: 'AppendEntries', term: 3, prevIndex: 7, prevTerm: 2, commit: 5, entries },
  ]);
});

test.each([
  [{ term: 3, candidateId: 1 }, '/raft/pre-vote'],
  [{ type: 'PRE_VOTE', term: 3, candidateId: 1 }, ''],
  [{ term: 3, candidateId: 1, preVote: true }, ''],
  [{ term: 3, candidateId: 1, pre: true }, ''],
])('%j at "%s" is a pre-vote', (sent, route) => {
  expect(formsOf(sent, route)).toMatchObject([{ type: 'RequestVote', isPreVote: true }]);
});

test("an envelope's success is no vote", () => {
  expect(formsOf({ success: true, data: { term: 3, ok: false } }, '/vote', true)).toMatchObject([
    { isYes: false },
  ]);
  expect(formsOf({ ok: true }, '/vote', true)).toEqual([]);
});

test.each([
  [{ term: 3, state: 'follower', leaderId: 2, commitIndex: 5, log: [entry] }, '/status', true],
  [{ type: 'status', term: 3, leaderId: 2, commitIndex: 5, log: [entry] }, '', false],
  [{ type: 'heartbeat', term: 3, from: 1 }, '', false],
  [{ data: { term: 3, leaderId: 2 } }, '/append', true],
  [{ term: 'shoes', page: 2 }, '/search', false],
])('%j at "%s" makes nobody a leader or a candidate', (sent, route, isResponse) => {
  expect(formsOf(sent, route, isResponse)).toEqual([]);
});

test('a batch has several messages', () => {
  const votes = [3, 4].map((term) => ({ term, voteGranted: true }));
  expect(formsOf({ group: 'a', messages: votes })).toMatchObject([
    { term: 3, group: 'a' },
    { term: 4, group: 'a' },
  ]);
});
