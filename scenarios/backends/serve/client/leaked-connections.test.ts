import { expect, onTestFinished, test } from 'vitest';
import { waitMs } from '../../../../dev/build/time-limits.ts';
import { RealGroup } from '../../../../core/host/real-group.test-support.ts';
import { requireNoLeakedConnections } from './leaked-connections.ts';

test('one connection too many fails the check, until it is closed', async () => {
  const group = await RealGroup.ofSize(1);
  onTestFinished(() => group.end());
  await group.startAll();
  const check = () =>
    requireNoLeakedConnections({ peers: group.peers, cluster: group.cluster, timeoutMs: waitMs }, 1);

  const leaked = group.client();
  await Promise.all([group.client().put('a', 1), leaked.put('b', 2)]);
  await expect(check()).rejects.toThrow(`${group.peers[0]} has 2 connections`);

  leaked.close();
  await expect.poll(check).toBeUndefined();
});
