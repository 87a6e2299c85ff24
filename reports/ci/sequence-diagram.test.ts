/** Sequence diagrams, read by Mermaid's own parser. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { anyText } from '../../core/text/any-text.test-support.ts';
import { mermaid } from './mermaid.test-support.ts';
import { sequenceDiagram } from './sequence-diagram.ts';
import { hostileCampaign, hostileTexts, states } from '../page/state/states.test-support.ts';
import type { ExplainedViolation } from '../result/tally.ts';

const { example } = states.violated.kinds[0]!;
const event = (seq: number, at: number, host: number, kind: string, text: string) => ({
  seq,
  at,
  host,
  kind,
  text,
});

const exchange = (
  [
    {
      node: 1,
      text: 'got from c0: POST /pay',
      arrow: { from: 2, to: 1, kind: 'request', text: 'POST /pay' },
    },
    {
      node: 0,
      text: 'answered n1: GET paid:7 → nil',
      decides: true,
      arrow: { from: 0, to: 1, kind: 'response', text: 'GET paid:7 → nil' },
    },
    { node: 1, text: 'lost its response', arrow: { from: 1, to: 2, kind: 'lost', text: '200 OK' } },
  ] as const
).map((step, i) => ({ ...step, number: i + 1, at: 0 }));

/** The arrows and notes of a diagram. */
const messages = (diagram: string): string[] =>
  diagram.split('\n').filter((line) => /->>|-x|Note over/.test(line));

async function parses(diagram: string): Promise<void> {
  expect(await mermaid.parse(diagram)).toMatchObject({ diagramType: 'sequence' });
}

describe('a sequence diagram', () => {
  test('shows deliveries as arrows and the rest as notes, and ends with the violation', async () => {
    const lastEvents = [
      event(3_701, 4_012_000, 2, 'deliver', '0>2 #37 append 118'),
      event(3_890, 4_031_000, 2, 'fault', 'power cut'),
    ];
    const diagram = sequenceDiagram({ ...example, lastEvents });
    expect(diagram).toBe(
      [
        'sequenceDiagram',
        '  participant n0',
        '  participant n2',
        '  n0->>n2: 4.012 s append 118',
        '  Note over n0: 4.020 s committed 118, quorum #123;n0, n2#125;',
        '  Note over n2: 4.031 s power cut',
        '  Note over n2: 4.182 s recovered up to 117',
        "  Note over n2: 4.182 s ✗ committed-durable: An acknowledged entry is lost. Entry 118 (term 3, put k7 = 41) was<br/>committed on the word of n0 and n2, but n2's disk did not hold it.",
      ].join('\n'),
    );
    await parses(diagram);
  });

  test('leaves out the oldest events if there are too many, and says how many', async () => {
    const lastEvents = Array.from({ length: 60 }, (_, i) =>
      event(i, i * 1_000, i % 3, 'deliver', `${(i + 1) % 3}>${i % 3} #${i} ${'a long text '.repeat(20)}`),
    );
    const diagram = sequenceDiagram({ ...example, lastEvents });
    expect(messages(diagram)).toHaveLength(12);
    expect(diagram).toContain('Note over n0,n2: 52 earlier');
    expect(diagram.length).toBeLessThanOrEqual(1_900);
    await parses(diagram);
  });

  test('shows a timeline with its numbers: received messages as arrows, the last step as the violation', async () => {
    const timeline = [
      { number: 1, at: 3_000_000, node: null, text: 'partition of n0, from 3.000 s on' },
      {
        number: 2,
        at: 3_700_000,
        node: 1,
        text: 'granted lock L to c0',
        arrow: { from: 3, to: 1, kind: 'request' as const, text: 'request → granted lock L to c0' },
      },
      { number: 3, at: 4_182_000, node: 2, text: "applied c1's write under token 41" },
    ];
    const diagram = sequenceDiagram({ ...example, timeline });
    expect(diagram.split('\n').slice(4)).toEqual([
      '  Note over n1,c0: 1. 3.000 s partition of n0, from 3.000 s on',
      '  c0->>n1: 2. 3.700 s request → granted lock L to c0',
      "  Note over n2: 3. 4.182 s ✗ applied c1's write under token 41",
    ]);
    await parses(diagram);
    await parses(sequenceDiagram({ ...example, timeline: timeline.slice(0, 1) }));
  });

  test('draws requests, responses and lost messages, and names no host twice', async () => {
    const hostNames = ['loop', 'proxy-x', 'client-1'];
    const diagram = sequenceDiagram({ ...example, hostNames, timeline: exchange });
    expect(diagram.split('\n').slice(1)).toEqual([
      '  participant h0 as loop',
      '  participant h1 as proxy-x',
      '  participant h2 as client-1',
      '  h2->>h1: 1. 0.000 s POST /pay',
      '  h0-->>h1: 2. 0.000 s (trigger) GET paid:7 → nil',
      '  h1-xh2: 3. 0.000 s ✗ 200 OK',
    ]);
    await parses(diagram);
  });

  test('does not depend on the wording of a step', () => {
    const reworded = exchange.map((step) => ({ ...step, text: 'did something else' }));
    expect(sequenceDiagram({ ...example, timeline: reworded })).toBe(
      sequenceDiagram({ ...example, timeline: exchange }),
    );
    const withoutArrow = [{ number: 1, at: 0, node: 1, text: 'answered n0: ok' }];
    expect(messages(sequenceDiagram({ ...example, timeline: withoutArrow }))).toEqual([
      '  Note over n1: 1. 0.000 s ✗ answered n0: ok',
    ]);
  });

  test('stays within 12 messages and 1,900 characters, and parses, whatever the texts', async () => {
    for (const text of hostileTexts) {
      const diagram = sequenceDiagram(hostileCampaign(text).scenarios[0]!.kinds[0]!.example);
      expect(messages(diagram).length).toBeLessThanOrEqual(12);
      expect(diagram.length).toBeLessThanOrEqual(1_900);
      await parses(diagram);
    }
  });

  test('… and whatever the events and hosts', async () => {
    const text = fc.oneof(anyText(200), fc.constantFrom(...hostileTexts));
    const host = fc.nat(99);
    const anyViolation = fc
      .record({
        events: fc.array(fc.tuple(fc.nat(1e9), host, host, text), { maxLength: 30 }),
        evidence: fc.array(fc.record({ at: fc.nat(1e9), node: host, text }), { maxLength: 10 }),
        nodes: fc.array(host, { maxLength: 3 }),
        message: text,
      })
      .map(({ events, evidence, nodes, message }): ExplainedViolation => ({
        ...example,
        finding: { ...example.finding, evidence, nodes, message },
        lastEvents: events.map(([at, from, to, said], seq) =>
          event(seq, at, to, 'deliver', `${from}>${to} #1 ${said}`),
        ),
      }));
    await fc.assert(
      fc.asyncProperty(anyViolation, async (one) => {
        const diagram = sequenceDiagram(one);
        expect(messages(diagram).length).toBeLessThanOrEqual(12);
        expect(diagram.length).toBeLessThanOrEqual(1_900);
        await parses(diagram);
      }),
      { numRuns: 50 },
    );
  });

  test('the parser rejects other texts', async () => {
    await expect(mermaid.parse('sequenceDiagram\n  n0->>')).rejects.toThrow(/Parse error/);
    await expect(mermaid.parse('sequenceDiagram\n  n0->>n1: a; b')).rejects.toThrow(/Parse error/);
  });
});
