/**
 * Report pages as the command line of the built package writes, links and replays them. `npm test` builds
 * first.
 */
import { existsSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { readPageRepro } from '../../../reports/page/embedded-repro.ts';
import { InputError } from '../../engine/input/input-error.ts';
import {
  installPackage,
  program,
  runCommand,
  runNode,
  runOnFullDisk,
} from '../tests/installed-package.test-support.ts';
import type { Ran } from '../tests/installed-package.test-support.ts';
import { openRepro } from '../../engine/replay/open-repro.ts';
import { layOut } from '../tests/own-scenarios.test-support.ts';
import { pageTarget } from './page-file.ts';

let folder = '';

const stormglass = (...words: readonly string[]): Promise<Ran> => runCommand(folder, words);
const at = (path: string): string => join(folder, path);
const read = (path: string): string => readFileSync(at(path), 'utf8');
const list = (path: string): string[] =>
  readdirSync(at(path))
    .filter((name) => name !== '.last-run.json')
    .sort();
const hrefs = (html: string): string[] =>
  [...html.matchAll(/href="([^"#]*\.html)"/g)].map(([, href]) => href!);

const violating = [
  ...['run', '--scenario', 'own/violates.mjs', '--workers', '1', '--no-shrink'],
  ...['--reporter', 'terminal,html'],
];
/**
 * The scenario's name has a slash. Six digits distinguish its page from that of a scenario `own-violates`.
 */
const pageName = expect.stringMatching(/^own-violates-1-seen-[0-9a-f]{6}\.html$/) as string;

beforeAll(async () => {
  folder = layOut();
  installPackage(folder);
  for (const shard of ['1', '2']) {
    await stormglass(
      ...violating,
      '--no-what-if',
      '--seeds',
      '4',
      '--shard',
      `${shard}/2`,
      '--out',
      `shards/${shard}`,
    );
  }
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

describe('run --reporter html', () => {
  let ran: Ran;
  beforeAll(async () => {
    ran = await stormglass(...violating, '--no-what-if', '--seeds', '2', '--out', 'found');
  });

  test('writes the page of the campaign, and one page for each kind of violation, of its lowest seed', () => {
    expect(ran.err).toBe('');
    expect(ran.code).toBe(1);
    expect(list('found')).toEqual([
      'own-violates-1.json',
      'own-violates-2.json',
      'report.html',
      'result.json',
      'runs',
    ]);
    expect(list('found/runs')).toEqual([pageName]);
    expect(ran.out).toMatch(
      /\nWritten: found\/result\.json, found\/report\.html, found\/runs\/own-violates-1-seen-[0-9a-f]{6}\.html\n$/,
    );
  });

  test('links these pages in both directions', () => {
    const [name] = list('found/runs');
    expect(hrefs(read('found/report.html'))).toContain(`runs/${name!}`);
    expect(hrefs(read(`found/runs/${name!}`))).toContain('../report.html');
  });

  test('the page says without scripts what was violated, and which command replays it', () => {
    const file = read(`found/runs/${list('found/runs')[0]!}`);
    const text = file.replace(/<(script|style)[^]*?<\/\1>/g, '').replace(/<[^>]*>/g, '');
    expect(text).toContain('saw 9');
    expect(text).toContain('npx stormglass replay own/violates --scenario own/violates.mjs --seed 1');
  });

  test('replay takes the page like a repro file, and comes to the same run', async () => {
    const page = `found/runs/${list('found/runs')[0]!}`;
    const { code, out } = await stormglass('replay', page);
    expect(out).toMatch(/^Same run: [\d,]+ events?, hash [0-9a-f]{12} as recorded. seen violated again/);
    expect(out).toContain(`npx stormglass replay ${page}`);
    expect(code).toBe(1);
    expect(readPageRepro(readFileSync(at(page)))).toEqual({
      repro: openRepro(at('found/own-violates-1.json')),
    });
  });

  test('the pages show the smallest run if it was looked for, and how to replay the whole one', async () => {
    const words = ['run', '--scenario', 'own/violates.mjs', '--workers', '1', '--seeds', '1'];
    await stormglass(...words, '--reporter', 'html', '--no-what-if', '--out', 'shrunk');
    const page = read(`shrunk/runs/${list('shrunk/runs')[0]!}`);
    const text = (html: string): string =>
      html
        .replace(/<(script|style)[^]*?<\/\1>/g, '')
        .replace(/<[^>]*>/g, '')
        .replaceAll(/\s+/g, ' ');
    expect(text(page)).toContain('Nothing can be left out of this run: 0 faults, 0 operations, 2 servers.');
    expect(text(page)).toContain('npx stormglass replay shrunk/own-violates-1.shrunk.json');
    expect(text(page)).toContain('Whole run: npx stormglass replay shrunk/own-violates-1.json');
    expect(readPageRepro(Buffer.from(page))).toEqual({
      repro: openRepro(at('shrunk/own-violates-1.shrunk.json')),
    });
    expect(text(read('shrunk/report.html'))).toContain(
      'npx stormglass replay shrunk/own-violates-1.shrunk.json',
    );
  });

  test('the page counts the seeds of its own scenario only', async () => {
    const one = read('own/violates.mjs');
    const body = one.slice(one.indexOf('export default ') + 'export default '.length);
    const other = body.replace('own/violates', 'own/other');
    writeFileSync(at('own/two.mjs'), `${one}\nexport const other = ${other}`);
    const words = [
      'run',
      '--scenario',
      'own/two.mjs',
      '--workers',
      '1',
      '--seeds',
      '3',
      '--reporter',
      'html',
    ];
    const { code, err } = await stormglass(...words, '--no-what-if', '--no-shrink', '--out', 'two');
    expect({ code, err }).toEqual({ code: 1, err: '' });
    const [page, ...more] = list('two/runs');
    expect(more).toEqual([]);
    expect(read(`two/runs/${page!}`)).toContain('lowest of 3 seeds that fail this way');
  });

  test('replay refuses the page of a campaign, and names a page to replay', async () => {
    const { code, err } = await stormglass('replay', 'found/report.html');
    expect(err).toMatch(
      /^error BAD_REPRO {2}found\/report\.html is the page of a campaign: .*\n {2}try: npx stormglass replay found\/runs\/own-violates-1-seen-[0-9a-f]{6}\.html\n$/,
    );
    expect(code).toBe(2);
  });

  test('writes only the page of the campaign if all runs held', async () => {
    const words = [
      'run',
      '--scenario',
      'own/holds.mjs',
      '--seeds',
      '2',
      '--reporter',
      'html',
      '--out',
      'held',
    ];
    const { code, out, err } = await stormglass(...words);
    expect({ code, out, err }).toEqual({
      code: 0,
      err: '',
      out: expect.stringMatching(
        /^Written: held\/result.json, held\/report.html, held\/runs\/.*passing-run.*\n$/,
      ),
    });
    expect(list('held')).toEqual(['report.html', 'result.json', 'runs']);
    expect(hrefs(read('held/report.html'))).toContain(`runs/${list('held/runs')[0]!}`);
  });

  test('an event that never ends is stopped, and leaves a repro and a page that replay', async () => {
    const limit = ['--event-limit', '400ms'];
    const words = ['run', '--scenario', 'own/endless.mjs', '--seeds', '1', '--reporter', 'terminal,html'];
    const { code, out, err } = await stormglass(...words, '--no-what-if', '--out', 'endless', ...limit);
    expect(err).toBe('');
    expect(out).toContain('✗ process-alive');
    expect(out).not.toContain('Looking for the smallest');
    expect(code).toBe(1);
    const repro = openRepro(at('endless/own-endless-1.json'));
    expect(repro).toMatchObject({
      hash: null,
      seed: 1,
      event: 3,
      violation: { nodes: [expect.any(Number)] },
    });
    const [name] = list('endless/runs');
    expect(name).toMatch(/^own-endless-1-process-alive-[0-9a-f]{6}\.html$/);
    const page = `endless/runs/${name!}`;
    expect(read(page)).toContain('did not end within 0.4 s of processor time');
    expect(readPageRepro(readFileSync(at(page)))).toEqual({ repro });
    const again = await stormglass('replay', page, ...limit);
    expect(again.out).toContain('Same run: it reached an event that never ends');
    expect(again.code).toBe(1);
  });
});

describe('report --reporter html', () => {
  test('links to the pages in the folders of the shards', async () => {
    const { code, err } = await stormglass('report', 'shards', '--reporter', 'html', '--out', 'sum');
    expect(err).toBe('');
    expect(code).toBe(1);
    const [name] = list('shards/1/runs');
    const linked = hrefs(read('sum/report.html')).filter((href) => href.includes('runs/'));
    // The row of the scenario links it, and so does the violation.
    expect(linked).toEqual(Array(2).fill(`../shards/1/runs/${name!}`));
    expect(existsSync(join(at('sum'), linked[0]!))).toBe(true);
    expect(list('sum')).toEqual(['merged.json', 'report.html']);
  });

  test('has no links if there are no such pages', async () => {
    mkdirSync(at('bare'));
    for (const shard of ['1', '2']) {
      writeFileSync(at(`bare/result-${shard}of2.json`), read(`shards/${shard}/result-${shard}of2.json`));
    }
    await stormglass('report', 'bare', '--reporter', 'html', '--out', 'bare');
    expect(hrefs(read('bare/report.html'))).toEqual([]);
    expect((await stormglass('replay', 'bare/report.html')).err).toContain('it has no such pages');
  });
});

describe('replay --report', () => {
  test('writes the page of a seed, and of a page that is replayed', async () => {
    const seed = ['replay', 'own/violates', '--scenario', 'own/violates.mjs', '--seed', '2', '--no-what-if'];
    const { code, out } = await stormglass(...seed, '--report', 'new/seed.html');
    expect(out).toMatch(
      /^✗ seen — own\/violates, seed 2[^]*\nWritten: new\/seed\.html \(open this report page/,
    );
    expect(code).toBe(1);
    const again = await stormglass('replay', 'new/seed.html', '--report', 'new/page.html', '--no-what-if');
    expect(again.out).toMatch(/^Same run: [^]*\nWritten: new\/page\.html/);
    expect(readPageRepro(readFileSync(at('new/page.html')))).toEqual(
      readPageRepro(readFileSync(at('new/seed.html'))),
    );
    expect(list('new')).toEqual(['page.html', 'seed.html']);
  });

  test('the page of a run that held cannot be replayed', async () => {
    const words = ['replay', 'own/holds', '--scenario', 'own/holds.mjs', '--seed', '1'];
    const { code } = await stormglass(...words, '--report', 'holds.html');
    expect(code).toBe(0);
    const { code: refused, err } = await stormglass('replay', 'holds.html');
    expect(err).toMatch(
      /^error BAD_REPRO {2}holds\.html carries no repro: its run passed, left no plan, or was of a scenario that only a test has\.\n {2}try: /,
    );
    expect(refused).toBe(2);
  });

  test('refuses a place that cannot be written, before it runs', async () => {
    writeFileSync(at('file'), 'old');
    const words = ['replay', 'own/violates', '--scenario', 'own/violates.mjs', '--seed', '1', '--no-what-if'];
    const { code, out, err } = await stormglass(...words, '--report', 'file/page.html');
    expect(err).toMatch(
      /^error OUT_NOT_WRITABLE {2}cannot write into file [^]*\n {2}try: … --report FILE\.html, in a folder of your own\n$/,
    );
    expect({ code, out }).toEqual({ code: 2, out: '' });
    expect(read('file')).toBe('old');
  });

  test('on a full disk, keeps the old page and the exit code of the violation', () => {
    writeFileSync(at('late.html'), 'old');
    const words = ['replay', 'own/violates', '--scenario', 'own/violates.mjs', '--seed', '1', '--no-what-if'];
    const { code, out, err } = runOnFullDisk(folder, 20, [...words, '--report', 'late.html']);
    expect(out).toMatch(/^✗ seen — own\/violates, seed 1/);
    expect(err).toMatch(
      /^error OUT_NOT_WRITABLE {2}cannot write into \S+ \(EFBIG\)\.\n {2}try: … --report FILE/,
    );
    expect(code).toBe(1);
    expect(read('late.html')).toBe('old');
  });

  test('refuses a folder for a page', () => {
    mkdirSync(at('folder.html'));
    expect(() => pageTarget(at('folder.html'), undefined)).toThrow(/--report takes a file; .* is a folder\./);
  });

  test.each([
    ['page.txt', undefined, /takes a file that ends in \.html; got "page\.txt"/],
    ['', undefined, /takes a file that ends in \.html; got ""/],
    ['page.html', '100', /cannot be combined with --until/],
  ])('refuses "%s" with --until %s before it runs', (file, until, said) => {
    expect(() => pageTarget(file, until)).toThrow(said);
  });
});

describe('a file that is not the page of a run', () => {
  /** The error with which it is refused. */
  function refusal(name: string, text: string | Uint8Array): string {
    writeFileSync(at(name), text);
    try {
      openRepro(at(name));
    } catch (error) {
      if (error instanceof InputError) return `${error.problem.code}: ${error.message.replace(folder, '')}`;
      throw error;
    }
    return 'taken';
  }

  test('is refused with its name and the reason', () => {
    const page = read(`found/runs/${list('found/runs')[0]!}`);
    expect(refusal('cut.html', page.slice(0, page.length / 2))).toBe(
      'BAD_REPRO: /cut.html was cut: its end is missing.',
    );
    expect(refusal('foreign.html', '<!doctype html><title>x</title></html>')).toBe(
      'BAD_REPRO: /foreign.html is a page, but none of Stormglass.',
    );
    expect(refusal('newer.html', page.replace('"schema":2,', '"schema":99,'))).toMatch(
      /^BAD_REPRO: \/newer\.html carries a repro that is of schema 99, written by a newer stormglass/,
    );
    expect(refusal('binary.html', new Uint8Array([0, 1, 2]))).toBe(
      'BAD_REPRO: /binary.html is binary, not a repro file.',
    );
    expect(refusal('huge.html', '<!doctype html>'.padEnd(64 * 1024 * 1024 + 1))).toBe(
      'BAD_REPRO: /huge.html is too large for a repro or a report page.',
    );
  });

  test('gives one line, the next step, and exit code 2 at the command line', async () => {
    const { code, out, err } = await stormglass('replay', 'cut.html');
    expect(err).toMatch(/^error BAD_REPRO {2}cut\.html was cut: its end is missing\.\n {2}try: .*\n$/);
    expect({ code, out }).toEqual({ code: 2, out: '' });
  });
});

describe('pages that cannot be made', () => {
  test('on a full disk, the old page stays and no temporary file is left', () => {
    mkdirSync(at('full'));
    writeFileSync(at('full/report.html'), 'old');
    // The limit is above the size of results and repros, and below that of pages.
    const words = [...violating, '--seeds', '2', '--out', 'full', '--no-what-if'];
    const { code, err } = runOnFullDisk(folder, 20, words);
    expect(err).toMatch(
      /error PAGE_NOT_MADE {2}the page of seen in own\/violates, seed 1: cannot write into full\/runs \(EFBIG\)\./,
    );
    expect(err).toContain('error OUT_NOT_WRITABLE  report.html was not written');
    expect(code).toBe(1);
    expect(read('full/report.html')).toBe('old');
    expect(list('full')).toEqual([
      'own-violates-1.json',
      'own-violates-2.json',
      'report.html',
      'result.json',
      'runs',
    ]);
    expect(list('full/runs')).toEqual([]);
  });

  /** One seed needs one worker. So the runs of "What if" start the second, which loads the scenario again. */
  const withSecondWorker = ['--workers', '2', '--seeds', '1', '--no-shrink'];

  test('the page of the campaign says if a scenario no longer loads', async () => {
    const gone =
      "import { existsSync } from 'node:fs';\nif (existsSync('gone/result.json')) throw new Error('moved away');\n";
    writeFileSync(at('own/gone.ts'), gone + read('own/violates.mjs').replace('own/violates', 'own/gone'));
    const words = ['run', '--scenario', 'own/gone.ts', ...withSecondWorker];
    const { code, err } = await stormglass(...words, '--reporter', 'html', '--out', 'gone');
    expect(err).toMatch(
      /^error PAGE_NOT_MADE {2}the page of seen in own\/gone, seed 1: own\/gone\.ts threw an error while it was loaded: moved away \(line \d+, column \d+\)\.\n$/,
    );
    expect(code).toBe(1);
    expect(list('gone')).toEqual(['own-gone-1.json', 'report.html', 'result.json']);
    expect(read('gone/report.html')).toContain('threw an error while it was loaded: moved away');
  });

  test('an interruption while pages are made keeps the old page, and leaves no partial file', async () => {
    mkdirSync(at('stopped'));
    writeFileSync(at('stopped/report.html'), 'old');
    // The result is written just before the pages.
    const interrupt = `import { existsSync } from 'node:fs';
      if (existsSync('stopped/result.json')) {
        process.kill(process.pid, 'SIGINT');
        await new Promise((resolve) => setTimeout(resolve, 60_000));
      }\n`;
    writeFileSync(at('own/stopped.mjs'), interrupt + read('own/violates.mjs'));
    const words = ['run', '--scenario', 'own/stopped.mjs', ...withSecondWorker, '--out', 'stopped'];
    const { code, out } = runNode(folder, [program, ...words, '--reporter', 'terminal,html']);
    expect(code).toBe(130);
    expect(out).toContain('Violated: 1 kind of violation in 1 of 1 run');
    expect(read('stopped/report.html')).toBe('old');
    expect(list('stopped').filter((name) => dirname(name) === '.' && name.endsWith('.tmp'))).toEqual([]);
    expect(list('stopped')).not.toContain('runs');
  });
});
