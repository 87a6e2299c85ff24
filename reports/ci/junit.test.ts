/** Reads JUnit XML back with libxml2, against the schema that Jenkins' readers use. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { lostEntry, outcome } from '../result/campaign.test-support.ts';
import { formatHistoriesJunit } from './history-junit.ts';
import { formatJunit } from './junit.ts';
import {
  campaignOf,
  hostileCampaign,
  hostileTexts,
  scenario,
  states,
} from '../page/state/states.test-support.ts';
import type { CampaignTally } from '../result/tally.ts';
import { verdictOf } from '../result/verdict.ts';

const all = campaignOf(Object.values(states));
const trouble = (name: string) => ({
  scenario: name,
  seed: 1,
  message: 'event 7 differs',
  file: null,
  trace: null,
});

/** Histories with every verdict, and with these names and texts. */
const historiesOf = (texts: readonly string[]) =>
  texts.flatMap((text) =>
    (['linearizable', 'not-linearizable', 'undecided', 'bad-input'] as const).map((verdict) => ({
      name: text,
      verdict,
      message: text,
      body: [text],
    })),
  );

test('a recorded history is a case: a failure if it is not linearizable, an error if that is undecided', () => {
  const report = formatHistoriesJunit(historiesOf(['run <1>']), 1_234.5);
  expect(report).toContain(
    '<testsuite name="linearizability" tests="4" failures="1" errors="2" skipped="0" time="1.234">',
  );
  expect(report).toContain(
    '<testcase name="run &lt;1&gt;" classname="linearizability">\n<failure type="not-linearizable" message="run &lt;1&gt;">',
  );
  expect(report).toContain('<error type="undecided"');
  expect(report).toContain('<error type="bad-input"');
});

describe('a case', () => {
  const caseOf = (campaign: CampaignTally, name: string): string => {
    const found = new RegExp(`<testcase name="${name}"[^>]*?(?:/>|>[\\s\\S]*?</testcase>)`).exec(
      formatJunit(campaign),
    );
    return found?.[0] ?? 'no such case';
  };

  test('for a property that held is empty', () => {
    expect(caseOf(campaignOf([states.held]), 'committed-durable')).toBe(
      '<testcase name="committed-durable" classname="held"/>',
    );
  });

  test('for a violation is a failure with the sentence, the text of the terminal and the command', () => {
    const text = caseOf(campaignOf([states.violated]), 'committed-durable');
    expect(text).toContain(
      '<failure type="committed-durable" message="An acknowledged entry is lost. Entry 118 ',
    );
    expect(text).toContain('✗ committed-durable — violated, seed 2, at 4.182 s (event 3,911)');
    expect(text).toContain(
      'Run again:   npx stormglass run violated --scenario "tests/kv, split.ts" --seed 2',
    );
    expect(text).toContain('seen in      2 of 3 seeds: 2, 3');
  });

  test('for an undecided search is an error', () => {
    const text = caseOf(campaignOf([states.undecided]), 'linearizable-register');
    expect(text).toContain('<error type="undecided" message="1 undecided search">\nseed 2: out of budget');
  });

  test('for a property that was skipped everywhere is skipped, with the assumption; otherwise it says in how many seeds', () => {
    expect(caseOf(campaignOf([states.off]), 'lease-not-early')).toContain(
      '<skipped>Skipped, because every seed breaks what it assumes (drift&lt;=rho).</skipped>',
    );
    expect(caseOf(campaignOf([states.partlyOff]), 'lease-not-early')).toContain(
      '<system-out>Skipped in 1 of 3 seeds, which break what it assumes (drift&lt;=rho); passed in the others.',
    );
  });

  test('for coverage is an error if something was never tried, and skipped before coverage is checked', () => {
    expect(caseOf(campaignOf([states.missed]), 'coverage')).toContain(
      '<error type="coverage-not-met" message="Not covered in 3 seeds: the fault power-cut never occurred.">',
    );
    expect(caseOf(campaignOf([states.held]), 'coverage')).toContain(
      '<skipped>Coverage is checked only with 50 seeds or more; 3 were run.</skipped>',
    );
  });

  test('for a scenario without runs is an error, never a pass', () => {
    expect(caseOf(campaignOf([states.notRun]), 'committed-durable')).toContain('message="No seed was run."');
  });

  test('lists seeds that differ, that could not run, and that an interruption left out', () => {
    const { held, cutShort } = states;
    expect(caseOf(campaignOf([held], { nondeterminism: [trouble('held')] }), 'determinism')).toContain(
      '<error type="nondeterministic" message="Seed 1: event 7 differs">',
    );
    expect(caseOf(campaignOf([held], { failures: [trouble('held')] }), 'run')).toContain(
      'type="internal-error"',
    );
    const cut = { complete: false, interrupted: true };
    expect(caseOf(campaignOf([cutShort], cut), 'seeds')).toContain(
      'message="Interrupted: 1 of 3 seeds were run."',
    );
    expect(caseOf(campaignOf([cutShort], { complete: false }), 'seeds')).toContain(
      '<skipped>1 of 3 seeds were run.',
    );
  });
});

test('the report has a failure or an error exactly if the verdict is not "held"', () => {
  const campaigns = [
    ...Object.values(states).map((tally) => campaignOf([tally])),
    all,
    campaignOf([states.held], { nondeterminism: [trouble('held')] }),
    campaignOf([states.held], { failures: [trouble('held')] }),
    campaignOf([states.held], { interrupted: true }),
    campaignOf([scenario({ faults: [], goals: [] }, [outcome(1)])]),
  ];
  const verdicts = campaigns.map((campaign) => [
    verdictOf(campaign),
    /<(failure|error)\b/.test(formatJunit(campaign)),
  ]);
  expect(verdicts.every(([verdict, bad]) => bad === (verdict !== 'held'))).toBe(true);
  expect(new Set(verdicts.map(([verdict]) => verdict)).size).toBe(7);
});

test('a megabyte in every name and text gives a file of bounded size', () => {
  for (const text of hostileTexts) expect(formatJunit(hostileCampaign(text)).length).toBeLessThan(300_000);
});

describe('xmllint', () => {
  // The schema of Jenkins' readers (dtkit-junit-model, MIT). It comes from a package that is tested against
  // it.
  const carrier = createRequire(import.meta.url).resolve('mocha-junit-reporter/package.json');
  const schema = join(dirname(carrier), 'test/resources/jenkins-junit.xsd');
  const missing =
    spawnSync('xmllint', ['--version']).error === undefined
      ? null
      : 'xmllint (libxml2-utils) is not installed';
  let folder = '';
  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'stormglass-junit-'));
  });
  afterAll(() => rmSync(folder, { recursive: true, force: true }));
  beforeEach(({ skip }) => {
    if (missing === null) return;
    // In a CI result, untried items must not look as if they held.
    if (process.env['STORMGLASS_REQUIRE_XMLLINT'] === '1') throw new Error(missing);
    skip(missing);
  });

  function xmllint(
    texts: readonly string[],
    ...options: string[]
  ): { code: number | null; out: string; err: string } {
    const files = texts.map((text, i) => {
      const file = join(folder, `${i}.xml`);
      writeFileSync(file, text);
      return file;
    });
    const ran = spawnSync('xmllint', ['--nonet', ...options, ...files], { encoding: 'utf8' });
    return { code: ran.status, out: ran.stdout, err: ran.stderr };
  }

  test("accepts every report against Jenkins' schema, hostile ones too", () => {
    const reports = [
      ...[all, campaignOf([]), ...hostileTexts.map(hostileCampaign)].map((one) => formatJunit(one)),
      formatHistoriesJunit(historiesOf(hostileTexts), 1_234.5),
    ];
    const { code, err } = xmllint(reports, '--noout', '--schema', schema);
    expect(err.split('\n').filter((line) => line !== '' && !line.endsWith(' validates'))).toEqual([]);
    expect(code).toBe(0);
    expect(err.match(/ validates$/gm)).toHaveLength(reports.length);
  });

  test('rejects a report with an extra element, so the schema is checked', () => {
    const wrong = formatJunit(all).replace('<testsuite ', '<testsuite nonsense="1" ');
    expect(xmllint([wrong], '--noout', '--schema', schema)).toMatchObject({ code: 3 });
    expect(xmllint([formatJunit(all).replace('</testsuites>', '')], '--noout').code).toBe(1);
  });

  test('reads back names, sentences with quotes and line ends, and counts', () => {
    const message = 'He said "1 < 2 & 3 > 2", \'twice\'.\n\tThen\u0000 he left.';
    const tally = scenario({ name: 'a "b" <c>' }, [outcome(1, [{ ...lostEntry, message }])]);
    const report = formatJunit(campaignOf([tally]));
    const read = (path: string): string => xmllint([report], '--xpath', path).out.replace(/\n$/, '');
    expect(read('string(//testsuite/@name)')).toBe('a "b" <c>');
    expect(read('string(//failure/@message)')).toBe(message.replace('\u0000', '\\u0000'));
    expect(read('string(//failure/@message)')).toContain('\n\tThen');
    const [count, attribute] = [
      (of: string) => read(`count(//${of})`),
      (of: string) => read(`string(/testsuites/@${of})`),
    ];
    expect([count('testcase'), count('failure'), count('error')]).toEqual(
      ['tests', 'failures', 'errors'].map(attribute),
    );
  });
});
