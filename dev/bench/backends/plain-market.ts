/** The mended market on plain Node, with a real PostgreSQL and a real Redis, on loopback. Linux only. */
import { execFileSync, spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePorts } from '../host/free-ports.ts';
import { cpuUsOfProcess } from '../host/rival.ts';
import { MARKET } from './market.ts';

/** Debian keeps these programs out of the PATH. */
const DEBIAN = '/usr/lib/postgresql';
const folders = existsSync(DEBIAN) ? readdirSync(DEBIAN).map((version) => join(DEBIAN, version, 'bin')) : [];
const PATH = [process.env['PATH'], ...folders].join(':');
/** PostgreSQL refuses to run as root. */
const OWNER = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : {};
const START = { tries: 600, everyMs: 100 };

export function hasRealServers(): boolean {
  const isThere = (name: string): boolean => spawnSync(name, ['--version'], { env: { PATH } }).status === 0;
  return process.platform === 'linux' && ['initdb', 'redis-server'].every(isThere);
}

export interface PlainMarket {
  /** Call it after a pause, in which the application has closed its idle connections. */
  connect(): Promise<unknown>;
  /** @throws Error for a status from 500 on */
  post(route: string, body: object): Promise<void>;
  /** Of the application, both servers, and this process, which is their client. */
  cpuUs(): number;
}

/** @param folder an empty one, for the data */
export async function withPlainMarket<T>(
  folder: string,
  use: (market: PlainMarket) => Promise<T>,
): Promise<T> {
  const [db, cache, port] = (await freePorts(3)).map(String) as [string, string, string];
  const children: ChildProcess[] = [];
  const ofServer = { cwd: folder, env: { PATH }, stdio: 'ignore', ...OWNER } as const;
  const url = `postgres://app@127.0.0.1:${db}/postgres`;
  try {
    chmodSync(folder, 0o777);
    execFileSync('initdb', ['-D', 'data', '-U', 'app', '-A', 'trust', '--no-sync'], ofServer);
    children.push(
      spawn('postgres', ['-D', 'data', '-h', '127.0.0.1', '-p', db, '-k', ''], ofServer),
      spawn('redis-server', ['--bind', '127.0.0.1', '--port', cache, '--save', ''], ofServer),
    );
    const schema = ['-v', 'ON_ERROR_STOP=1', '-f', join(MARKET, 'schema.sql'), url];
    await retry(() => execFileSync('psql', schema, { env: { PATH }, stdio: 'pipe' }));
    const env = { DB: url, CACHE: `redis://127.0.0.1:${cache}`, PORT: port, HOST: '127.0.0.1', MENDED: '1' };
    children.push(spawn(process.execPath, [join(MARKET, 'server.mjs')], { env, stdio: 'ignore' }));
    return await use({
      connect: () => retry(() => fetch(`http://127.0.0.1:${port}`).then((response) => response.text())),
      post: (route, body) => post(`http://127.0.0.1:${port}/${route}`, body),
      cpuUs: () => familyOf(process.pid).reduce((sum, pid) => sum + cpuUsOfProcess(pid), 0),
    });
  } finally {
    // PostgreSQL takes this signal for its fast shutdown.
    await Promise.all(children.filter((child) => child.kill('SIGINT')).map((child) => once(child, 'close')));
  }
}

async function post(url: string, body: object): Promise<void> {
  const headers = { 'content-type': 'application/json' };
  const response = await fetch(url, { method: 'POST', headers, body: JSON.stringify(body) });
  await response.text();
  if (response.status >= 500) throw new Error(`${url} got status ${response.status}`);
}

async function retry(work: () => unknown): Promise<unknown> {
  for (let tries = 1; ; tries += 1)
    try {
      return await work();
    } catch (error) {
      if (tries === START.tries) throw error;
      await sleep(START.everyMs);
    }
}

/** PostgreSQL has a process for each connection. */
function familyOf(pid: number): readonly number[] {
  const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').match(/\d+/g) ?? [];
  return [pid, ...children.map(Number).flatMap(familyOf)];
}
