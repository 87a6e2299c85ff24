/**
 * The tests that the manual shows pass or fail under Vitest as their pages say. One process of Vitest runs
 * them all.
 */
import { readFileSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { runExampleTests } from '../../scenarios/cli/init/example-tests.test-support.ts';
import { expectExcerpt } from './captures.test-support.ts';
import { projectOf, recipe } from './manual.test-support.ts';

const project = projectOf(
  ['install', 'testbed/test-runners', recipe('running-system'), 'protocols/explore', 'testbed/scenarios'],
  ['vitest', 'fast-check'],
);
const shrink = 'shrink stormglass-out/early-acks-1.json --emit vitest=early-acks.test.ts';
const read = (name: string): string => readFileSync(join(project.folder, name), 'utf8');
let results = new Map<string, { status: string; failureMessages: string[] }>();

beforeAll(async () => {
  await project.run('run --scenario early-acks.ts --seed 1 --no-shrink');
  expect((await project.run(shrink)).out).toContain('Written: early-acks.test.ts');
  project.change('early-acks.ts', /replica\(\{\}, .*\),$/m, 'replica(),', 'fixed.ts');
  project.write('fixed.test.ts', read('early-acks.test.ts').replace('./early-acks.ts', './fixed.ts'));
  project.write(
    'property.test.ts',
    `import * as fc from 'fast-check';
     import { test } from 'vitest';
     import { isNeverOverdrawn } from './wallet-property.ts';
     test('wallet', () => fc.assert(isNeverOverdrawn, { seed: 1, endOnFailure: true, plugins: [fc.defaultReporter({ includeErrorInReport: true })] }));`,
  );
  // It needs the files of another page. services.long.test.ts checks it.
  rmSync(join(project.folder, 'paid-twice.test.ts'));
  const options = ['--no-isolate', '--maxWorkers=1', '--reporter=json', '--outputFile=report.json'];
  runExampleTests(project.folder, '--root', project.folder, ...options);
  const { testResults } = JSON.parse(read('report.json')) as {
    testResults: { name: string; assertionResults: { status: string; failureMessages: string[] }[] }[];
  };
  results = new Map(testResults.map(({ name, assertionResults }) => [basename(name), assertionResults[0]!]));
});

function failureOf(file: string): string {
  expect(results.get(file)).toMatchObject({ status: 'failed' });
  return `${results.get(file)!.failureMessages[0]}\n`;
}

test('the test of the wallet fails, and names the command for its seed', () =>
  project.expectPrinted('npx vitest run wallet.test.ts', failureOf('wallet.test.ts')));

test('fast-check finds the race of the wallet', () =>
  expect(failureOf('property.test.ts')).toContain('balanceIsNotNegative: the balance is -'));

test('the recorded history is not linearizable', () => {
  // Real time differs between runs, and with it the unit and the width of the column.
  const timeless = (text: string): string => text.replaceAll(/\d+\.\d+(–\d+\.\d+)? m?s */g, 'T ');
  const shown = project.captures.get('npx vitest run seats.test.ts')!;
  expectExcerpt(timeless(failureOf('seats.test.ts')), timeless(shown));
});

test('the exploration passes', () =>
  expect(results.get('figure-8.test.ts')).toMatchObject({ status: 'passed' }));

test('the test that shrink writes fails before the fix, and passes after it', () => {
  expect(read('early-acks.test.ts')).toMatchInlineSnapshot(`
    "import { exactly, expectHolds } from 'stormglass';
    import { test } from 'vitest';
    import scenario from './early-acks.ts';

    // An acknowledged entry is not safe. Entry 1 (term 1) was committed by n2 although no quorum held it durably:
    // only n2 holds it on disk, 2 of 3 are needed. The logs of the others are durable only so far: n0's not at
    // all, n1's not at all. It needs 0 faults, 0 of 7 operations, 3 servers.
    test('committed-durable: when an entry is committed, a majority of the servers has it on disk, and the entry is never lost afterwards', () =>
      expectHolds(
        exactly(scenario, {
          servers: 3,
          untilMs: 1_000,
          fsyncMs: 1,
        }),
        { seeds: 20 },
      ));
    "
  `);
  expect(failureOf('early-acks.test.ts')).toContain(
    'Property failed after 1 seed: committed-durable in early-acks',
  );
  expect(results.get('fixed.test.ts')).toMatchObject({ status: 'passed' });
});

test('shrink does not overwrite a test', async () =>
  expect(await project.run(shrink)).toEqual({
    code: 2,
    out: expect.stringContaining('early-acks.test.ts exists'),
  }));
