/** Starts the real Redis and the simulated one on loopback, for the tests of one file. */
import { mkdtempSync, rmSync } from 'node:fs';
import type { AddressInfo, Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll } from 'vitest';
import { listen } from '../listen.ts';
import { RedisServer, redisMissing } from './real-redis.test-support.ts';

/** The reason why there is no real Redis; null if it is installed. */
export const missing = redisMissing();

export function bothServers(): { real(): RedisServer; ourPort(): number } {
  let real: RedisServer;
  let ours: Server;
  let folder = '';
  beforeAll(async () => {
    if (missing !== null) return;
    folder = mkdtempSync(join(tmpdir(), 'both-redis-'));
    // Redis looks at time limits `hz` times a second. With the default of 10, each `BLOCK 1` would take 100
    // ms.
    real = await RedisServer.start(folder, ['--hz', '200']);
    await new Promise<void>((ready) => {
      ours = listen(['--port', '0', '--bind', '127.0.0.1', '--dir', folder], ready);
    });
  });
  afterAll(async () => {
    if (missing !== null) return;
    ours.close();
    await real.stop();
    rmSync(folder, { recursive: true });
  });
  return { real: () => real, ourPort: () => (ours.address() as AddressInfo).port };
}
