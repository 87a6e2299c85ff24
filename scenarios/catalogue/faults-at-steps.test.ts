import { expect, test } from 'vitest';
import { scenario } from '../engine/author/define.ts';
import { runSeed } from '../engine/run/run-seed.ts';
import { replica } from '../replica/replica-system.ts';
import { faultsAtSteps } from './faults-at-steps.ts';

test('a fault that waits for a type of message hits a server that has just sent one', () => {
  const hit = scenario({
    name: 'hit',
    nodes: 3,
    durationMs: 5_000,
    process: replica(),
    faults: Array(5).fill(faultsAtSteps),
    properties: [],
  });
  const plan = hit.plan(1);
  const sent: string[] = [];
  const { resolutions } = runSeed(hit, 1, {
    plan,
    onSend: ({ from, at, message }) => sent.push(`${from} ${at} ${(message as { type: string }).type}`),
  });
  const causes = resolutions.flatMap(({ episode, atUs, hosts }) => {
    const { when } = plan.world.episodes.find(({ id }) => id === episode)!;
    return 'match' in when && when.match.on === 'send'
      ? hosts.map((host) => `${host} ${atUs - when.delayUs} ${when.match.type}`)
      : [];
  });
  expect(causes).not.toEqual([]);
  expect(sent).toEqual(expect.arrayContaining(causes));
});
