/** Opens the result documents of schemas 4 to 6, which the releases up to 0.10.0 wrote. */
import type { RunHosts } from '../../properties/run/hosts.ts';
import type { Timeline } from '../timeline/step.ts';
import { changedAt, isFields, renamedAt, type Fields } from './json-paths.ts';
import { renamedSections } from './migration.ts';
import {
  findingWithFacts,
  hasOnlySentences,
  hasPlainDetails,
  timelinesWithFacts,
  withDetailFacts,
  type StoredFinding,
  type Timelines,
} from './sentences.ts';

interface StoredRun extends RunHosts, Pick<Timelines, 'explanation'> {
  readonly finding: StoredFinding;
  readonly story?: Timeline | undefined;
  readonly smallest?: StoredRun | undefined;
}

interface StoredResult {
  readonly version: string;
  readonly scenarios: readonly {
    readonly told: readonly StoredRun[];
    readonly known?: readonly StoredRun[] | undefined;
    readonly suspicions?: readonly { readonly finding: StoredFinding }[] | undefined;
  }[];
}

const earlierSchemas: readonly unknown[] = [4, 5, 6];

export function reshapeResult(data: unknown): unknown {
  if (!isFields(data) || !earlierSchemas.includes(data['schema'])) return data;
  let result: unknown = { ...data, schema: 7 };
  result = renamedAt(result, ['scenarios'], { reach: 'goalHits', reachSentences: 'goalSentences' });
  result = renamedAt(result, ['scenarios', 'counts'], { operationsJudged: 'operationsChecked' });
  result = renamedAt(result, ['scenarios', 'counters'], renamedSections);
  for (const path of [['told'], ['told', 'smallest'], ['known'], ['known', 'smallest']])
    result = changedAt(result, ['scenarios', ...path], withSecondRun);
  return changedAt(result, ['scenarios'], (scenario) =>
    [withActivity, withSchedule, withRefusals, withRows].reduce((done, step) => step(done), scenario),
  );
}

/** One text said why a seed had a second run: a sentence about its near miss, nothing, or `lost-folder`. */
function withSecondRun({ nearMiss, ...run }: Fields): Fields {
  if (nearMiss === undefined) return run;
  if (nearMiss === 'lost-folder') return { ...run, secondRun: { reason: nearMiss } };
  return {
    ...run,
    secondRun: nearMiss === '' ? { reason: 'no-request' } : { reason: 'near-miss', nearMiss },
  };
}

/** Schema 4 says only that a fault fired, and that there was a run. */
function withActivity(scenario: Fields): Fields {
  const filled = { touched: scenario['faults'], ...scenario };
  return changedAt(filled, ['counts'], (counts) => ({ activeRuns: scenario['seeds'], ...counts })) as Fields;
}

/** Release 0.5.0 has these two fields only among the counters. */
function withSchedule(scenario: Fields): Fields {
  const keysOf = (section: string): string[] => {
    const { counters } = scenario;
    return isFields(counters) && isFields(counters[section]) ? Object.keys(counters[section]) : [];
  };
  const [lastSeed] = keysOf('last-seed').map(Number);
  return {
    ...(lastSeed !== undefined && { lastSeed }),
    ...(keysOf('baseline').includes('idle') && { isBaselineIdle: true }),
    ...scenario,
  };
}

/** Release 0.7.0 has a write that does not work only as a line: `role: POST /boats: 403 No (app.js:9)`. */
function withRefusals(scenario: Fields): Fields {
  return changedAt(scenario, ['counters'], (counters) => {
    const lines = counters['discovered-refused'];
    if (!isFields(lines) || counters['discovered-requests'] !== undefined) return counters;
    const requests = Object.fromEntries(
      Object.keys(lines).map((line, rank) => [refusalKeyOf(line, rank), 0]),
    );
    const later = counters['discovered-later'] !== undefined && { 'discovered-later-requests': requests };
    return { ...counters, 'discovered-requests': requests, ...later };
  }) as Fields;
}

function refusalKeyOf(text: string, rank: number): string {
  const [, cause = '', route = text, message = '', line = ''] =
    /^(.*?): (.*?)(?:: (.*?))?(?: \((\S+:\d+)\))?$/s.exec(text) ?? [];
  return JSON.stringify({ route, cause, message, line, rank });
}

/** Release 0.8.0 does not name the row of a card's violation. Its seeds take the rows in turn. */
function withRows(scenario: Fields): Fields {
  const { card } = scenario;
  const rows = isFields(card) ? card['rows'] : undefined;
  if (!Array.isArray(rows)) return scenario;
  return changedAt(scenario, ['violations'], (violation) => {
    const row: unknown = rows[(Number(violation['seed']) - 1) % rows.length];
    return isFields(row) ? { row: row['id'], ...violation } : violation;
  }) as Fields;
}

export function completeResult<Result extends StoredResult>(result: Result): Result {
  if (!hasPlainDetails(result)) return result;
  const completed = (run: StoredRun): StoredRun => ({
    ...withDetailFacts(hasOnlySentences(result) ? runWithFacts(run) : run),
    ...(run.smallest !== undefined && { smallest: completed(run.smallest) }),
  });
  const scenarios = result.scenarios.map((one) => ({
    ...one,
    told: one.told.map(completed),
    ...(one.known !== undefined && { known: one.known.map(completed) }),
    ...(one.suspicions !== undefined && { suspicions: one.suspicions.map(withDetailFacts) }),
  }));
  return { ...result, scenarios };
}

function runWithFacts(run: StoredRun): StoredRun {
  const { timeline, explanation } = timelinesWithFacts(
    { timeline: run.story, explanation: run.explanation },
    run,
  );
  return {
    ...run,
    finding: findingWithFacts(run.finding),
    ...(timeline !== undefined && { story: timeline }),
    ...(explanation !== undefined && { explanation }),
  };
}
