/** Real and simulated servers and Sentinels understand each other, in every mix. */
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { missing } from '../redis/testing/both-servers.test-support.ts';
import type { Kind } from '../redis/testing/group.test-support.ts';
import { expectFailover, groupOf } from './group.test-support.ts';

// Sentinels print what happens.
beforeAll(() => void vi.spyOn(console, 'log').mockReturnValue());
afterAll(() => void vi.restoreAllMocks());

const mixes: readonly (readonly [servers: Kind, sentinels: readonly Kind[]])[] = [
  ['simulated', ['real', 'real', 'real']],
  ['real', ['simulated', 'simulated', 'simulated']],
  ['simulated', ['real', 'simulated', 'simulated']],
  ['real', ['simulated', 'real', 'real']],
];

test.skipIf(missing !== null).for(mixes)(
  'a master that is gone is replaced: %s servers, Sentinels: %s',
  ([servers, sentinels], context) => expectFailover(context, { servers, sentinels }),
);

test.skipIf(missing !== null)(
  'the old master comes back as a replica without its own writes, and Sentinels tell the same as real ones',
  async (context) => {
    const eventsOf = async (kind: Kind): Promise<readonly string[]> => {
      const group = await groupOf(context, {
        servers: 'simulated',
        sentinels: [kind, kind, kind],
        replicas: 2,
      });
      const all = await Promise.all([0, 1, 2].map((i) => group.listen(`sentinel${i}`)));
      await group.stop('first');
      const found = async (): Promise<string> => {
        const answer = await group.ask('sentinel0', 'SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'mymaster');
        return /@(\w+)/.exec(answer)![1]!;
      };
      while ((await found()) === 'first') await sleep(50);
      const master = await found();
      await group.start('first', 'simulated', [], group.portOf('first'));
      await group.ask('first', 'SET', 'own', '1');
      await group.ask(master, 'SET', 'common', '1');
      await group.until('link_status:up', 'first', 'INFO', 'replication');
      expect(await group.ask('first', 'MGET', 'own', 'common')).toBe('*2\r\n$-1\r\n$1\r\n1\r\n');
      // Either replica may be chosen, and each Sentinel may lead.
      const other = master === 'replica1' ? 'replica2' : 'replica1';
      const heard = (): readonly string[] => all.flatMap((one) => one.heard);
      while (!heard().some((text) => text.endsWith('role is slave'))) await sleep(50);
      // Chance and the load of the machine decide whether a Sentinel seems down for a moment, or loses an
      // election.
      const events = heard().filter(
        (text) => !/^([+-]sdown sentinel|-failover-abort-not-elected)/.test(text),
      );
      const general = events.map((text) =>
        text
          .replaceAll(`@${master}`, '@new')
          .replaceAll(`@${other}`, '@other')
          .replace(/#quorum.*/, '')
          .replace(/^(\+new-epoch|\+vote-for-leader id) \d+$/, '$1 n'),
      );
      return [...new Set(general.map((text) => text.replace(/@sentinel\d/, '@sentinel')))].sort();
    };
    const [ours, real] = await Promise.all([eventsOf('simulated'), eventsOf('real')]);
    expect(ours).toContain('+switch-master mymaster 127.0.0.1 @first 127.0.0.1 @new');
    expect(ours).toEqual(real);
  },
);
