/**
 * A violation that was shrunk: every report shows the smallest run, how it relates to the whole one, and how
 * to run it again.
 */
import { describe, expect, test } from 'vitest';
import { campaign, lostEntry, outcome } from '../result/campaign.test-support.ts';
import type { CampaignTally, ExplainedViolation } from '../result/tally.ts';
import { style } from '../words/style.ts';
import { formatKind } from '../terminal/why.ts';
import { formatAnnotations } from './annotations.ts';
import { formatJunit } from './junit.ts';
import { formatMarkdown } from './markdown.ts';

const message = 'Entry 1 is lost.';

/** A campaign whose violation was shrunk. `repro` is null if the shrunk run has no file. */
function shrunkCampaign(
  repro: string | null,
  more: Pick<Partial<ExplainedViolation>, 'test'> = {},
): CampaignTally {
  const tally = campaign([outcome(30), outcome(31, [lostEntry])]);
  const [kind] = tally.scenarios[0]!.kinds;
  const { example } = kind!;
  kind!.smallest = {
    ...example,
    ...more,
    seed: 5,
    repro,
    finding: { ...lostEntry, message },
    lastEvents: [{ seq: 9, at: 12_000, host: 1, kind: 'fsynced', text: 'the only step' }],
    shrunkFrom: {
      seed: example.seed,
      repro: example.repro,
      isSmallest: true,
      without: ['n1', 'n4'],
      before: { faults: 41, operations: 2_180, servers: 5 },
      after: { faults: 3, operations: 4, servers: 3 },
    },
  };
  return tally;
}

const formatTerminal = ({ scenarios: [one] }: CampaignTally): string =>
  formatKind(one!.kinds[0]!, one!.seeds, style(false)).join('\n');
const ofCi: readonly (readonly [string, (tally: CampaignTally) => string])[] = [
  ['JUnit', formatJunit],
  ['Markdown', formatMarkdown],
  ['GitHub', (tally) => formatAnnotations(tally, (file) => file).join('\n')],
];

test.each([['terminal', formatTerminal] as const, ...ofCi])(
  '%s shows the smallest run, and its share of the whole run',
  (_, format) => {
    const text = format(shrunkCampaign('out/small.json')).replaceAll(/\s+/g, ' ');
    expect(text).toContain(message);
    expect(text).not.toContain('An acknowledged entry is lost');
    expect(text).toContain('3 of 41 faults, 4 of 2,180 operations, 3 of 5 servers, without n1 and n4');
  },
);

describe('the terminal says how to replay', () => {
  test('both runs', () => {
    const text = formatTerminal(shrunkCampaign('out/small.json'));
    expect(text).toMatch(/Replay: +npx stormglass replay out\/small\.json/);
    expect(text).toMatch(/Whole run: +npx stormglass replay stormglass-out\/crash-during-fsync-31\.json/);
  });

  test('only the whole run if the smallest one has no file', () => {
    const text = formatTerminal(shrunkCampaign(null, { test: { file: 'a.test.ts', name: 'holds' } }));
    expect(text).toMatch(/Whole run: +STORMGLASS_SEED=31 npx vitest run a\.test\.ts -t/);
    expect(text).not.toMatch(/Replay:|Debug:/);
  });
});

test.each(ofCi)('%s finds the whole run again in a checkout, which has no repro files', (_, format) => {
  const text = format(shrunkCampaign('out/small.json'));
  expect(text).toMatch(/Run again: +npx stormglass run crash-during-fsync --seed 31/);
  expect(text).not.toMatch(/\.json|Debug:/);
  const ofTest = format(shrunkCampaign(null, { test: { file: 'a.test.ts', name: 'holds' } }));
  expect(ofTest).toMatch(/Run again: +STORMGLASS_SEED=31 npx vitest run a\.test\.ts -t/);
});

test('the diagram of the Markdown shows the smallest run', () => {
  expect(formatMarkdown(shrunkCampaign(null))).toMatch(/```mermaid[^`]*the only step/);
});
