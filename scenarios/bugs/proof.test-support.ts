/**
 * Runs a planted bug until a property sees it, and compares what the terminal, the timeline and the page say
 * about that run. A run takes seconds, so everything that is tested about it is tested here.
 */
import { expect, test } from 'vitest';
import { hostName } from '../../properties/run/hosts.ts';
import { timelineSentence } from '../../reports/timeline/step.ts';
import { formatViolation } from '../../reports/terminal/why.ts';
import { style } from '../../reports/words/style.ts';
import { expectNamed, plantedPage } from '../engine/page/planted-page.test-support.ts';
import type { PlantedPage } from '../engine/page/planted-page.test-support.ts';
import { runSeed } from '../engine/run/run-seed.ts';
import { bugs } from './all.ts';
import { catalogued } from './catch.ts';
import { decidingEvents } from './deciding-events.test-support.ts';
import { expectDecidingSteps } from './deciding-steps.test-support.ts';
import { proofs, wrongAnswers } from './known-seeds.ts';

type KnownRun = readonly [property: string, bug: string, scenario: string, seed: number];

const proving = new Set(proofs.map((run) => run.join(' ')));
const answering = new Set(wrongAnswers.map((run) => run.join(' ')));

/** For `npm test`: a few properties of Raft, and one or two of each primitive. */
const sampled = [
  'election-safety',
  'log-matching',
  'configuration-order',
  'exactly-once',
  'lock-exclusion',
  'lease-not-late',
  'barrier-one-outcome',
  'causality',
  'linearizable-barrier',
];
export const sampledProofs = proofs.filter(([property]) => sampled.includes(property));

/** Declares a test for each run. */
export function testPlantedRuns(runs: readonly KnownRun[]): void {
  test.each(runs.map((run) => [run.join(' '), run] as const))(
    '%s: the page names what the finding names',
    (name, [property, bugId, scenario, known]) => {
      const planted = plantedPage(property, bugId, scenario, known);
      expect(planted.finding.property).toBe(property);
      expectNamed(planted);
      expectDecidingEvent(planted, decidingEvents.get(name));
      expectDecidingSteps(planted);
      if (answering.has(name)) expectOneOperation(planted);
      if (!proving.has(name)) return;
      const bug = bugs.find((one) => one.id === bugId)!;
      expect(bug.breaks).toContain(property);
      // A run ends with its first violation, so only this property watched the bug. All properties watch the
      // same seed without it.
      expect(runSeed(catalogued(scenario, bug), planted.record.seed).findings).toEqual([]);
    },
  );
}

/** With the deciding event in the timeline, a reader can name the mistake without knowing the code. */
function expectDecidingEvent({ page, record }: PlantedPage, deciding: RegExp | undefined): void {
  const timeline = page.steps.map((step) => timelineSentence(step, record));
  expect(timeline.length).toBeLessThanOrEqual(12);
  if (deciding !== undefined) expect(timeline).toContainEqual(expect.stringMatching(deciding));
}

/** Terminal, timeline and page name the same operation: the one that the checker found no place for. */
function expectOneOperation({ page, record, finding }: PlantedPage): void {
  const { operation, observed } = finding.wrongAnswer!;
  const answered = record.observations.findLast(
    ({ step, observation: o }) =>
      /^(queued|completed)$/.test(o.kind) &&
      (o as { id?: unknown }).id === operation &&
      record.steps.at[step] === finding.evidence.at(-1)!.at,
  )!;

  const { scenario, seed, servers } = record;
  const reported = { scenario, seed, servers, finding, inForce: [], lastEvents: [], repro: null, file: null };
  const terminal = formatViolation(reported, style(false)).join(' ');
  expect(page.verdict.sentence).toContain(`${hostName(record.steps.host[answered.step]!, record)}’s “`);
  expect(terminal.replaceAll(/\s+/g, ' ')).toContain(`${page.verdict.sentence}.`);

  expect(page.steps.at(-1)).toMatchObject({ seq: record.steps.seq[answered.step], rule: 'conflict' });
  const { violating, id } = page.timeline.operations;
  expect(violating.map((place) => id[place])).toEqual([operation]);
  expect(page.pair!.observed).toMatchObject({ answer: observed, atUs: record.steps.at[answered.step] });
}
