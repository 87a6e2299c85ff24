import { expect, test } from 'vitest';
import { campaign, lostEntry, outcome } from '../result/campaign.test-support.ts';
import { style } from '../words/style.ts';
import { formatKind } from './why.ts';

test('a violation is printed with sentence, conflict, faults, earlier steps, and how to replay it', () => {
  const [tally] = campaign([outcome(40), outcome(35, [lostEntry]), outcome(31, [lostEntry])]).scenarios;
  expect(formatKind(tally!.kinds[0]!, tally!.seeds, style(false)).join('\n')).toBe(
    `✗ committed-durable — crash-during-fsync, seed 31, at 4.182 s (event 3,911)

  An acknowledged entry is lost. Entry 118 (term 3, put k7 = 41) was committed
  on the word of n0 and n2, but n2's disk did not hold it.

    4.020 s  n0  committed 118, quorum {n0, n2}
    4.182 s  n2  recovered up to 117

  faults       just ended: power-cut (n2), 4.031–4.180 s
  before that  4.012 s  n2  append 118 from n0, write started
               4.031 s  n2  power cut
  seen in      2 of 3 seeds: 31, 35

  Replay:      npx stormglass replay stormglass-out/crash-during-fsync-31.json
  Debug:       replay with --until 3911 --focus n0,n2 --dump n2
               (stops at that event; prints the hosts' last events and state)`,
  );
});

test('its causes are a numbered timeline with advice if the run was recorded', () => {
  const timeline = [
    { number: 1, seq: 3_701, at: 4_012_000, node: 2, text: 'appended entry 118 (term 3)', rule: 'entry' },
    {
      number: 2,
      seq: 3_800,
      at: 4_030_500,
      node: null,
      text: 'A fault began: power-cut (n2)',
      rule: 'fault',
    },
    { number: 3, seq: 3_911, at: 14_182_000, node: 2, text: 'recovered up to 117', rule: 'conflict' },
  ] as const;
  const isolation = 'Two transactions overlap.';
  const [tally] = campaign([{ ...outcome(31, [lostEntry]), timeline, isolation }]).scenarios;
  const lines = formatKind(tally!.kinds[0]!, tally!.seeds, style(false));
  const from = lines.findIndex((line) => line.startsWith('  timeline'));
  expect(lines.slice(from, from + 5).join('\n')).toBe(
    `  timeline     1   4.012 s  n2 appended entry 118 (term 3) (event 3,701)
               2   4.031 s  A fault began: power-cut (n2) (event 3,800)
               3  14.182 s  n2 recovered up to 117 (event 3,911)
  isolation    Two transactions overlap.
  seen in      1 of 1 seed: 31`,
  );
  expect(lines.join('\n')).not.toContain('before that');
});

test('the line for the debugger names the event where it happened, even if it was found after the run', () => {
  const late = { ...lostEntry, at: 30_000_000, seq: 9_999 };
  const [tally] = campaign([outcome(31, [late])]).scenarios;
  const lines = formatKind(tally!.kinds[0]!, tally!.seeds, style(false));
  expect(lines.at(-2)).toBe('  Debug:       replay with --until 3890 --focus n0,n2 --dump n2');
});

test('the line for the debugger names the event and the hosts that decided', () => {
  const message = { from: 1, label: 'request', seq: 3_700 } as const;
  const timeline = [
    {
      number: 1,
      seq: 3_701,
      at: 4_012_000,
      node: 0,
      text: 'answered n1',
      rule: 'object',
      decides: true,
      message,
    },
    { number: 2, seq: 3_911, at: 4_182_000, node: 2, text: 'found', rule: 'conflict' },
  ] as const;
  const [tally] = campaign([{ ...outcome(31, [lostEntry]), timeline }]).scenarios;
  const lines = formatKind(tally!.kinds[0]!, tally!.seeds, style(false));
  expect(lines.at(-2)).toBe('  Debug:       replay with --until 3701 --focus n1,n0 --dump n0');
  expect(lines.join('\n')).toContain('("trigger" marks step 1: the failure went away');
});
