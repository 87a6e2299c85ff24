/**
 * The reporter in a project that uses the built package, with Vitest as a child process. `npm test` builds
 * first.
 */
import { spawn, spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { waitMs } from '../../dev/build/time-limits.ts';
import { readResult } from '../../reports/result/result.ts';
import { layOut } from '../cli/tests/own-scenarios.test-support.ts';
import { installPackage, root, runCommand, runNode } from '../cli/tests/installed-package.test-support.ts';
import type { Ran } from '../cli/tests/installed-package.test-support.ts';

const vitest = join(root, 'node_modules/vitest/vitest.mjs');
let folder = '';
const pageFile = expect.stringMatching(/^runs\/own-violates-1-seen-[0-9a-f]{6}\.html$/) as string;

const tests: { readonly [name: string]: string } = {
  'pass.test.mjs': `
import { test } from 'vitest';
import { expectHolds } from 'stormglass';
import holds from './own/holds.mjs';
test('holds', () => expectHolds(holds, { seeds: 5 }));
test('holds later, too', () => expectHolds(holds, { seeds: 3, first: 100 }));
`,
  'fail.test.mjs': `
import { test } from 'vitest';
import { expectHolds } from 'stormglass';
import violates from './own/violates.mjs';
test('never sees more than "5" <b>', () => expectHolds(violates, { seeds: 5 }));
test('is no test of a scenario', () => {});
`,
  'slow.test.mjs': `
import { writeFileSync } from 'node:fs';
import { test } from 'vitest';
import { expectHolds, scenario, services } from 'stormglass';
import holds from './own/holds.mjs';
import violates from './own/violates.mjs';
test('fails before', () => expectHolds(violates, { seeds: 5 }));
// Only the reports of a lower layer can read the result of programs.
const idle = scenario({ name: 'idle', durationMs: 100, process: services({ idle: './idle.mjs' }), properties: [] });
test('runs a program', () => expectHolds(idle, { seeds: 1 }));
test('goes on', () => { writeFileSync('worker', String(process.pid)); console.log('BEGUN'); return expectHolds(holds, { seeds: 1_000_000 }); }, 600_000);
`,
  'idle.mjs': 'setInterval(() => {}, 10);',
  'inline.test.mjs': `
import { test } from 'vitest';
import { expectHolds } from 'stormglass';
import violates from './own/violates.mjs';
const changed = { ...violates, plan: (seed) => violates.plan(seed + 1) };
test('has a scenario of its own', () => expectHolds(changed, { seeds: 5 }));
`,
  'history.test.mjs': `
import { test } from 'vitest';
import { expectLinearizable, recordHistory } from 'stormglass';
test('a queue <b>gives</b> what it was given', async () => {
  const history = recordHistory({ model: 'queue' });
  await history.client().do({ f: 'enqueue', value: 1 }, () => Promise.resolve(null));
  await history.client().do({ f: 'dequeue' }, () => Promise.resolve(2));
  expectLinearizable(history, 'queue');
});
`,
  'plain.test.mjs': `import { test } from 'vitest'; test('adds', () => {});`,
};

beforeAll(() => {
  folder = layOut();
  installPackage(folder, 'vitest');
  for (const [name, text] of Object.entries(tests)) writeFileSync(join(folder, name), text);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Writes the configuration with these reporters, given as JavaScript. */
function configured(reporters: string): void {
  // The default limit of five seconds is too short on a machine that runs other tests.
  const config = `export default { test: { testTimeout: ${waitMs}, reporters: ${reporters} } };`;
  writeFileSync(join(folder, 'vitest.config.mjs'), config);
}

function environment(changes: { readonly [name: string]: string }): NodeJS.ProcessEnv {
  const { GITHUB_ACTIONS: _actions, ...rest } = process.env;
  return { ...rest, NO_COLOR: '1', ...changes };
}

const run = (words: readonly string[], changes: { readonly [name: string]: string } = {}): Ran =>
  runNode(folder, [vitest, 'run', ...words], environment(changes));
const stormglass = (...words: readonly string[]): Promise<Ran> => runCommand(folder, words);

function written(out: string): readonly string[] {
  return readdirSync(join(folder, out), { recursive: true, encoding: 'utf8' }).sort();
}

const read = (out: string, name: string): string => readFileSync(join(folder, out, name), 'utf8');

function resultOf(out: string) {
  const reading = readResult(readFileSync(join(folder, out, 'result.json')));
  if (!('document' in reading)) throw new Error(reading.problem);
  return reading.document;
}

describe('with another reporter', () => {
  let ran: Ran;
  beforeAll(() => {
    configured(`['default', ['stormglass/vitest-reporter', { out: 'both' }]]`);
    ran = run(['pass', 'fail']);
  });

  test('writes result, JUnit, summary, the page of the campaign and one for each call, and keeps the exit code', () => {
    expect(ran.code).toBe(1);
    const names = written('both');
    expect(names.slice(0, 4)).toEqual(['junit.xml', 'report.html', 'result.json', 'runs']);
    expect(names).toHaveLength(8);
    expect(names.filter((name) => name.includes('passing-run'))).toHaveLength(2);
    expect(names[6]).toEqual(pageFile);
    expect(names[7]).toBe('summary.md');
    expect(ran.out).toContain('Stormglass  3 expectHolds calls: 1 violated, 2 passed; 9 seeds');
    expect(ran.out).toContain(
      'Written: both/result.json, both/junit.xml, both/summary.md, both/report.html, 3 pages of runs in both/runs',
    );
  });

  test('the result has one entry for each call, named by its test if a scenario is used twice', () => {
    const document = resultOf('both');
    expect(document).toMatchObject({ verdict: 'violated', complete: false, interrupted: false });
    expect(
      document.scenarios.map(({ name, seeds, planned, test: one }) => ({ name, seeds, planned, one })),
    ).toEqual([
      {
        name: 'own/violates',
        seeds: 1,
        planned: 5,
        one: { file: 'fail.test.mjs', name: 'never sees more than "5" <b>' },
      },
      { name: 'own/holds (holds)', seeds: 5, planned: 5, one: { file: 'pass.test.mjs', name: 'holds' } },
      {
        name: 'own/holds (holds later, too)',
        seeds: 3,
        planned: 3,
        one: { file: 'pass.test.mjs', name: 'holds later, too' },
      },
    ]);
    expect(document.scenarios.map(({ file, line }) => [file, line])).toEqual([
      ['fail.test.mjs', 5],
      ['pass.test.mjs', 5],
      ['pass.test.mjs', 6],
    ]);
  });

  test('the files are valid, and name the command that runs the test with the seed', () => {
    const lint = spawnSync('xmllint', ['--noout', join(folder, 'both/junit.xml')], { encoding: 'utf8' });
    if (lint.error === undefined) expect(lint.stderr).toBe('');
    const command = `STORMGLASS_SEED=1 npx vitest run fail.test.mjs -t 'never sees more than "5" <b>'`;
    expect(read('both', 'summary.md')).toContain(command);
    expect(read('both', 'junit.xml')).toContain('STORMGLASS_SEED=1 npx vitest run fail.test.mjs');
    const page = read('both', written('both')[6]!);
    // Each word is an element of its own, so that lines break only between words.
    expect(page.replaceAll(/<\/?span>/g, '')).toContain(
      'STORMGLASS_SEED=1 npx vitest run fail.test.mjs -t &#39;never sees more than &quot;5&quot; &lt;b&gt;&#39;',
    );
    expect(page).toContain('href="../report.html"');
    expect(read('both', 'report.html')).toContain(written('both')[6]!);
  });

  test('the other reporter prints the failure with its seed, timeline and command', () => {
    const text = `${ran.out}${ran.err}`;
    expect(text.match(/Property failed after 1 seed: seen in own\/violates/g)).toHaveLength(1);
    expect(text).toMatch(/\{ seed: 1, first: 1, hash: "[0-9a-f]{12}" \}/);
    expect(text).toMatch(/\n\s+timeline +1 {2}\d+\.\d{3} s {2}n\d /);
    expect(text).toContain(`Whole run:   STORMGLASS_SEED=1 npx vitest run fail.test.mjs -t`);
  });

  test('the command works in a shell, and fails with that seed again', () => {
    const [command] = /STORMGLASS_SEED=1 npx vitest run .*/.exec(`${ran.out}${ran.err}`)!;
    const script = command.replace('npx vitest', `'${process.execPath}' '${vitest}'`);
    const again = spawnSync('sh', ['-c', script], { cwd: folder, encoding: 'utf8', env: environment({}) });
    expect(again.status).toBe(1);
    expect(again.stdout).toContain('Stormglass  1 expectHolds call: 1 violated; 1 seed');
  });

  test('the page replays to the same run, and has a what-if', async () => {
    const reported = await stormglass('replay', join('both', written('both')[6]!));
    expect(reported.err).toBe('');
    expect(reported.out).toMatch(
      /^Same run: [\d,]+ events?, hash [0-9a-f]{12} as recorded\. seen violated again/,
    );
    expect(reported.code).toBe(1);
    expect(read('both', written('both')[6]!)).toContain('No fault struck before the violation.');
  });

  test('stormglass report reads the result', async () => {
    const reported = await stormglass('report', 'both');
    expect(reported.err).toBe('');
    expect(reported.out).toContain('STORMGLASS_SEED=1 npx vitest run fail.test.mjs');
    expect(reported.code).toBe(1);
  });
});

test('a history that is not linearizable leaves its page, without a scenario too', () => {
  configured(`['default', ['stormglass/vitest-reporter', { out: 'recorded' }]]`);
  const ran = run(['history']);
  expect(ran.code).toBe(1);
  const [, name] = written('recorded');
  expect(written('recorded')).toEqual(['histories', name]);
  expect(name).toMatch(/^histories\/a-queue-b-gives-b-what-it-was-given-[0-9a-f]{6}\.html$/);
  expect(ran.out).toContain(`1 recorded history did not pass\nWritten: recorded/${name}`);
  const page = read('recorded', name!);
  expect(page).toContain('cannot be linearized');
  expect(page).toContain('npx vitest run history.test.mjs -t');
});

describe('as the only reporter', () => {
  let ran: Ran;
  beforeAll(() => {
    configured(`[['stormglass/vitest-reporter', { out: 'alone' }]]`);
    ran = run(['fail', 'inline'], { GITHUB_ACTIONS: 'true', GITHUB_WORKSPACE: folder });
  });

  test('prints the failure itself, and within GitHub Actions annotates the line of the test', () => {
    expect(ran.code).toBe(1);
    expect(ran.out).toContain(
      ' ✗ fail.test.mjs > never sees more than "5" <b>\n   Property failed after 1 seed: seen in',
    );
    expect(ran.out).toMatch(/::error [^\n]*file=fail\.test\.mjs,line=5/);
  });

  test('the page of a scenario that exists only in the test has no what-if, and replay refuses it', async () => {
    const isInline = (name: string): boolean =>
      read('alone', name).includes('Not asked: it needs a scenario');
    const pages = written('alone').filter((name) => name.startsWith('runs/'));
    expect(pages).toHaveLength(2);
    const reported = await stormglass('replay', join('alone', pages.find(isInline)!));
    expect(reported.err).toContain('or was of a scenario that only a test has');
    expect(reported.code).toBe(2);
  });
});

test('passing tests leave a report that says so, and exit code 0, also in threads', () => {
  configured(`['dot', ['stormglass/vitest-reporter', { out: 'pass', write: ['junit'] }]]`);
  expect(run(['pass', '--pool=threads']).code).toBe(0);
  expect(written('pass')).toEqual(['junit.xml', 'result.json']);
  const document = resultOf('pass');
  expect(document).toMatchObject({ verdict: 'held', complete: true, first: 1 });
  expect(document.scenarios).toHaveLength(2);
});

test('tests without scenarios write nothing, and keep an old report', () => {
  configured(`['dot', ['stormglass/vitest-reporter', { out: 'none' }]]`);
  mkdirSync(join(folder, 'none'));
  writeFileSync(join(folder, 'none/report.html'), 'old');
  expect(run(['plain']).code).toBe(0);
  expect(written('none')).toEqual(['report.html']);
});

test('a folder that cannot be written is named, and the exit code is 2 if the tests pass', () => {
  writeFileSync(join(folder, 'taken'), '');
  configured(`['dot', ['stormglass/vitest-reporter', { out: 'taken' }]]`);
  const ran = run(['pass']);
  expect(ran.err).toMatch(/OUT_NOT_WRITABLE[^]*cannot write into taken/);
  expect(ran.err).toContain("{ out: 'a folder of your own' }");
  expect(ran.code).toBe(2);
});

test('after a signal, it reports what was done as interrupted, with the page of a failure, and leaves no temporary files', async () => {
  configured(`['default', ['stormglass/vitest-reporter', { out: 'cut' }]]`);
  const own = join(folder, 'own-tmp');
  mkdirSync(own);
  mkdirSync(join(folder, 'cut'));
  writeFileSync(join(folder, 'cut/report.html'), 'old');
  const child = spawn(process.execPath, [vitest, 'run', 'slow'], {
    cwd: folder,
    env: environment({ TMPDIR: own }),
  });
  let text = '';
  child.stdout.on('data', (chunk: Buffer) => {
    text += chunk.toString();
    if (text.includes('BEGUN') && !child.killed) child.kill('SIGINT');
  });
  const code = await new Promise((resolve) => child.on('exit', (status) => resolve(status)));
  expect(code).toBe(130);
  // The worker must not run its million seeds for nobody. An ended one may wait as a zombie.
  const worker = readFileSync(join(folder, 'worker'), 'utf8');
  const stateOf = () => spawnSync('ps', ['-o', 'stat=', '-p', worker], { encoding: 'utf8' }).stdout.trim();
  await expect.poll(stateOf).toMatch(/^(Z|$)/);
  const files = ['junit.xml', 'report.html', 'result.json', 'runs', pageFile, 'summary.md'];
  expect(written('cut')).toEqual(files);
  expect(read('cut', 'report.html')).toContain(written('cut')[4]!);
  expect(read('cut', 'report.html')).toContain('Interrupted');
  const document = resultOf('cut');
  expect(document).toMatchObject({ verdict: 'interrupted', interrupted: true, complete: false });
  expect(document.scenarios.find((one) => one.test?.name === 'goes on')).toMatchObject({
    planned: 1_000_000,
    seeds: 0,
  });
  expect(readdirSync(own).filter((name) => name.startsWith('stormglass-tests-'))).toEqual([]);
});
