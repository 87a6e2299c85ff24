import { expect, test } from 'vitest';
import type { Observation } from '../../../core/observe.ts';
import type { Property } from '../../property.ts';
import { HealedRaft } from './healed-raft.test-support.ts';
import { namingLoops } from './livelocks.ts';
import { NO_LEADER } from './verdict.ts';

const ROUND_MS = 200;

function splitVote(run: HealedRaft): void {
  run.term += 1;
  run.asks('a', 'b', false).asks('b', 'c', false).asks('c', 'a', false);
}

function elects(run: HealedRaft): void {
  run.term += 1;
  run.leader = 'c';
  run.asks('c', 'b', true).wait(1).appends('a', { after: 1 }).appends('b', { after: 1 });
}

test('votes that always split are a livelock', () => {
  const run = new HealedRaft();
  expect(run.repeat(splitVote, ROUND_MS)).toBe('no-leader');
  expect(run.finding).toMatchObject({
    message:
      'The elections do not end: no leader comes of them. After the faults, there were 32 rounds of voting for the terms 2 to 33 in 6.20 s, which is 31 election timeouts (about 200 ms each in this run). These messages repeat:',
    details: expect.arrayContaining(['a asked for a vote 32 times and refused a vote 32 times.']),
  });
});

test('pre-votes that are always refused are a livelock', () => {
  const preVote = { term: 2, isPreVote: true };
  const round = (run: HealedRaft) => run.asks('b', 'c', false, preVote).asks('c', 'b', false, preVote);
  expect(new HealedRaft().repeat(round, ROUND_MS)).toBe('no-leader');
});

test('a member that deposes each leader is named', () => {
  const run = new HealedRaft();
  const round = (_: unknown, i: number): void => {
    if (i % 2 === 1) return elects(run);
    run.term += 1;
    run.asks('b', 'c', false);
  };
  expect(run.repeat(round, ROUND_MS)).toBe('leaders-deposed');
  expect(run.finding.message).toMatch(/The first member to campaign after a leader was b \(\d+ times\)\./);
});

test('twenty split votes and then a leader are correct', () => {
  const round = (run: HealedRaft, i: number): unknown =>
    i < 20 ? splitVote(run) : i === 20 ? elects(run) : run.appends('a', { after: 1 });
  expect(new HealedRaft().repeat(round, ROUND_MS)).toBe('passed');
});

test('a removed member may ask for pre-votes for ever, also while the leader sleeps', () => {
  const round = (run: HealedRaft) => run.asks('c', 'b', false, { term: 2, isPreVote: true });
  expect(new HealedRaft().repeat(round, ROUND_MS)).toBe('passed');
});

const healed: Observation = { kind: 'healed', phase: 'all', hosts: [0, 1, 2] };

function reasonsOf(run: HealedRaft): readonly string[] {
  return Object.keys(run.watchers.counters.taken()?.['raft-livelocks'] ?? {});
}

test.each<[string, (run: HealedRaft) => unknown]>([
  ['restarts', (run) => run.see('a', { kind: 'started' })],
  ['crashes', (run) => run.see('a', { kind: 'crashed', power: false })],
  ['exits', (run) => run.see('a', { kind: 'exited', code: 0, message: '' })],
  [
    'reads a later term',
    (run) => run.send('b', 'a', { type: 'AppendReply', term: 2, isSuccess: false, upTo: 1 }),
  ],
  ['campaigns again', (run) => run.asks('a', 'b', null, { term: 2 })],
])('if the leader %s and none follows it, neither checker has checked anything', (_, end) => {
  const run = new HealedRaft().wait(50).appends('b', { after: 1 });
  end(run.wait(1));
  expect(run.repeat(() => {})).toBe('not checked');
  expect(reasonsOf(run).map((one): unknown => JSON.parse(one))).toEqual([
    ['followers-catch-up', NO_LEADER],
    ['elections-end', NO_LEADER],
  ]);
});

test('a leader that is silent since before the healing is not checked, whoever asks for pre-votes', () => {
  const round = (run: HealedRaft) => run.asks('c', 'b', false, { term: 2, isPreVote: true });
  const run = new HealedRaft().wait(50).see('a', healed);
  expect([run.repeat(round, ROUND_MS), reasonsOf(run)]).toEqual([
    'not checked',
    [expect.stringContaining(NO_LEADER)],
  ]);
});

test('the run waits for the successor of a leader that has restarted', () => {
  const run = new HealedRaft().see('a', { kind: 'started' });
  expect([run.repeat((_, i) => i === 20 && elects(run), ROUND_MS), run.leader]).toEqual(['passed', 'c']);
});

test('a leader that goes on sending after another program of its host has exited still leads', () => {
  const run = new HealedRaft().see('a', { kind: 'exited', code: 0, message: '' });
  expect(run.repeat(() => run.appends('b', { after: 1 }))).toBe('passed');
});

function slowly(run: HealedRaft, delayMs: number): void {
  Object.assign(run, { delayMs }).asks('a', 'c', null).delayMs = 0;
}

test.each([
  ['late messages', (run: HealedRaft) => slowly(run, 300)],
  ['lost messages', (run: HealedRaft) => slowly(run, Infinity)],
  ['messages that cannot be read', (run: HealedRaft) => (run.unreadable += 1)],
])('rounds with %s are not checked', (_, disturb) => {
  const round = (run: HealedRaft): void => {
    disturb(run);
    splitVote(run);
  };
  expect(new HealedRaft().repeat(round, ROUND_MS)).toBe('not checked');
});

test('a checker of clients that notices the stall first names the loop, and keeps its former text', () => {
  const impatient: Property = {
    id: 'impatient',
    sentence: 'A write works within two seconds.',
    assumes: [],
    needs: 'virtual-time',
    watch: (context) => ({
      on: {
        raftSent: (_, { at }) => at > 2e6 && context.fail({ rule: 'slow', message: 'No write worked.' }),
      },
    }),
  };
  const run = new HealedRaft([namingLoops(impatient)]);
  expect(run.repeat(splitVote, ROUND_MS)).toBe('slow');
  expect(run.finding.message).toMatch(/^No write worked\. The elections do not end/);
  expect(run.finding.evidence.map(({ text }) => text)).toContain('refused a its vote in term 10');
});
