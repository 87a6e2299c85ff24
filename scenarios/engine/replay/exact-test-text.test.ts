import { expect, test } from 'vitest';
import { exactTestText } from './exact-test-text.ts';

test('a test has one line for each fault and operation, and quotes what could end a string', () => {
  const run = {
    servers: 3,
    faults: [
      { atMs: 10, fault: 'fsync-stall', hosts: ['n2', 'n1'], forMs: 5_000 },
      { atMs: 310.5, fault: 'power-cut', hosts: ['n1'] },
    ],
    operations: [{ atMs: 20, client: 'c0', op: { f: 'put', 'a-b': "it's" } }],
    untilMs: 12_000,
  };
  const ref = { from: 'file', name: 'bank', file: 'src/bank.ts', exportName: 'bank' } as const;
  const about = {
    property: 'vote-once',
    rule: 'A node votes once.',
    message: 'n1 forgot\nit.',
    share: '2 of 8 faults',
  };
  expect(exactTestText(ref, { run, seeds: 20, first: 1 }, about, 'test')).toBe(`\
import { exactly, expectHolds } from 'stormglass';
import { test } from 'vitest';
import { bank as scenario } from '../src/bank.ts';

// n1 forgot it. It needs 2 of 8 faults.
test('vote-once: a node votes once', () =>
  expectHolds(
    exactly(scenario, {
      servers: 3,
      faults: [
        { atMs: 10, fault: 'fsync-stall', hosts: ['n2', 'n1'], forMs: 5_000 },
        { atMs: 310.5, fault: 'power-cut', hosts: ['n1'] },
      ],
      operations: [
        { atMs: 20, client: 'c0', op: { f: 'put', 'a-b': 'it\\'s' } },
      ],
      untilMs: 12_000,
    }),
    { seeds: 20 },
  ));
`);
});

test('a message without a full stop gets one', () => {
  const ref = { from: 'file', name: 'bank', file: 'bank.ts', exportName: 'bank' } as const;
  const about = { property: 'rich', rule: 'It is rich.', message: 'the balance is (-1)', share: '1 server' };
  const text = exactTestText(ref, { run: { servers: 1, untilMs: 9 }, seeds: 1, first: 1 }, about, '');
  expect(text).toContain('// the balance is (-1). It needs 1 server.');
});
