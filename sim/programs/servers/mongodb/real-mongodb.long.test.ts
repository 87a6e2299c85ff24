/** The answers that `cases.test.ts` expects are those of a real server. */
import type { ChildProcess } from 'node:child_process';
import { execFile, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { MongoClient } from 'mongodb';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { waitMs } from '../../../../dev/build/time-limits.ts';
import { freePort } from '../redis/testing/free-port.test-support.ts';
import { answers, casesFile } from './testing/cases.test-support.ts';

const isMissing = spawnSync('mongod', ['--version']).error !== undefined;
const isSkipped = isMissing && process.env['STORMGLASS_REQUIRE_MONGODB'] === undefined;

describe.skipIf(isSkipped)(isSkipped ? 'MongoDB is not installed' : 'a real MongoDB', () => {
  let [folder, address] = ['', ''];
  let server: ChildProcess;

  beforeAll(async () => {
    const port = await freePort();
    [folder, address] = [mkdtempSync(join(tmpdir(), 'mongodb-')), `127.0.0.1:${port}`];
    const args = ['--dbpath', folder, '--port', `${port}`, '--replSet', 'rs0', '--nounixsocket'];
    server = spawn('mongod', args, { stdio: 'ignore' });
    const client = await MongoClient.connect(`mongodb://${address}/?directConnection=true`, {
      serverSelectionTimeoutMS: waitMs,
    });
    await client
      .db('admin')
      .command({ replSetInitiate: { _id: 'rs0', members: [{ _id: 0, host: address }] } });
    await client.close();
  });

  afterAll(async () => {
    server.kill('SIGKILL');
    await once(server, 'exit');
    rmSync(folder, { recursive: true });
  });

  // Whether a real server lets these race depends on its cores.
  const { upserts: _, halfDone: __, ...certain } = answers;
  test.each(Object.entries(certain))('%s', async (name, answer) => {
    const { stdout } = await promisify(execFile)(process.execPath, [casesFile, address, name], {
      timeout: waitMs,
    });
    expect(stdout.trim()).toBe(answer);
  });
});
