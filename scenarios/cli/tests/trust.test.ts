/** Neither a cache nor a program that only fails may give a green run, or a wrong alarm. */
import { readdirSync, rmSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { RunDocument } from '../../../reports/result/result.ts';
import { projectWith as folderWith } from '../../../dev/build/folders.ts';
import { installPackage, program, runCommand, runNode } from './installed-package.test-support.ts';

const oneSeed = 'run --scenario scenario.mjs --seeds 1 --workers 1 --no-shrink'.split(' ');

function projectWith(status: number, more = ''): string {
  const folder = folderWith({
    'node_modules/status/index.js': `module.exports = ${status};`,
    'api.mts': `import { createServer } from 'node:http';
      import status from 'status';
      createServer((_, response) => { response.writeHead(status as number).end(); ${more} }).listen(80);`,
    'client.mjs': "export const ask = async () => void (await (await fetch('http://api/')).text());",
    'scenario.mjs': `import { calls, scenario, services } from 'stormglass';
      export default scenario({
        name: 'api',
        durationMs: 1_000,
        process: services({ api: { run: './api.mts', ready: true } }, { client: './client.mjs' }),
        workload: calls({ ask: {} }),
        properties: [],
      });`,
  });
  installPackage(folder);
  return folder;
}

test('a campaign in which each call gets an error status exits with 4, although no function throws', async () => {
  const { code, out } = await runCommand(projectWith(500), oneSeed);
  expect([code, out.replace(/\s+/g, ' ')]).toEqual([
    4,
    expect.stringContaining('only errors such as status 500'),
  ]);
});

test('each cache is made again after it was damaged', () => {
  const folder = projectWith(200);
  // Other tests use the cache that this link leads to.
  rmSync(join(folder, 'node_modules/.cache'));
  const outcome = () => {
    const { code, out } = runNode(folder, [program, ...oneSeed, '--json']);
    return [code, (JSON.parse(out) as RunDocument).hash];
  };
  const expected = outcome();
  expect(expected[0]).toBe(0);
  const cache = join(folder, 'node_modules/.cache/stormglass');
  for (const file of readdirSync(cache).map((name) => join(cache, name)))
    truncateSync(file, Math.floor(statSync(file).size / 2));
  expect(outcome()).toEqual(expected);
});

test('after a file of a package has changed, a replay says so', async () => {
  const folder = projectWith(200, "if (status === 200) throw new Error('bug');");
  expect((await runCommand(folder, oneSeed)).code).toBe(1);
  writeFileSync(join(folder, 'node_modules/status/index.js'), 'module.exports = 201;');
  const replay = ['replay', 'stormglass-out/api-1.json', '--other-seeds', '0'];
  expect(runNode(folder, [program, ...replay])).toMatchObject({
    code: 0,
    out: expect.stringContaining('A file of a package changed since the repro was made'),
  });
});
