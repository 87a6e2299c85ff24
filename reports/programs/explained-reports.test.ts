/** Every report has what experiments have shown, and heads a failed assertion by its message. */
import { expect, test } from 'vitest';
import { distributionsOf } from '../page/campaign/campaign-distributions.ts';
import { kindsOf } from '../page/campaign/campaign-kinds.ts';
import { campaign, outcome } from '../result/campaign.test-support.ts';
import { fromRunDocument, toRunDocument } from '../result/json.ts';
import { runDocument } from '../result/result.ts';
import type { CampaignTally, ExplainedViolation } from '../result/tally.ts';
import { formatCampaign, formatScenario } from '../terminal/terminal.ts';
import { style } from '../words/style.ts';
import { formatAnnotations } from '../ci/annotations.ts';
import { explanation, hostNames, soldTwice, timeline } from '../ci/explained.test-support.ts';
import { formatJunit } from '../ci/junit.ts';
import { formatMarkdown, maxBytes } from '../ci/markdown.ts';
import { programTraits } from '../../properties/programs/traits.ts';

function explained(more: Partial<ExplainedViolation> = {}): CampaignTally {
  const tally = campaign([outcome(1, [soldTwice])]);
  const scenario = tally.scenarios[0]!;
  Object.assign(scenario.about, {
    name: 'seats',
    traits: programTraits,
    properties: ['process-alive'],
  });
  const kind = scenario.kinds[0]!;
  kind.example = { ...kind.example, scenario: 'seats', servers: 2, hostNames };
  const size = { faults: 0, operations: 2, servers: 2 };
  const shrunkFrom = { seed: 1, repro: null, isSmallest: true, before: size, after: size };
  kind.smallest = {
    ...kind.example,
    repro: 'seats.shrunk.json',
    timeline,
    explanation,
    shrunkFrom,
    ...more,
  };
  return tally;
}

const terminal = (tally: CampaignTally): string => formatCampaign(tally, style(false)).join('\n');
const annotations = (tally: CampaignTally): string =>
  formatAnnotations(tally, (file) => file.replace('/repo/', '')).join('\n');
const inOneLine = (text: string): string => text.replaceAll(/\s+/g, ' ');
const ofCi = [formatJunit, formatMarkdown, annotations];

test.each([terminal, ...ofCi])('%o has the condition, also from a result document', (format) => {
  const text = format(explained());
  expect(inOneLine(text)).toContain(explanation.condition);
  expect(text).not.toMatch(/the assertion passes|went no further/);
  const stored = runDocument.parse(JSON.parse(JSON.stringify(toRunDocument(explained()))));
  expect(format(fromRunDocument(stored))).toBe(text);
});

test('the message of a failed assertion heads it, and the ids of JUnit stay', () => {
  const tally = explained();
  expect(terminal(tally)).toMatch(/^✗ seat 3 was sold twice — seats, seed 1,/);
  expect(formatScenario(tally.scenarios[0]!, style(false))[1]).toContain('an assertion failed in 1 seed');
  expect(formatMarkdown(tally)).toContain('### ✗ `seat 3 was sold twice` in `seats`, seed 1');
  expect(annotations(tally)).toContain('title=seat 3 was sold twice — seats%2C seed 1::');
  expect(kindsOf(tally, new Map()).violations).toMatchObject([
    { property: 'process-alive', heading: 'seat 3 was sold twice', condition: explanation.condition },
  ]);
  expect(formatJunit(tally)).toContain('<testcase name="process-alive"');
  expect(formatJunit(tally)).toContain(`type="process-alive" message="${soldTwice.message}. It failed in`);
});

test('the page of a campaign of programs has no plots of leaders, locks and barriers', () => {
  const stored = runDocument.parse(JSON.parse(JSON.stringify(toRunDocument(explained()))));
  expect(distributionsOf(fromRunDocument(stored)).map(({ measure }) => measure)).toEqual(['operation']);
});

test('an annotation stands at the deciding step, or else at the check', () => {
  expect(annotations(explained())).toContain('::error file=src/shop.ts,line=12,');
  expect(annotations(explained({ timeline: timeline.slice(2) }))).toContain('::error file=client.ts,line=6,');
});

test.each(ofCi)('%o goes on with the experiments by a command that needs no repro', (format) => {
  expect(format(explained())).toMatch(/Find cause: +npx stormglass run seats --seed 1 --experiments 288/);
  expect(format(explained({ test: { file: 'a.test.ts', name: '' } }))).toMatch(
    /Find cause: +STORMGLASS_SHRINK=300s STORMGLASS_SEED=1 npx vitest run a\.test\.ts/,
  );
  expect(format(explained({ explanation: { ...explanation, isComplete: true } }))).not.toContain(
    'Find cause',
  );
});

test.each([formatJunit, formatMarkdown])(
  '%o cuts the longest timeline, and keeps what follows it',
  (format) => {
    const long = Array.from({ length: 25 }, (_, i) => ({
      ...timeline[0]!,
      number: i + 1,
      text: 'word '.repeat(96),
    }));
    const text = format(explained({ timeline: long }));
    expect(text).toMatch(/… \d+ lines left out/);
    expect(Buffer.byteLength(text)).toBeLessThan(maxBytes);
    for (const part of ['call B began 5 ms later', 'rpc.ts:26', 'The window is 2 ms long.', 'Run again:'])
      expect(inOneLine(text)).toContain(part);
  },
);

test('a sequence diagram keeps an early deciding step', () => {
  const later = Array.from({ length: 20 }, (_, i) => ({ ...timeline[0]!, number: i + 3 }));
  expect(formatMarkdown(explained({ timeline: [timeline[1]!, ...later] }))).toContain('2. 0.002 s (trigger)');
});
