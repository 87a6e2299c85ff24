/**
 * Runs each planted bug until a property sees it, and compares what the terminal, the story and the page say about that run. A run
 * takes seconds, so everything that is tested about it is tested here.
 */
import { describe, expect, test } from 'vitest';
import { configurationOrder } from '../../../properties/index.ts';
import { storySentence } from '../../../reports/story/step.ts';
import { formatViolation } from '../../../reports/terminal/why.ts';
import { style } from '../../../reports/words/style.ts';
import { barrierSafety, lockSafety, siblingSafety } from '../catalogue/standards.ts';
import { expectNamed, plantedPage } from '../../page/planted-page.test-support.ts';
import type { PlantedPage } from '../../page/planted-page.test-support.ts';
import { runSeed } from '../../run/run-seed.ts';
import { bugs } from './all.ts';
import { catalogued, catchBug, withoutBug } from './catch.ts';
import { decidingEvents } from './deciding-events.test-support.ts';
import { others, proofs, wrongAnswers } from './known-seeds.ts';

const judged = [...lockSafety, ...barrierSafety, ...siblingSafety, configurationOrder];
const ids = [...new Set(judged.map((property) => property.id))];

/** Some runs are in two lists. */
const runs = new Map([...proofs, ...wrongAnswers, ...others].map((run) => [run.join(' '), run]));
const proving = new Set(proofs.map((run) => run.join(' ')));
const answering = new Set(wrongAnswers.map((run) => run.join(' ')));

test('every property of the catalogue has a proof', () => {
  expect(proofs.map(([property]) => property).toSorted()).toEqual(ids.toSorted());
});

test('every planted bug is run, and every deciding event belongs to a run', () => {
  const run = new Set<string>([...runs.values()].map(([, bug]) => bug));
  expect(bugs.map(({ id }) => id).filter((id) => !run.has(id))).toEqual([]);
  expect([...runs.keys()]).toEqual(expect.arrayContaining([...decidingEvents.keys()]));
});

test.each([...runs])(
  '%s: the page names what the finding names',
  (name, [property, bugId, scenario, known]) => {
    const planted = plantedPage(property, bugId, scenario, known);
    expect(planted.finding.property).toBe(property);
    expectNamed(planted);
    expectDecidingEvent(planted, decidingEvents.get(name));
    if (answering.has(name)) expectOneOperation(planted);
    if (!proving.has(name)) return;
    expect(bugs.find((one) => one.id === bugId)!.breaks).toContain(property);
    // A run ends with its first violation, so only this property watched the bug. All properties watch the same seed without it.
    expect(runSeed(catalogued(scenario), planted.record.seed).findings).toEqual([]);
  },
);

/** With the deciding event in the story, a reader can name the mistake without knowing the code. */
function expectDecidingEvent({ page, record }: PlantedPage, deciding: RegExp | undefined): void {
  const story = page.story.map((step) => storySentence(step, record));
  expect(story.length).toBeLessThanOrEqual(12);
  if (deciding !== undefined) expect(story).toContainEqual(expect.stringMatching(deciding));
}

/** Terminal, story and page name the same operation: the one that the checker found no place for. */
function expectOneOperation({ page, record, finding }: PlantedPage): void {
  const { operation, observed } = finding.wrongAnswer!;
  const answered = record.observations.findLast(
    ({ step, observation: o }) =>
      /^(queued|completed)$/.test(o.kind) &&
      (o as { id?: unknown }).id === operation &&
      record.steps.at[step] === finding.evidence.at(-1)!.at,
  )!;
  const { process } = answered.observation as { process: number };

  const { scenario, seed, servers } = record;
  const reported = { scenario, seed, servers, finding, inForce: [], lastEvents: [], repro: null, file: null };
  const terminal = formatViolation(reported, style(false)).join(' ');
  expect(terminal.replaceAll(/\s+/g, ' ')).toContain(`${observed} by process ${process} `);

  expect(page.story.at(-1)).toMatchObject({ seq: record.steps.seq[answered.step], rule: 'conflict' });
  const { violating, id } = page.timeline.operations;
  expect(violating.map((place) => id[place])).toEqual([operation]);
  expect(page.pair!.observed).toMatchObject({ answer: observed, atUs: record.steps.at[answered.step] });
}

describe('the planted bugs', () => {
  test.each(bugs.map((bug) => [bug.id, bug] as const))(
    '%s names properties and scenarios that exist',
    (_, bug) => {
      expect(ids).toEqual(expect.arrayContaining([...bug.breaks]));
      expect(bug.scenarios.map((name) => catalogued(name).name)).toEqual(bug.scenarios);
    },
  );

  test('are caught only by a property that they break', () => {
    const bug = bugs.find((one) => one.id === 'truncate-on-match')!;
    const hunt = { first: 1, seedsMax: 3 };
    expect(catchBug(bug, hunt)).toMatchObject({ property: 'committed-durable', otherFindings: 0 });
    expect(catchBug({ ...bug, breaks: ['monotonic'] }, hunt)).toBeNull();
    expect(withoutBug(bug, hunt)).toEqual([]);
  });
});
