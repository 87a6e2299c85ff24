/** A failed assertion in a run of programs, with hand-made results of experiments. */
import type { Finding } from '../../properties/finding.ts';
import type { Explanation } from '../timeline/explanation.ts';
import type { Timeline } from '../timeline/step.ts';

export const hostNames = ['redis', 'shop', 'client-1'];

export const soldTwice: Finding = {
  property: 'process-alive',
  rule: 'failed-assertion',
  message: 'client-1 failed an assertion: seat 3 was sold twice',
  at: 3_000,
  seq: 3,
  nodes: [2],
  evidence: [{ at: 3_000, node: 2, text: 'failed an assertion (client.ts:6): seat 3 was sold twice' }],
  details: ['at buy (/repo/client.ts:6)'],
  expected: { answer: 'the assertion passes', reason: 'The program of client-1 checks this.' },
  observed: { answer: 'seat 3 was sold twice', reason: 'The program of client-1 went no further.' },
};

export const timeline: Timeline = [
  {
    number: 1,
    seq: 1,
    at: 1_000,
    node: 0,
    text: 'answered shop: GET seat:3 → nil',
    rule: 'object',
    strand: 'A',
    within: 'ioredis/built/Redis.js:536',
  },
  {
    number: 2,
    seq: 2,
    at: 2_000,
    node: 0,
    text: 'answered shop: GET seat:3 → nil',
    rule: 'object',
    strand: 'B',
    place: 'src/shop.ts:12',
    skipped: 4,
    decides: true,
  },
  { number: 3, seq: 3, at: 3_000, node: 2, text: soldTwice.evidence[0]!.text, rule: 'conflict', strand: 'C' },
];

export const explanation: Explanation = {
  outcome: 'condition',
  condition: 'It failed in 8 of 8 runs in which B read first, and in 0 of 8 in which it read later.',
  also: ['The window is 2 ms long.'],
  beside: {
    change: 'call B began 5 ms later',
    failing: [{ ...timeline[1]!, differs: true }, timeline[2]!],
    holding: [
      {
        number: 0,
        seq: 9,
        at: 7_000,
        node: 0,
        text: 'answered shop: GET seat:3 → ann',
        rule: 'object',
        differs: true,
      },
    ],
    more: { failing: 0, holding: 2 },
  },
  waits: [
    {
      kind: 'promise',
      node: 1,
      seq: 1,
      at: 1_000,
      text: 'waits for a promise of rpc.ts:26',
      dropped: { seq: 2, at: 2_000, text: 'Nothing can settle it since event 2.' },
    },
  ],
  runs: 72,
  isComplete: false,
};
