/** `stormglass report`, and the reports that `run` writes for other tools. `npm test` builds first. */
import { cpSync, existsSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { runDocument } from '../../reports/result/result.ts';
import type { RunDocument } from '../../reports/result/result.ts';
import { InputError } from '../engine/input/input-error.ts';
import {
  installPackage,
  program,
  runWarm,
  runNode,
  runOnFullDisk,
} from './tests/installed-package.test-support.ts';
import type { Ran } from './tests/installed-package.test-support.ts';
import { layOut } from './tests/own-scenarios.test-support.ts';
import { report } from './report.ts';

let folder = '';

const stormglass = (...words: readonly string[]): Promise<Ran> => runWarm(folder, words);

const read = (path: string): string => readFileSync(join(folder, path), 'utf8');
const violating = ['run', '--scenario', 'own/violates.mjs', '--workers', '1', '--no-shrink'];
const holding = ['run', '--scenario', 'own/holds.mjs', '--workers', '1'];
const shards = ['1/3', '2/3', '3/3'];

beforeAll(async () => {
  folder = layOut();
  installPackage(folder);
  for (const [i, shard] of shards.entries()) {
    await stormglass(...violating, '--seeds', '7', '--shard', shard, '--out', `shards/${i + 1}`);
  }
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** The document without what depends on the machine or on the folder of repros. */
function outcome(text: string): object {
  const document: RunDocument = runDocument.parse(JSON.parse(text));
  return {
    ...document,
    workers: 0,
    findings: document.findings?.map((finding) => ({ ...finding, command: '' })),
    wallMs: 0,
    scenarios: document.scenarios.map((scenario) => ({
      ...scenario,
      elapsedMs: 0,
      slowest: [],
      violations: scenario.violations.map((violation) => ({ ...violation, repro: null })),
      told: scenario.told.map((reported) => ({ ...reported, repro: null })),
    })),
  };
}

/** The error with which `report` refuses a path. */
async function refusal(path: string): Promise<string> {
  const rest = { out: undefined, verbose: false, json: false, color: false, debug: false };
  try {
    await report({ from: [path], reporter: 'junit', ...rest });
  } catch (error) {
    if (error instanceof InputError) return `${error.problem.code}: ${error.message}`;
    throw error;
  }
  return 'taken';
}

describe('report', () => {
  test('leaves no older "Passed" if it fails, and removes no result', async () => {
    for (const shard of [1, 2])
      await stormglass(...holding, '--seeds', '2', '--shard', `${shard}/2`, '--out', 'stale');
    const words = ['report', 'stale', '--out', 'stale', '--reporter', 'junit,html,markdown'];
    expect((await stormglass(...words)).code).toBe(0);
    rmSync(join(folder, 'stale/result-2of2.json'));
    expect(await stormglass(...words)).toMatchObject({
      code: 2,
      err: expect.stringContaining('--shard 2/2'),
    });
    expect(readdirSync(join(folder, 'stale')).filter((name) => !name.startsWith('.'))).toEqual([
      'result-1of2.json',
    ]);
  });

  test('adds shards up to the document of a single run, and counts a shard once that is given twice', async () => {
    const one = outcome((await stormglass(...violating, '--seeds', '7', '--json', '--out', 'one')).out);
    const folders = shards.map((_, i) => `shards/${i + 1}`);
    for (const from of [folders, ['shards', ...folders]]) {
      const { code, out } = await stormglass('report', ...from, '--json');
      expect(outcome(out)).toEqual(one);
      expect(code).toBe(1);
    }
  });

  test('links the page of a passing run, with its order, from the shard that has it', async () => {
    const words = ['run', '--scenario', 'own/modelled.mjs', '--seeds', '2', '--reporter', 'html'];
    for (const i of [1, 2]) await stormglass(...words, '--shard', `${i}/2`, '--out', `passing/${i}`);
    expect((await stormglass('report', 'passing', '--reporter', 'html', '--out', 'passing')).code).toBe(0);
    const [, href] = /href="(1\/runs\/[^"]+)">seed 1</.exec(read('passing/report.html'))!;
    expect(read(`passing/${href!}`)).toMatch(/is\s+linearizable[^]*The order[^]*Faults/);
  });

  test('writes the same reports as run, and a merged result that it can read', async () => {
    const { code, out } = await stormglass(
      'report',
      'shards',
      '--reporter',
      'terminal,junit,markdown',
      '--out',
      'sum',
    );
    expect(code).toBe(1);
    expect(out).toContain('✗ seen — own/violates, seed 1');
    expect(out).toContain('Violated: 1 kind of violation in 7 of 7 runs');
    expect(out).toMatch(/\nWritten: sum\/merged\.json, sum\/junit\.xml, sum\/summary\.md\n$/);
    expect(readdirSync(join(folder, 'sum')).sort()).toEqual([
      '.last-run.json',
      'junit.xml',
      'merged.json',
      'summary.md',
    ]);
    expect((await stormglass('report', 'sum/merged.json')).out).toContain('in 7 of 7 runs');
  });

  test.each<[string, (at: string) => void, RegExp]>([
    [
      'a missing shard',
      (at) => rmSync(join(at, '2'), { recursive: true }),
      /^SHARD_MISSING: shard 2\/3 is missing; found .*\/1\/result-1of3\.json, .*\/3\/result-3of3\.json\./,
    ],
    [
      'a half-written result',
      (at) =>
        writeFileSync(
          join(at, '2/result-2of3.json'),
          readFileSync(join(at, '2/result-2of3.json')).subarray(0, 900),
        ),
      /^BAD_RESULT: .*\/2\/result-2of3\.json is not whole JSON: it was cut/,
    ],
    [
      'a result of a newer version',
      (at) => writeFileSync(join(at, '2/result-2of3.json'), '{"schema": 99}'),
      /^BAD_RESULT: .*\/2\/result-2of3\.json is of schema 99, written by a newer stormglass/,
    ],
    [
      'a shard given twice',
      (at) => writeFileSync(join(at, '2/result-3of3.json'), readFileSync(join(at, '3/result-3of3.json'))),
      /^SHARD_OVERLAP: .*\/2\/result-3of3\.json and .*\/3\/result-3of3\.json are both shard 3\/3\./,
    ],
    [
      'another commit',
      (at) => {
        const path = join(at, '2/result-2of3.json');
        writeFileSync(path, JSON.stringify({ ...JSON.parse(readFileSync(path, 'utf8')), commit: 'fffffff' }));
      },
      /^SHARD_OTHER_COMMIT: .* at commit fffffff /,
    ],
  ])('refuses %s by the name of its file', async (name, spoil, said) => {
    const at = join(folder, `spoilt ${name}`);
    cpSync(join(folder, 'shards'), at, { recursive: true });
    spoil(at);
    expect(await refusal(at)).toMatch(said);
  });

  test('refuses a missing path, a folder without a result, and another file', async () => {
    mkdirSync(join(folder, 'empty'));
    expect(await refusal(join(folder, 'nowhere'))).toMatch(/^RESULT_NOT_FOUND: there is no file or folder /);
    expect(await refusal(join(folder, 'empty'))).toMatch(
      /^RESULT_NOT_FOUND: .* and its subfolders contain no result/,
    );
    expect(await refusal(join(folder, 'package.json'))).toMatch(/^BAD_RESULT: .* is no result document/);
  });

  test('names a folder that it has no permission to read', () => {
    mkdirSync(join(folder, 'shut/inside'), { recursive: true });
    // The tests may run as root, which can read everything. So Node refuses the folder.
    const refuse = `import fs from 'node:fs'; import { syncBuiltinESMExports } from 'node:module';
      const real = fs.readdirSync;
      fs.readdirSync = (path, ...rest) => {
        if (String(path).endsWith('inside')) throw new Error("EACCES: permission denied, scandir '" + path + "'");
        return real(path, ...rest);
      };
      syncBuiltinESMExports();`;
    const preload = `data:text/javascript,${encodeURIComponent(refuse)}`;
    const { code, out, err } = runNode(folder, ['--import', preload, program, 'report', 'shut']);
    expect(err).toBe(
      "error RESULT_NOT_FOUND  cannot read shut/inside (EACCES: permission denied, scandir 'shut/inside').\n  try: check the permissions of that path\n",
    );
    expect({ code, out }).toEqual({ code: 2, out: '' });
  });

  test('prints the reason on standard error, writes nothing, and exits with 2', async () => {
    const { code, err, out } = await stormglass(
      'report',
      'shards/1',
      '--reporter',
      'junit',
      '--out',
      'refused',
    );
    expect(err).toMatch(
      /^error SHARD_MISSING {2}shards 2\/3, 3\/3 are missing; found shards\/1\/result-1of3\.json\./,
    );
    expect({ code, out }).toEqual({ code: 2, out: '' });
    expect(existsSync(join(folder, 'refused'))).toBe(false);
  });
});

describe('run --reporter', () => {
  test('takes several reporters; annotations name the line of the scenario, relative to the root of the repository', () => {
    const words = [...violating, '--seeds', '2', '--reporter', 'github,junit,markdown', '--out', 'all'];
    const environment = { ...process.env, GITHUB_WORKSPACE: join(folder, '..') };
    const { code, out } = runNode(folder, [program, ...words], environment);
    const [line, ...more] = out.trimEnd().split('\n');
    const place = `${folder.split('/').at(-1)}/own/violates.mjs`;
    expect(line).toBe(
      `::error file=${place},line=4,title=seen violated in own/violates%2C seed 1::saw 9%0ASeen in 2 of 2 seeds.%0ARun again: npx stormglass run own/violates --scenario own/violates.mjs --seed 1`,
    );
    expect({ code, more }).toEqual({ code: 1, more: [] });
    expect(read('all/junit.xml')).toContain('<testsuite name="own/violates" tests=');
    expect(read('all/summary.md')).toMatch(/^## ✗ Violated\n/);
    expect(runDocument.parse(JSON.parse(read('all/result.json'))).verdict).toBe('violated');
  });

  test('prints where the files are without the terminal reporter too', async () => {
    const { out } = await stormglass(...holding, '--seeds', '1', '--reporter', 'junit', '--out', 'quiet');
    expect(out).toBe('Written: quiet/result.json, quiet/junit.xml\n');
  });

  test('refuses an unknown reporter before anything runs', async () => {
    const { code, err } = await stormglass(...holding, '--reporter', 'terminal,junitt');
    expect(err).toMatch(/^error BAD_REPORTER {2}.*got "junitt"\.\n {2}try: … --reporter junit\n/);
    expect(code).toBe(2);
  });
});

describe('a disk that is full while a report is written', () => {
  // Repro files are smaller than 1 KiB, reports are not.
  const full = (...words: readonly string[]): Ran => runOnFullDisk(folder, 1, words);

  test('the old report stays, and no temporary file is left', () => {
    for (const name of ['junit.xml', 'summary.md', 'merged.json']) {
      mkdirSync(join(folder, 'kept'), { recursive: true });
      writeFileSync(join(folder, 'kept', name), 'old');
    }
    const { code, err } = full('report', 'shards', '--reporter', 'junit,markdown', '--out', 'kept');
    expect(err).toMatch(
      /^error OUT_NOT_WRITABLE {2}merged\.json was not written: cannot write into kept \(EFBIG\)\./,
    );
    expect(code).toBe(1);
    expect(readdirSync(join(folder, 'kept')).sort()).toEqual(['junit.xml', 'merged.json', 'summary.md']);
    expect(['junit.xml', 'merged.json', 'summary.md'].map((name) => read(`kept/${name}`))).toEqual([
      'old',
      'old',
      'old',
    ]);
  });

  test('the exit code is 2, not 0, if all runs held', async () => {
    const words = [...holding, '--seeds', '2', '--reporter', 'terminal,junit', '--out', 'held'];
    expect((await stormglass(...words)).code).toBe(0);
    const { code, out, err } = full(...words);
    expect(out).toContain('Passed: 2 runs');
    expect(err).toContain('error OUT_NOT_WRITABLE  result.json was not written');
    expect(code).toBe(2);
    // The earlier "Passed" must not stand for this campaign.
    expect(readdirSync(join(folder, 'held'))).not.toContain('result.json');
    expect((await stormglass('report', 'held')).code).toBe(2);
  });

  test('a folder that cannot be written is refused before anything runs', async () => {
    const { code, err, out } = await stormglass(...holding, '--reporter', 'junit', '--out', 'bad/file');
    expect(err).toMatch(/^error OUT_NOT_WRITABLE/);
    expect({ code, out }).toEqual({ code: 2, out: '' });
  });
});
