import { expect, test } from 'vitest';
import { withEditLine } from '../../../../properties/programs/edit-line.ts';
import type { Finding } from '../../../../properties/finding.ts';
import { editsFor } from './load-edits.ts';

const chain = (f: string, ...titles: string[]) => ({
  waitUs: 0,
  op: { f, $chain: [...titles.map((title) => ({ op: { title, $edit: {} } })), { op: { f } }] },
});
const operations = [
  chain('POST /boats', 'warden'),
  chain('POST /boats/{id}/trips', 'skipper'),
  chain('POST /notes'),
];
const findingOf = (message: string): Finding => ({
  property: 'p',
  message,
  at: 0,
  seq: 0,
  nodes: [],
  evidence: [],
});

test.each([
  ['POST /boats got 500.', ['warden']],
  ['POST /boats/7/trips got 500.', ['skipper']],
  ['POST /boats/{id}/trips hangs', ['skipper']],
  ['POST /notes got 500.', []],
  ['api has crashed.', []],
])('%s', (message, titles) => {
  expect(editsFor(findingOf(message), { clients: [{ mode: 'closed', operations }] })).toEqual(titles);
});

test('a finding gets one line, and only if it needs an edit', () => {
  expect(withEditLine(findingOf(''), []).details).toBeUndefined();
  expect(withEditLine(withEditLine(findingOf(''), ['a', 'b']), ['a']).details).toEqual([
    'It needs an account that was changed in the simulated database: a; b.',
  ]);
});
