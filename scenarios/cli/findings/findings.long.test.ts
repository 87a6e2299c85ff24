/** The service with six mistakes: one run lists them all, and accepted ones stay known. */
import { cpSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { RunDocument } from '../../../reports/result/result.ts';
import { installPackage, program, root, runNode } from '../tests/installed-package.test-support.ts';

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'stormglass-six-')));
const club = join(folder, 'club.mjs');
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function run(options: string) {
  const words = `run --scenario club.scenario.mjs --no-shrink --json ${options}`.split(' ');
  const { code, out } = runNode(folder, [program, ...words]);
  const { findings = [], unseen = [] } = JSON.parse(out) as RunDocument;
  const lines = readFileSync(club, 'utf8').split('\n');
  const fresh = findings
    .filter(({ status }) => status === 'new')
    .map(({ harm, places: [place] }) => `${harm} ${lines[(place!.line ?? 0) - 1]?.trim() ?? place!.file}`);
  return { code, fresh, gone: unseen.filter(({ state }) => state === 'gone').map(({ check }) => check) };
}

const change = (from: string, to: string): void =>
  writeFileSync(club, readFileSync(club, 'utf8').replace(from, to));

test('one run lists each mistake once, the worst first, and accepted ones stay known until they are mended', () => {
  cpSync(join(root, 'dev/programs/six'), folder, { recursive: true });
  installPackage(folder, 'express', 'ioredis', 'pg', '@electric-sql');
  expect(run('--until-covered').fresh).toEqual(
    [
      /^data .*INSERT/,
      /^data .*redis.set/,
      /^crash .*new pg.Pool/,
      /^leak news.on/,
      /^defence club.mjs/,
      /^defence get\(/,
    ].map((pattern) => expect.stringMatching(pattern) as unknown),
  );
  expect(runNode(folder, [program, 'accept']).out).toContain('Added 6 findings');

  // They stay known when lines move, and other seeds run.
  change('const pool', '// One.\n// Two.\nconst pool');
  expect(run('--first 19 --seeds 12')).toEqual({ code: 0, fresh: [], gone: [] });

  // A seventh mistake fails the run, and a mended one is gone.
  change("news.on('story', (story) => response.write(story));", 'setInterval(() => {}, 60_000);');
  const { code, fresh, gone } = run('--seeds 5');
  expect({ code, fresh }).toEqual({ code: 1, fresh: [expect.stringMatching(/^leak setInterval/)] });
  change('setInterval(() => {}, 60_000);', '');
  expect([gone, run('--seed 1').gone]).toEqual([[], ['no-leaks']]);
});
