import { expect, test } from 'vitest';
import { raftProject } from './rafts.test-support.ts';

test.each(['http', 'websocket', 'tcp HEARTBEAT=dummy', 'udp', 'grpc HEARTBEAT=dummy', 'redis'])(
  'the correct Raft over %s passes without a warning',
  async (transport) => {
    const { init, run } = raftProject();
    await init(`TRANSPORT=${transport}`);
    const { code, out } = await run(2);
    expect([code, out]).toEqual([0, expect.not.stringMatching(/warning|unchecked/)]);
  },
);

test.each([
  ['votes-twice', /vote-once|election-safety/],
  ['ignores-log', /the voter's own is newer/],
  ['skips-consistency-check', /log-matching|leader-completeness|state-machine-safety/],
  ['stale-reads', /linearizable/],
  ['stuck', /raft-progress/],
  ['repeats-snapshot', /followers-catch-up .* the same snapshot again and again.* \(raft\.mjs:\d+\)/],
  ['refuses-pre-votes', /The elections do not end: no leader .* refused a pre-vote .* \(raft\.mjs:\d+\)/],
])('the mistake %s is found', async (mistake, finding) => {
  const { init, run } = raftProject();
  await init(`TRANSPORT=udp MISTAKE=${mistake}`);
  const { code, out } = await run(50);
  expect([code, out.replaceAll(/\s+/g, ' ')]).toEqual([1, expect.stringMatching(finding)]);
});
