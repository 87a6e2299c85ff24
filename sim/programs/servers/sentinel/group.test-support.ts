import { expect } from 'vitest';
import type { TestContext } from 'vitest';
import { Group } from '../redis/testing/group.test-support.ts';
import type { Kind } from '../redis/testing/group.test-support.ts';

/** Settings for a quick failover. */
export const soon = { 'down-after-milliseconds': '1500', 'failover-timeout': '6000' };

interface Members {
  readonly servers: Kind;
  readonly sentinels: readonly Kind[];
  readonly replicas?: number;
  readonly settings?: typeof soon;
}

/** A master, its replicas and Sentinels that know each other, until the end of the test. */
export async function groupOf(
  test: TestContext,
  { servers, sentinels, replicas = 1, settings = soon }: Members,
): Promise<Group> {
  const group = new Group();
  test.onTestFinished(() => group.end());
  await group.start('first', servers);
  for (let i = 1; i <= replicas; i += 1)
    await group.start(`replica${i}`, servers, ['--replicaof', '127.0.0.1 @first']);
  await group.until(`connected_slaves:${replicas}`, 'first', 'INFO', 'replication');
  for (const [i, kind] of sentinels.entries())
    await group.startSentinel(`sentinel${i}`, kind, 'first', settings);
  for (const i of sentinels.keys()) {
    await group.until(`slaves=${replicas},sentinels=${sentinels.length}`, `sentinel${i}`, 'INFO', 'sentinel');
    await group.until('master-link-status\r\n$2\r\nok', `sentinel${i}`, 'SENTINEL', 'REPLICAS', 'mymaster');
  }
  return group;
}

export async function expectFailover(test: TestContext, members: Members): Promise<void> {
  const group = await groupOf(test, members);
  await group.ask('first', 'SET', 'a', '1');
  await group.until('$1', 'replica1', 'GET', 'a');
  await group.stop('first');
  for (const i of members.sentinels.keys())
    await group.until('@replica1', `sentinel${i}`, 'SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'mymaster');
  expect(await group.ask('replica1', 'SET', 'a', '2')).toBe('+OK\r\n');
}
