/** The scripts of the library's races, on real Node and MongoDB. */
import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { MongoClient } from 'mongodb';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { freePort } from '../../../sim/programs/servers/redis/testing/free-port.test-support.ts';
import {
  programOfCheckout,
  runNode,
  withCache,
} from '../../../scenarios/cli/tests/installed-package.test-support.ts';
import { scriptRunner } from '../real-servers.test-support.ts';

const isMissing = spawnSync('mongod', ['--version']).error !== undefined;
const isSkipped = isMissing && process.env['STORMGLASS_REQUIRE_MONGODB'] === undefined;
const own = (file: string): string => join(import.meta.dirname, file);

describe.skipIf(isSkipped)(isSkipped ? 'MongoDB is not installed' : 'a real MongoDB', () => {
  const folder = withCache(realpathSync(mkdtempSync(join(tmpdir(), 'library-scripts-'))));
  const stormglass = (...words: string[]) => runNode(folder, [programOfCheckout, ...words]);
  let server: ChildProcess;
  let client: MongoClient;
  let address = '';
  let list: string[] = [];

  beforeAll(async () => {
    const port = await freePort();
    address = `127.0.0.1:${port}`;
    server = spawn('mongod', ['--dbpath', folder, '--port', `${port}`, '--nounixsocket', '--auth'], {
      stdio: 'ignore',
    });
    const first = await MongoClient.connect(`mongodb://${address}`);
    await first.db('admin').command({ createUser: 'app', pwd: 'pw', roles: ['root'] });
    await first.close();
    client = await MongoClient.connect(`mongodb://app:pw@${address}`);
    stormglass('run', '--scenario', own('scenarios.mjs'), '--until-covered', '--workers', '1', '--no-shrink');
    list = stormglass('show').out.split('\n');
  });

  afterAll(async () => {
    await client.close();
    server.kill('SIGKILL');
    await once(server, 'exit');
    rmSync(folder, { recursive: true });
  });

  test.each([
    ['members', 'POST /members', /members: count.*'\+2'.*'\+1'.*'\+1'/],
    ['loans', 'POST /books/*/loans', /books: copies.*'-2'.*'-1'.*'-1'/],
    ['reviews', 'POST /books/*/reviews', /GET \/books\/\*: reviews\/length.*'\+1'.*'\+2'.*'\+2'/],
  ])('%s', async (name, route, row) => {
    const number = /\d+/.exec(
      list.find((line) => line.includes(`Two requests ${route}`)) ?? expect.fail(list.join('\n')),
    )![0];
    const script = join(folder, `${name}.mjs`);
    expect(stormglass('show', number, '--emit', `script=${script}`)).toMatchObject({ code: 0 });
    const text = readFileSync(script, 'utf8');
    expect(text.split('\n').length).toBeLessThanOrEqual(350);
    expect(text).not.toMatch(/Open-sesame|Hunter|\u202e/);

    const variables = {
      RACE_MONGODB_URL: `mongodb://app:pw@${address}/library?authSource=admin`,
      RACE_USER: 'admin',
      RACE_PASSWORD: 'a "real" one',
    };
    const wake = (url: string): Promise<unknown> => fetch(`${url}/books`);
    for (const [MENDED, runs, expected] of [
      ['', 2, 1],
      ['1', 1, 0],
    ] as const) {
      await client.db('library').dropDatabase();
      const env = (printed: string) => ({
        DB: printed.replace('***', 'pw'),
        ADMIN_PASSWORD: variables.RACE_PASSWORD,
        MENDED,
      });
      const run = await scriptRunner(script, { file: own('server.mjs'), env, wake }, variables);
      for (let i = 0; i < runs; i += 1) {
        const { code, out } = await run();
        expect([code, out], out).toEqual([expected, expect.stringMatching(expected === 1 ? row : /No race/)]);
      }
    }
    const book = await client.db('library').collection('books').findOne();
    if (name !== 'members') expect(book?.['title']).toMatch(/^\{\{new\}\} `\$\{x\}` '\w+' \*\/ \u202e é$/);
  });
});
