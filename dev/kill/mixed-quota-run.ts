/** A group at its quota, in which one replica runs this build and two run an older release. */
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import * as current from '../../core/host/index.ts';
import { freePorts } from '../bench/host/free-ports.ts';

const quotaBytes = 10_000;
/** One of these fits the quota. */
const value = 'x'.repeat(6_000);

/**
 * @param release the folder of the older package
 * @returns what went wrong
 */
export async function mixedQuotaRun(
  release: string,
  folder: string,
  say: (line: string) => void,
): Promise<readonly string[]> {
  const old = (await import(pathToFileURL(join(release, 'dist/core/host/index.js')).href)) as typeof current;
  const peers = (await freePorts(3)).map((port) => `127.0.0.1:${port}`);
  const place = (id: number) => ({ id, peers, folder: join(folder, `quota-${id}`) });
  // As in a real upgrade, the older release makes each folder. A new one would refuse its clients.
  await (await old.startReplica(place(0))).stop();
  const replicas = await Promise.all([
    current.startReplica({ ...place(0), replica: { quotaBytes } }),
    old.startReplica(place(1)),
    old.startReplica(place(2)),
  ]);
  const client = new current.GroupClient({ peers });
  const oldClient = new old.GroupClient({ peers });
  try {
    await client.transfer(1);
    for (const key of ['a', 'b']) await client.put(key, value);
    await client.transfer(0);
    const writes = await Promise.allSettled([client.put('c', 1), oldClient.put('d', 1)]);
    const refused = writes.filter(
      (write) => write.status === 'rejected' && String(write.reason).includes('QUOTA_EXCEEDED'),
    );
    await oldClient.delete('a');
    await oldClient.put('d', 1);
    // Followers learn of the last commit with the next heartbeat.
    await sleep(1_000);
    const agree = new Set(replicas.map((replica) => replica.status().digest)).size === 1;
    say(`above the quota: ${refused.length} of 2 writes refused; the replicas ${agree ? 'agree' : 'differ'}`);
    return refused.length === writes.length && agree ? [] : ['mixed releases failed at the quota'];
  } finally {
    client.close();
    oldClient.close();
    await Promise.all(replicas.map((replica) => replica.stop()));
  }
}
