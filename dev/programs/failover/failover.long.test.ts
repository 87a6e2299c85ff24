/** Programs whose master goes away. They print the same with real servers on Node and with simulated ones. */
import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { describe, expect, test } from 'vitest';
import { missing } from '../../../sim/programs/servers/redis/testing/both-servers.test-support.ts';
import { Group } from '../../../sim/programs/servers/redis/testing/group.test-support.ts';
import { inMacrotask, verifySeed } from '../../../scenarios/backends/index.ts';
import { folder, recorded, SENTINELS, simulated, worldOf } from './failover.test-support.ts';

/** Then the master may go. */
const READY = 'the master may go';

async function withRealServers(program: string): Promise<readonly string[]> {
  const group = new Group();
  let child: ChildProcess | null = null;
  try {
    await group.start('master', 'real');
    await group.start('replica', 'real', ['--replicaof', '127.0.0.1 @master']);
    await group.until('connected_slaves:1', 'master', 'INFO', 'replication');
    const settings = { 'down-after-milliseconds': '1000' };
    for (const n of SENTINELS) await group.startSentinel(`sentinel${n}`, 'real', 'master', settings);
    for (const n of SENTINELS) await group.until('slaves=1,sentinels=3', `sentinel${n}`, 'INFO', 'sentinel');
    const addresses = SENTINELS.map((n) => `127.0.0.1:${group.portOf(`sentinel${n}`)}`).join();
    child = spawn(process.execPath, [join(folder, `${program}.mjs`)], {
      env: { ...process.env, SENTINELS: addresses },
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    const lines: string[] = [];
    const ended = once(child, 'close');
    for await (const line of createInterface(child.stdout!)) {
      lines.push(line);
      if (line === READY) await group.stop('master');
    }
    await ended;
    return lines;
  } finally {
    child?.kill('SIGKILL');
    await group.end();
  }
}

describe.each(Object.entries(recorded))('%s', (program, printed) => {
  test.skipIf(missing !== null)('prints the recorded lines with real servers', async () => {
    expect(printed).toContain(READY);
    expect(await withRealServers(program)).toEqual(printed);
  });

  test('prints them with simulated servers, deterministically', async () => {
    const { lines, hash } = await simulated(program);
    expect(lines).toEqual(printed);
    expect(await inMacrotask(() => verifySeed(worldOf(program), 1, hash))).toEqual({ same: true });
  });
});
