import { expect, test } from 'vitest';
import { campaign, lostEntry, outcome } from '../result/campaign.test-support.ts';
import type { TimelineStep } from '../timeline/step.ts';
import { style } from '../words/style.ts';
import { formatProtocolEnd } from './protocol-end.ts';
import { formatProtocolFailure } from './protocol-failure.ts';

const { example } = campaign([outcome(31, [lostEntry])]).scenarios[0]!.kinds[0]!;
const timeline = Array.from({ length: 12 }, (_, i): TimelineStep => ({
  number: i + 1,
  seq: i,
  at: i,
  node: 0,
  text: `did ${i + 1}.`,
  rule: i === 0 ? 'conflict' : 'entry',
}));
const details = ['• put 1', ...Array<string>(20).fill('  put 2'), '✗ get 0', '  put 3', '(the marks)'];
const detailRoles = ['proof', ...Array<'context'>(20).fill('context'), 'wrong', 'context', 'legend'] as const;
const format = (room: number): string[] =>
  formatProtocolFailure(
    { ...example, timeline, finding: { ...lostEntry, details, detail: { kind: 'history', detailRoles } } },
    room,
    style(false),
  );

test('a failure that fits is whole', () => {
  expect(format(100).join('\n')).not.toMatch(/not shown|of 12 steps/);
});

test('a long failure keeps its proof, its conflict and its last steps, and says what it leaves out', () => {
  const lines = format(26);
  expect(lines).toHaveLength(26);
  for (const kept of [
    '• put 1',
    '✗ get 0',
    '(the marks)',
    '19 lines not shown',
    'did 1.',
    'did 12.',
    'of 12 steps',
  ])
    expect(lines.join('\n')).toContain(kept);
});

test('no step of the conflict is left out, however little room there is', () => {
  const conflicts = timeline.map((step): TimelineStep => ({ ...step, rule: 'conflict' }));
  expect(formatProtocolFailure({ ...example, timeline: conflicts }, 5, style(false))).toContain('  timeline');
});

test('a wrong response keeps the table of its fields, and all steps', () => {
  const table = ['  field  expected  observed', '✗ count  2         1', ''];
  const finding = {
    ...lostEntry,
    details: [...table, ...details],
    detail: {
      kind: 'history' as const,
      detailRoles: [...table.map(() => 'field' as const), ...detailRoles],
      fields: [{ name: 'count', expected: '2', observed: '1', differs: true }],
    },
    alsoViolated: [{ property: 'limits-exact' }],
  };
  const text = formatProtocolFailure({ ...example, timeline, finding }, 5, style(false)).join('\n');
  expect(text).toContain('    ✗ count  2         1\n\n    … 19 lines not shown');
  expect(text).toContain('The same run also violates limits-exact.');
  expect(text).not.toContain('of 12 steps');
});

test('the headline of a run is printed in full, wherever the scenario lists its property', () => {
  for (const [first, second] of [
    ['vote-once', lostEntry.property],
    [lostEntry.property, 'vote-once'],
  ] as const) {
    const headline = { ...lostEntry, property: first, alsoViolated: [{ property: second }] };
    const one = campaign([outcome(1, [headline, { ...lostEntry, property: second }])]);
    expect(formatProtocolEnd(one, style(false), false)[0]).toContain(`✗ ${first} — `);
  }
});

test('a further kind of violation takes one line, with its message', () => {
  const two = campaign([outcome(1, [lostEntry]), outcome(2, [{ ...lostEntry, property: 'vote-once' }])]);
  expect(formatProtocolEnd(two, style(false), false).filter((line) => line.startsWith('✗'))).toEqual([
    expect.stringMatching(/^✗ \S+ — /),
    expect.stringMatching(/^✗ \S+, seed \d: An ack/),
  ]);
  expect(formatProtocolEnd(two, style(false), false, ['out']).at(-1)).toContain('report out --verbose');
});
