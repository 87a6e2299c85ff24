import { expect, test } from 'vitest';
import { ObservedRun } from '../observed-run.test-support.ts';
import { idleGroupsRest } from './idle-groups-rest.ts';
import { defaultTimings } from './timings.ts';

const client = 3;
const led = () => new ObservedRun([idleGroupsRest]).elect(0, 1, 0, 0, [0, 1]);
const heal = (run: ObservedRun, hosts: number[]) => run.see(0, { kind: 'healed', phase: 'quorum', hosts });
const crash = { kind: 'crashed', power: false } as const;

test('a group that has a leader and falls silent holds', () => {
  const run = heal(led(), [0, 1, 2]).wait(2_000_000).see(1, { kind: 'heard', from: 0 });
  expect(run.wait(3_000_000).end().findings).toEqual([]);
});

test('a group must find a leader unasked, but has time for it', () => {
  const leaderless = (us: number) => heal(led().see(0, crash), [1, 2]).wait(us).end();
  expect(leaderless(1_000_000).findings).toEqual([]);
  expect(leaderless(5_000_000).only().rule).toBe('no-leader');
});

test('a follower must learn unasked what is committed', () => {
  const run = (knowing: number[]) => {
    const observed = heal(led(), [0, 1, 2]);
    for (const node of knowing)
      observed.see(node, { kind: 'committed', index: 1, term: 1, leading: node === 0 });
    return observed.wait(5_000_000).end();
  };
  expect(run([0, 1, 2]).findings).toEqual([]);
  expect(run([0, 1]).only().rule).toBe('left-behind');
});

test('a leader that is cut off must step down, unless it is paused', () => {
  const rivalled = (run: ObservedRun) => heal(run, [1, 2]).elect(1, 2, 0, 0, [1, 2]).wait(5_000_000).end();
  expect(rivalled(led()).only().rule).toBe('leads-alone');
  expect(rivalled(led().see(0, { kind: 'paused' })).findings).toEqual([]);
});

test('a group must fall silent, unless a client has woken it', () => {
  const idle = () => heal(led(), [0, 1, 2, client]).wait(5_000_000);
  const talk = (run: ObservedRun) => run.see(1, { kind: 'heard', from: 0 }).end();
  expect(talk(idle()).only().rule).toBe('not-silent');
  expect(talk(idle().see(0, { kind: 'heard', from: client })).findings).toEqual([]);
});

test('a group with slow elections has more time', () => {
  const slow = () =>
    heal(new ObservedRun([idleGroupsRest], 3, 1, { ...defaultTimings, electionMaxUs: 2_000_000 }), [1, 2]);
  expect(slow().wait(5_000_000).end().findings).toEqual([]);
  expect(slow().wait(22_000_000).end().only().rule).toBe('no-leader');
});
