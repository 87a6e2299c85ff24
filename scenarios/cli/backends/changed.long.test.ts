/** `run --changed` on compiled TypeScript with layers and a timer, in a subfolder of its repository. */
import { mkdirSync, readFileSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { beforeEach, expect, test } from 'vitest';
import type { RunDocument } from '../../../reports/result/result.ts';
import { folderWith } from '../../../sim/programs/harness.test-support.ts';
import { commit } from '../../backends/changed/repository.test-support.ts';
import { installPackage, program, runNode } from '../tests/installed-package.test-support.ts';

const files = {
  'README.md': 'A shop.',
  'client.mjs': `
const post = (path) => async () => {
  const answer = await fetch('http://shop/' + path, { method: 'POST', signal: AbortSignal.timeout(5_000) });
  await answer.text();
  if (!answer.ok) throw new Error('status ' + answer.status);
};
export const like = post('like');
export const visit = post('visit');`,
  'scenarios.mjs': `
import { atomicCalls, calls, production, redis, scenario, services } from 'stormglass';
const shop = (name, rest) => scenario({
  name,
  process: services({ cache: redis(), shop: { run: './dist/main.js', replicas: 2 } }, { client: './client.mjs' }),
  workload: calls({ like: () => ({}), visit: () => ({}) }),
  ...rest,
});
export const trials = shop('trials', { properties: [atomicCalls()] });
export const sweep = shop('sweep', { faults: production(), properties: [] });`,
  'src/unused.ts': 'export function unused(): number { return 1; }',
  'src/store.ts': `
import { Redis } from 'ioredis';
export class Store {
  private readonly redis = new Redis('redis://cache').on('error', () => {});
  async like(): Promise<void> {
    await this.redis.incr('likes');
  }
  async visit(): Promise<void> {
    await this.redis.incr('visits');
  }
  async archive(): Promise<void> {
    await this.redis.getset('visits', 0);
  }
}`,
  'src/main.ts': `
import { createServer } from 'node:http';
import { Store } from './store';
const store = new Store();
setInterval(() => store.archive().catch(() => {}), 3_600_000);
createServer((request, response) => {
  const done = request.url === '/like' ? store.like() : store.visit();
  done.then(() => response.end(), () => response.writeHead(503).end());
}).listen(80);`,
};
type Name = keyof typeof files;

let folder: string;

/** Writes all files with one change, and compiles them. */
function build(changed?: Name, from = '', to = '', sourceMap = true): void {
  const compilerOptions = { module: ts.ModuleKind.CommonJS, target: ts.ScriptTarget.ES2016, sourceMap };
  for (const [name, given] of Object.entries(files)) {
    const text = name === changed ? given.replace(from, to) : given;
    writeFileSync(join(folder, name), text);
    if (!name.endsWith('.ts')) continue;
    const { outputText, sourceMapText = '{}' } = ts.transpileModule(text, {
      fileName: name,
      compilerOptions,
    });
    const built = join(folder, name.replace(/src(.*)ts/, 'dist$1js'));
    writeFileSync(built, outputText);
    writeFileSync(`${built}.map`, JSON.stringify({ ...JSON.parse(sourceMapText), sources: [`../${name}`] }));
  }
}

function run(line: string): { readonly code: number | null; readonly out: string; readonly err: string } {
  return runNode(folder, [
    program,
    'run',
    ...line.split(' '),
    '--scenario',
    'scenarios.mjs',
    '--workers',
    '1',
  ]);
}

function json(line: string): RunDocument & { readonly own: RunDocument['scenarios'][number] } {
  const { out, err } = run(`${line} --json`);
  expect(out, err).toContain('"scenarios"');
  const document = JSON.parse(out) as RunDocument;
  return { ...document, own: document.scenarios[0]! };
}

beforeEach(() => {
  const top = folderWith({ '.gitignore': 'node_modules\ndist', 'shop/package.json': '{}' });
  folder = join(top, 'shop');
  for (const name of ['src', 'dist']) mkdirSync(join(folder, name));
  installPackage(folder, 'ioredis');
  build();
  commit(top);
});

test('a race in a changed method is found, in the seed that finds it without the flag', () => {
  build('src/store.ts', "incr('likes')", "set('likes', Number(await this.redis.get('likes')) + 1)");
  const { verdict, own } = json('trials --changed main --time-limit 5m');
  expect(verdict).toBe('violated');
  expect(own.changed?.reasons).toEqual([
    { change: 'src/store.ts:5 like()', why: 'run by', operations: ['POST /like'] },
  ]);
  expect(Object.keys(own.counters!['atomic-pairs']!).join()).not.toContain('visit');
  const [found] = own.violations;
  expect(json(`trials --seed ${found!.seed}`).own.violations).toContainEqual(found);
});

test('a timer is selected, shards add up, and no report says "Passed"', () => {
  build('src/store.ts', "'visits', 0", "'visits', '0'");
  const shards = [1, 2].map((i) => json(`trials --changed --shard ${i}/2 --out stormglass-out/${i}`));
  expect(shards.map(({ verdict, covered }) => `${verdict} ${covered}`)).toEqual(['held false', 'held false']);
  expect(shards[0]!.own.changed?.reasons[0]?.operations).toEqual([expect.stringMatching(/^timer .*main/)]);
  const merge = 'report stormglass-out/1 stormglass-out/2 --out stormglass-out/all';
  const words = [...merge.split(' '), '--reporter', 'terminal,markdown,junit'];
  const { code, out, err } = runNode(folder, [program, ...words]);
  expect([code, out], err).toEqual([0, expect.stringContaining('No failure in what was selected')]);
  const written = (name: string): string => readFileSync(join(folder, 'stormglass-out/all', name), 'utf8');
  expect(written('summary.md')).toMatch(
    /^## \? No failure in what was selected[^]*archive\(\): run by timer/,
  );
  expect(written('junit.xml')).toMatch(/experiments that no change selects[^>]*>\s*<skipped/);
});

test('the sweep selects the pairs of a changed function, and its seeds keep their hashes', () => {
  build('src/store.ts', "incr('likes')", "incrby('likes', 1)");
  const { changed, hash, seeds } = json('sweep --changed --seed 2').own;
  expect(changed?.reasons[0]?.operations).toEqual(['like()']);
  expect(changed!.pairs!.selected).toBeLessThan(changed!.pairs!.all);
  expect([seeds, hash]).toEqual([1, json('sweep --seed 2').own.hash]);
});

test('a comment selects nothing, and neither does a file that is not loaded', () => {
  build('src/main.ts', 'const store', '// The only one.\nconst store');
  writeFileSync(join(folder, 'README.md'), 'Another text.');
  expect(run('trials --changed')).toMatchObject({
    code: 0,
    out: expect.stringContaining('Nothing was tried'),
  });
  build('src/unused.ts', '1', '2');
  expect(json('trials --changed').own).toMatchObject({ seeds: 0, changed: { unreached: ['src/unused.ts'] } });
});

test('without a source map all is selected, and an old build gives exit code 4', () => {
  const why = (): string | undefined => json('trials --changed --seed 1').own.changed?.reasons[0]?.why;
  build('src/store.ts', "incr('likes')", "incrby('likes', 1)", false);
  expect(why()).toContain('has no source map');
  build();
  writeFileSync(join(folder, 'src/store.ts'), files['src/store.ts'].replace("'likes'", "'hearts'"));
  // Otherwise the edit may fall into the same tick of the file system's clock as the build.
  utimesSync(join(folder, 'src/store.ts'), new Date(), new Date(Date.now() + 1_000));
  const stale = { code: 4, out: expect.stringMatching(/Build the\s+project/) };
  expect(run('trials --changed')).toMatchObject(stale);
  // A change that selects all must not hide that.
  writeFileSync(join(folder, 'package.json'), '{ "name": "shop" }');
  expect(run('trials --changed')).toMatchObject(stale);
});

test('a missing branch is an error', () => {
  expect(run('trials --changed mian')).toMatchObject({ code: 2, err: expect.stringContaining('BAD_REF') });
});
