/** The answers that `cases.test.ts` expects are those of a real server. */
import type { ChildProcess } from 'node:child_process';
import { execFile, execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { freePort } from '../redis/testing/free-port.test-support.ts';
import { answers, casesFile } from './testing/cases.test-support.ts';

/** Debian keeps these programs out of the PATH. */
const DEBIAN = '/usr/lib/postgresql';
const folders = existsSync(DEBIAN) ? readdirSync(DEBIAN).map((version) => join(DEBIAN, version, 'bin')) : [];
const PATH = [process.env['PATH'], ...folders].join(':');
const isMissing = spawnSync('initdb', ['--version'], { env: { PATH } }).error !== undefined;
const isSkipped = isMissing && process.env['STORMGLASS_REQUIRE_POSTGRES'] === undefined;
const NOBODY = 65_534;

describe.skipIf(isSkipped)(isSkipped ? 'PostgreSQL is not installed' : 'a real PostgreSQL', () => {
  const env = {
    PATH,
    LC_ALL: 'C',
    PGHOST: '127.0.0.1',
    PGPORT: '',
    PGUSER: 'postgres',
    PGDATABASE: 'postgres',
  };
  let folder: string;
  let server: ChildProcess;

  beforeAll(async () => {
    env.PGPORT = String(await freePort());
    chmodSync((folder = mkdtempSync(join(tmpdir(), 'postgres-'))), 0o777);
    // PostgreSQL refuses to run as root.
    const options = { env, cwd: folder, ...(process.getuid?.() === 0 && { uid: NOBODY, gid: NOBODY }) };
    execFileSync('initdb', ['-D', 'data', '-U', 'postgres', '-A', 'trust', '--no-sync'], options);
    writeFileSync(
      join(folder, 'data/pg_hba.conf'),
      'host all secret 127.0.0.1/32 md5\nhost all all 127.0.0.1/32 trust',
    );
    server = spawn('postgres', ['-D', 'data', '-h', env.PGHOST, '-k', ''], { ...options, stdio: 'ignore' });
    await vi.waitUntil(() => spawnSync('pg_isready', { env }).status === 0, { timeout: 60_000 });
  });

  afterAll(async () => {
    server.kill('SIGINT');
    await once(server, 'exit');
    rmSync(folder, { recursive: true });
  });

  // Whether a real server lets these race depends on its cores.
  const { notExists: _, claimAuto: __, ...certain } = answers;
  test.each(Object.entries(certain))('%s', async (name, answer) => {
    const { stdout } = await promisify(execFile)(process.execPath, [casesFile, name], {
      env,
      timeout: 60_000,
    });
    expect(stdout.trim()).toBe(answer);
  });
});
