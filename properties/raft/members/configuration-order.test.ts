import { expect, test } from 'vitest';
import { ObservedRun } from '../../observed-run.test-support.ts';
import { configurationOrder } from './configuration-order.ts';

/** Servers that found their group with the first three. */
function run(): ObservedRun {
  const observed = new ObservedRun([configurationOrder], 6);
  for (let node = 0; node < 3; node += 1) configure(observed, node, 0, [0, 1, 2]);
  return observed;
}

function configure(
  observed: ObservedRun,
  node: number,
  since: number,
  voters: number[],
  outgoing: number[] = [],
): ObservedRun {
  return observed.see(node, { kind: 'membersChanged', since, voters, outgoing, learners: [] });
}

const commit = (observed: ObservedRun, node: number, index: number): ObservedRun =>
  observed.see(node, { kind: 'committed', index, term: 1, leading: node === 0 });

test('a joint configuration leads to other voters', () => {
  const observed = run();
  configure(observed, 0, 4, [3, 4, 5], [0, 1, 2]);
  commit(observed, 0, 4);
  configure(observed, 0, 5, [3, 4, 5]);
  commit(observed, 0, 5);
  configure(observed, 4, 4, [3, 4, 5], [0, 1, 2]);
  configure(observed, 4, 5, [3, 4, 5]);
  commit(observed, 4, 5);
  expect(observed.findings).toEqual([]);
});

test('other voters without a joint configuration are a violation', () => {
  const observed = run();
  commit(observed, 0, 1);
  configure(observed, 0, 4, [0, 1, 3]);
  commit(observed, 0, 4);
  expect(observed.only()).toMatchObject({ rule: 'no-overlap', about: { entry: 4 } });
});

test('two configurations at one entry are a violation', () => {
  const observed = run();
  configure(observed, 0, 4, [1, 2, 3], [0, 1, 2]);
  commit(observed, 0, 4);
  configure(observed, 1, 4, [1, 2, 4], [0, 1, 2]);
  commit(observed, 1, 4);
  expect(observed.only()).toMatchObject({ rule: 'two-configurations', about: { entry: 4 } });
});

test('a configuration that was truncated is never checked', () => {
  const observed = run();
  configure(observed, 0, 4, [0, 3]);
  configure(observed, 0, 0, [0, 1, 2]);
  commit(observed, 0, 6);
  expect(observed.findings).toEqual([]);
});

const append = (observed: ObservedRun, node: number, index: number, entry: 'command' | 'configuration') =>
  observed.see(node, { kind: 'entryAppended', index, term: 1, sum: 0, entry, leading: node === 0 });

test('a leader that changes the members again before the last change is committed is a violation', () => {
  const observed = run();
  append(observed, 0, 4, 'configuration');
  append(observed, 0, 5, 'command');
  append(observed, 0, 6, 'configuration');
  expect(observed.only()).toMatchObject({ rule: 'too-early', about: { entry: 6 } });
});

test('a leader may change the members again when the last change is committed, or removed', () => {
  const observed = run();
  append(observed, 0, 4, 'configuration');
  commit(observed, 0, 4);
  append(observed, 0, 5, 'configuration');
  observed.see(0, { kind: 'logTruncated', from: 5, last: 5 });
  append(observed, 0, 5, 'configuration');
  observed.see(0, { kind: 'snapshotRestored', index: 4, term: 1, digest: 0, from: 'leader', file: '' });
  append(observed, 0, 5, 'configuration');
  // A follower takes what its leader had committed.
  append(observed, 1, 4, 'configuration');
  append(observed, 1, 5, 'configuration');
  expect(observed.findings).toEqual([]);
});

test('members whose entry is not in the log any more are a violation', () => {
  const observed = run();
  append(observed, 1, 4, 'configuration');
  configure(observed, 1, 4, [1, 2, 3], [0, 1, 2]);
  observed.see(1, { kind: 'logTruncated', from: 4, last: 4 });
  append(observed, 1, 4, 'command');
  expect(observed.only()).toMatchObject({ rule: 'not-in-log', about: { entry: 4 } });
});

test('members of a snapshot that ends before their entry are a violation', () => {
  const observed = run();
  observed.see(1, { kind: 'snapshotRestored', index: 3, term: 1, digest: 0, from: 'leader', file: '' });
  configure(observed, 1, 4, [1, 2, 3], [0, 1, 2]);
  append(observed, 1, 4, 'command');
  expect(observed.only()).toMatchObject({ rule: 'not-in-log', about: { entry: 4 } });
});

test.each([
  ['configuration', []],
  ['noop', ['entry-replaced']],
])('members that a server keeps from an entry at which the group has applied a %s', (entry, rules) => {
  const observed = run();
  configure(observed, 0, 4, [0], [0, 1, 2]).apply(1, 4, 2, { entry });
  commit(observed, 0, 9);
  expect(observed.findings.map(({ rule }) => rule)).toEqual(rules);
});

test('members that a snapshot has replaced are no violation once the server goes by later ones', () => {
  const observed = run();
  configure(observed, 0, 4, [0], [0, 1, 2]).apply(1, 4, 2, { entry: 'noop' });
  observed.see(0, { kind: 'snapshotRestored', index: 8, term: 2, digest: 0, from: 'leader', file: '' });
  observed.see(0, { kind: 'membersChanged', since: 5, voters: [0], outgoing: [0, 1, 2], learners: [] });
  commit(observed, 0, 9);
  expect(observed.findings).toEqual([]);
});

test.each([
  [3, []],
  [4, ['outdated-members']],
])('a server without the members of entry 4 knows that entry %i is committed', (index, rules) => {
  const observed = run();
  commit(configure(observed, 0, 4, [0], [0, 1, 2]), 0, 4);
  commit(observed, 1, index).end();
  expect(observed.findings.map(({ rule }) => rule)).toEqual(rules);
});
