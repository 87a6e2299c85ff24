/** Runs an emitted script against an application on real Node. Everything is on loopback. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { onTestFinished } from 'vitest';
import { longTestMs } from '../build/time-limits.ts';
import { freePort } from '../../sim/programs/servers/redis/testing/free-port.test-support.ts';

export interface Application {
  readonly file: string;
  /** Gets the address that the script has printed. */
  readonly env: (database: string) => NodeJS.ProcessEnv;
  /** A request that makes it connect. */
  readonly wake?: (url: string) => Promise<unknown>;
}

export interface ScriptRun {
  readonly code: number | null;
  readonly out: string;
}

/** Returns a function that runs the script once. The application starts at its first run, and then stays. */
export async function scriptRunner(
  script: string,
  application: Application,
  variables: NodeJS.ProcessEnv,
): Promise<(...flags: string[]) => Promise<ScriptRun>> {
  const url = `http://127.0.0.1:${await freePort()}`;
  const env = {
    ...process.env,
    ...variables,
    RACE_URL: url,
    RACE_PROXY_URL: `tcp://127.0.0.1:${await freePort()}`,
  };
  let program: ChildProcess | undefined;
  onTestFinished(() => void program?.kill('SIGKILL'));
  return async (...flags) => {
    const child = spawn(process.execPath, [script, '--yes', ...flags], { env, timeout: longTestMs });
    let out = '';
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (out += text));
    const closed = once(child, 'close');
    const addressOf = (): string | undefined => /Start the application with (\S+)/.exec(out)?.[1];
    while (addressOf() === undefined && child.exitCode === null) await sleep(20);
    const own = { ...process.env, PORT: new URL(url).port, ...application.env(addressOf() ?? '') };
    program ??= spawn(process.execPath, [application.file], { env: own, stdio: 'ignore' });
    const isAwake = async (): Promise<boolean> =>
      (await application.wake?.(url).catch(() => null)) !== null || child.exitCode !== null;
    while (!(await isAwake())) await sleep(100);
    const [code] = await closed;
    return { code, out };
  };
}
