/** What report cards add to the reports. */
import { z } from 'zod';
import type { Finding } from '../../../properties/finding.ts';
import { cardColumns, limitCauses, timeSections } from '../../../properties/programs/data/card.ts';
import type { CardCause } from '../../../properties/programs/data/card.ts';
import { cardTraits } from '../../../properties/programs/traits.ts';
import { detailKind, type Counter, type Section } from '../../layer.ts';
import type { Naming } from '../../migrations/fingerprints.ts';
import { NOT_ALL_CHECKED } from '../../terminal/no-failure.ts';
import { mergeCauses } from './causes.ts';
import { cardOf, cellsLeft, cellsOfCard, hasTriedAll } from './cells.ts';
import { comparisonsOf } from './comparison.ts';
import { cardHtml, comparisonHtml } from './html.ts';
import { namesOfCardMistake } from './identity.ts';
import { cardMarkdown, comparisonMarkdown } from './markdown.ts';
import { shownCard } from './shown-card.ts';
import { formatCard, formatComparisons } from './table.ts';
import { withLongestTimes, withSeedOfTimes } from './time-counts.ts';
import { timeLinesOfRun } from './times.ts';

const count = z.int().nonnegative();
const seed = z.int().positive();
const column = z.enum(cardColumns);
const cause = z.enum(limitCauses);

/** As `CardLayout`, with its results. `cells` follows from the counters, so readers do not use it. */
const card = z.strictObject({
  kind: z.enum(['lock', 'election', 'barrier']),
  promise: z.string(),
  waitBound: z.string().optional(),
  leaseMs: z.number().optional(),
  permits: count.optional(),
  rows: z
    .array(
      z.strictObject({ id: z.string(), title: z.string(), scripts: z.enum(['steps', 'outages']).optional() }),
    )
    .min(1),
  columns: z.array(z.strictObject({ id: column, unchecked: z.string().optional() })),
  blind: z.array(z.strictObject({ title: z.string(), why: z.string() })),
  limits: z.array(z.strictObject({ row: z.string(), column, cause, seed, repro: z.string().nullable() })),
  cells: z.array(
    z.strictObject({
      row: z.string(),
      column,
      answer: z.enum(['passed', 'mistake', 'limit', 'not checked']),
      runs: count,
      of: count,
      causes: z.array(cause),
      why: z.string().optional(),
      /** In a row of scripts: those that have not run, and those that ran without checking the column. */
      notTried: z.array(z.string()).optional(),
      missed: z.array(z.string()).optional(),
    }),
  ),
});

export const cardSection: Section = {
  stored: {
    schema: { card: card.optional() },
    write: (tally) => ({
      card: cardOf(tally.about) && {
        ...tally.about.layout,
        limits: tally.limits ?? [],
        cells: cellsOfCard(tally),
      },
    }),
    read(document: { card?: z.infer<typeof card> }) {
      if (document.card === undefined) return {};
      const { limits, cells: _, ...layout } = document.card;
      return { traits: cardTraits, layout, limits };
    },
  },
  joinFindings: mergeCauses,
  lacksSeeds: (tally) => !hasTriedAll(tally),
  title(scenarios, usual) {
    if (scenarios.some((one) => cellsLeft(one) > 0)) return NOT_ALL_CHECKED;
    // A card may have limits, and cells that no run can check.
    return usual === 'Passed' && scenarios.some(({ about }) => cardOf(about)) ? 'No mistake' : usual;
  },
  terminal: (scenarios, style) => [
    ...scenarios.flatMap((tally) => formatCard(tally, style)),
    ...formatComparisons(scenarios, style),
  ],
  replay: timeLinesOfRun,
  markdown: (scenarios) => [...comparisonMarkdown(scenarios), ...scenarios.flatMap(cardMarkdown)],
  campaignPage: (scenarios) => [
    ...comparisonsOf(scenarios).map(comparisonHtml),
    ...scenarios.flatMap((one) => shownCard(one) ?? []).map(cardHtml),
  ],
};

export const cardTimes: Counter = {
  section: timeSections.wait,
  ofSeed: withSeedOfTimes,
  trim: withLongestTimes,
};

/** A mistake of a lock is shown by all commands that touched it. */
const room = { lines: 100, messageLines: 6, steps: 50, stepLines: 3 };

export const cardDetails = [
  detailKind('card', {
    keys: ['card'],
    treatment: ({ card }) => ({ room, row: card.row, isSmallest: card.isScripted === true }),
    names: ({ card }, finding, naming) => namesOfCardMistake(finding, card, naming),
    earlierNames: ({ card }, finding, naming) => earlierNames(finding, card, naming),
  }),
  detailKind('limit', { keys: ['limit'], treatment: ({ limit }) => ({ room, limit }) }),
];

/**
 * Up to 0.8.0, all mistakes of a rule were one finding, which also covered the other rules of its column.
 * Release 0.9.0 did not trace a stall to the command that blocks.
 */
function earlierNames(finding: Finding, cause: CardCause, naming: Naming): readonly string[] {
  const { property, rule = '' } = finding;
  const isTraced = cause.harm === undefined && cause.blocker !== undefined;
  return [
    naming.digestOf([naming.scenario, property, rule, '', '']),
    naming.digestOf([property, naming.stableName(cause.adapter), '']),
    ...(isTraced ? [naming.idOf({ ...finding, topic: cause.steps?.join(', ') ?? '' })] : []),
  ];
}
