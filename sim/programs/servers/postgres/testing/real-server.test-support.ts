/** A real PostgreSQL for one test file, as the official image sets it up, and with TLS. */
import { execFile, execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, vi } from 'vitest';
import { waitMs } from '../../../../../dev/build/time-limits.ts';
import { freePort } from '../../redis/testing/free-port.test-support.ts';

/** Debian keeps these programs out of the PATH. */
const DEBIAN = '/usr/lib/postgresql';
const folders = existsSync(DEBIAN) ? readdirSync(DEBIAN).map((version) => join(DEBIAN, version, 'bin')) : [];
const PATH = [process.env['STORMGLASS_POSTGRES_FOLDER'] ?? [], process.env['PATH'], folders, '/usr/sbin']
  .flat()
  .join(':');
const isMissing = spawnSync('initdb', ['--version'], { env: { PATH } }).error !== undefined;
const isRoot = process.getuid?.() === 0;
/** PostgreSQL refuses to run as root. */
const AS_USER = isRoot ? ['setpriv', '--reuid=65534', '--regid=65534', '--clear-groups'] : [];
const CERTIFICATE =
  'req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -keyout data/server.key -out data/server.crt';

export interface RealServer {
  /** Runs a command that finds the server by its environment. @returns what it has printed */
  run(...command: string[]): Promise<string>;
}

/** @param isApart in a network namespace of its own, whose addresses a test may change */
export function withRealServer(tests: (server: RealServer) => void, isApart = false): void {
  const lacksRights = isApart && !(isRoot && spawnSync('unshare', ['-n', 'true']).status === 0);
  const lacksServer = isMissing && process.env['STORMGLASS_REQUIRE_POSTGRES'] === undefined;
  const title = lacksServer
    ? 'PostgreSQL is not installed'
    : lacksRights
      ? 'only root can make a network namespace'
      : 'a real PostgreSQL';
  describe.skipIf(lacksServer || lacksRights)(title, () => tests(serverForSuite(isApart)));
}

function serverForSuite(isApart: boolean): RealServer {
  const env: NodeJS.ProcessEnv = { PATH, PGHOST: 'localhost', PGUSER: 'postgres', PGDATABASE: 'postgres' };
  let enter: string[] = [];
  let stop: (() => Promise<void>) | undefined;
  const run = async (...command: string[]): Promise<string> => {
    const [file, ...args] = [...enter, ...command];
    return (await promisify(execFile)(file!, args, { env, timeout: waitMs })).stdout.trim();
  };
  beforeAll(async () => {
    const folder = mkdtempSync(join(tmpdir(), 'postgres-'));
    chmodSync(folder, 0o777);
    Object.assign(env, { PGPORT: String(await freePort()), LOCPATH: folder });
    env['NODE_EXTRA_CA_CERTS'] = join(folder, 'data/server.crt');
    const options = { env, cwd: folder, stdio: 'ignore' } as const;
    for (const command of [
      'localedef -i en_US -f UTF-8 ./en_US.utf8',
      'initdb -D data -U postgres -A trust --locale en_US.utf8 --no-sync',
      `openssl ${CERTIFICATE}`,
    ]) {
      const [file, ...args] = [...AS_USER, ...command.split(' ')];
      execFileSync(file!, args, { ...options, stdio: 'pipe' });
    }
    writeFileSync(join(folder, 'data/pg_hba.conf'), 'host all secret all md5\nhost all all all trust');
    const apart = isApart ? ['unshare', '-n', 'sh', '-c', 'ip link set lo up && exec "$@"', 'sh'] : [];
    const [file, ...args] = [
      ...apart,
      ...AS_USER,
      'postgres',
      '-D',
      'data',
      '-h',
      '127.0.0.1',
      '-k',
      '',
      '-l',
    ];
    const server = spawn(file, args, options);
    stop = async () => {
      server.kill('SIGINT');
      await once(server, 'exit');
      rmSync(folder, { recursive: true });
    };
    if (isApart) enter = ['nsenter', '-n', '-t', String(server.pid)];
    await vi.waitFor(() => run('pg_isready'), { timeout: waitMs });
  });
  afterAll(() => stop?.());
  return { run };
}
