/** The health checks of a replica. Each looks up its name, so the balancer follows a new address. */
import { lookup } from 'node:dns/promises';
import { get } from 'node:http';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Replica } from './replica.ts';
import type { BalancerSettings } from './settings.ts';

/** An Application Load Balancer waits this long. */
const TIMEOUT_MS = 5_000;
/** No deployment is over sooner. */
const LOOK_MS = 100;
/** The longest time between checks. A short run has no time to lose. */
const pausesMs = { starting: LOOK_MS, healthy: Infinity, unhealthy: 1_000 };

/** Checks the replica for ever. @param passed called after each check that it has passed */
export async function watch(
  replica: Replica,
  settings: BalancerSettings,
  passed: () => void,
): Promise<never> {
  for (; ; await pause(replica, settings.healthEveryMs)) {
    if (replica.stage !== 'serving') continue;
    // While the name server fails, the last address stays.
    const found = await lookup(replica.name, 4).catch(() => null);
    if (found !== null) replica.isAt(found.address);
    const problem =
      replica.address === null ? 'its name was not found' : await check(replica.address, settings);
    if (replica.stage !== 'serving') continue;
    if (problem !== null) replica.failedCheck(problem);
    else {
      replica.passedCheck();
      passed();
    }
  }
}

/** Waits until the next check is due. A deployment makes that sooner. */
async function pause(replica: Replica, everyMs: number): Promise<void> {
  for (let ms = 0; ms < Math.min(everyMs, pausesMs[replica.currentHealth()]); ms += LOOK_MS)
    await sleep(Math.min(LOOK_MS, everyMs - ms));
}

/** @returns why it has failed; null: it has passed */
function check(host: string, { to, port, healthPath: path }: BalancerSettings): Promise<string | null> {
  return new Promise((resolve) => {
    const end = (problem: string | null): void => {
      clearTimeout(timer);
      attempt.destroy();
      resolve(problem);
    };
    const what = path === null ? `port ${port}` : `GET ${path}`;
    const timer = setTimeout(() => end(`${what} did not answer within ${TIMEOUT_MS} ms`), TIMEOUT_MS);
    const headers = { host: to, 'user-agent': 'health-check' };
    const attempt =
      path === null
        ? connect({ host, port }, () => end(null))
        : get({ host, port, path, headers, agent: false }, (answer) => {
            const status = answer.statusCode!;
            answer.on('close', () => end(status < 400 ? null : `${what} got ${status}`)).resume();
          });
    attempt.on('error', (error: NodeJS.ErrnoException) => end(`${what} failed with ${error.code}`));
  });
}
