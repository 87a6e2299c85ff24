/** Registers what backends add to the reports. Import this module for its effect. */
import { z } from 'zod';
import { fixKinds, fixVerdicts } from '../../properties/programs/data/fixes.ts';
import { wholeLinesOf } from '../../properties/backends/data/trial-report.ts';
import { detailKind, registerReports, type Counter, type Section, type SummaryLine } from '../layer.ts';
import '../programs/layer.ts';
import type { Counters } from '../result/counts/counters.ts';
import { textsAs } from '../terminal/counter-lines.ts';
import { oneLine } from '../words/visible-text.ts';
import { formatFixes } from './fix-lines.ts';
import { refusalLines } from './refusal-lines.ts';
import { newestOf } from './refusals.ts';
import { pairLines, unsweptLines } from './sweep-lines.ts';
import { trialHtml } from './trial-html.ts';
import * as trials from './trial-lines.ts';

/** As in `properties/programs/data/fixes.ts`. */
const fixes = z.strictObject({
  facts: z.array(z.string()),
  candidates: z.array(
    z.strictObject({
      kind: z.enum(fixKinds),
      name: z.string(),
      rule: z.string().optional(),
      statements: z.array(z.strictObject({ text: z.string(), place: z.string().optional() })),
      verdict: z.enum(fixVerdicts),
      message: z.string().optional(),
      loser: z
        .strictObject({ request: z.string(), status: z.string(), error: z.string().optional() })
        .optional(),
      change: z.unknown().optional(),
    }),
  ),
});

const trial = detailKind('trial', {
  keys: ['trial', 'fixes', 'acceptLine'],
  schema: { fixes: fixes.optional() },
  treatment: ({ trial, acceptLine }) => ({
    wholeDetails: trial && [...wholeLinesOf(trial), ...(acceptLine === undefined ? [] : [acceptLine])],
    innerPlace: trial?.steps[0]?.inner,
  }),
  advice: ({ fixes }, number, style) =>
    fixes === undefined || fixes.facts.length + fixes.candidates.length === 0
      ? []
      : formatFixes(fixes, number, style),
  listed: ({ fixes }) => ({
    fixes: fixes && { ...fixes, candidates: fixes.candidates.map(({ change: _, ...fix }) => fix) },
  }),
  html: ({ trial, acceptLine = null }, cause, code) =>
    trialHtml({ ...trial!, cause, code, toAccept: acceptLine }),
});

const failedCall = detailKind('failed-call', {
  keys: ['shortMessage', 'hasNoStack'],
  treatment: ({ shortMessage, hasNoStack }) => ({
    shortMessage,
    hides: hasNoStack
      ? 'other errors of its route, because the log has no stack of it. Log such errors with their stack.'
      : undefined,
  }),
});

/** Which writes of `discovered()` work, and why the others do not. */
function searchLines(counters: Counters, most: number): readonly SummaryLine[] {
  const textsOf = (section: 'discovered' | 'discovered-help'): readonly string[] =>
    Object.keys(counters[newestOf(section, counters)] ?? {});
  return [
    ...textsOf('discovered').map((text): SummaryLine => ['writes', text]),
    ...refusalLines(counters, most),
    ...textsOf('discovered-help').map((text): SummaryLine => ['help', oneLine(text, 700)]),
  ];
}

const counters: readonly Counter[] = [
  {
    section: 'discovered',
    leadsSummary: true,
    lines: (_, tally, most) => searchLines(tally.counters!, most),
  },
  { section: 'discovered-edits', leadsSummary: true, lines: textsAs('accounts', 700) },
  { section: 'discovered-warnings', lines: textsAs('warning', 900) },
  { section: 'pairs', lines: pairLines },
  { section: 'unswept', lines: unsweptLines },
  { section: 'atomic-pairs', lines: trials.trialLines },
  { section: 'atomic-unfinished', lines: trials.unfinishedLines },
  { section: 'atomic-untried', lines: trials.untriedLines },
  { section: 'atomic-left-out', lines: trials.leftOutLines },
  { section: 'atomic-guessed', lines: trials.guessLines },
  { section: 'atomic-caps', lines: trials.boundsLines },
  { section: 'document-warnings', lines: textsAs('warning', 700) },
  { section: 'recorded', lines: (counts) => Object.keys(counts).map((text) => ['recorded', text]) },
  { section: 'recorded-warnings', lines: textsAs('warning', 700) },
];

const trialSection: Section = {
  caveat: (scenarios, title) =>
    title === 'Passed' && scenarios.some((one) => one.counters?.['atomic-caps'])
      ? { check: 'larger races', sentence: trials.BOUNDS }
      : null,
  whySkipped: (scenarios) =>
    scenarios.every(trials.hasTrials)
      ? 'seeds that run the tests of atomicCalls() check no other property'
      : null,
  summary(scenarios) {
    const sentence = trials.leftOutSentence(scenarios);
    return sentence === null ? [] : [['skipped', sentence]];
  },
};

registerReports({ details: [trial, failedCall], counters, sections: [trialSection] });
