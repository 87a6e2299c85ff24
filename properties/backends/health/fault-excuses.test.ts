import { expect, test } from 'vitest';
import type { FaultExcuse } from '../../../core/fault-excuse.ts';
import { FaultExcuses } from './fault-excuses.ts';

/** Whether a call must work that begins this many seconds after a fault of this length has ended. */
function mustWork(excuse: FaultExcuse | undefined, durationUs: number, seconds: number): boolean {
  const excuses = new FaultExcuses({
    services: [],
    episodes: [{ id: 1, durationUs, args: { amount: durationUs } }],
    network: { lossPpm: 0, delay: { maxUs: 1_000 } },
    working: [],
    rotations: [],
    excuses: new Map(excuse === undefined ? [] : [['own', excuse]]),
  });
  const at = (us: number) => ({ at: us, node: 0, group: 0, boot: 1, seq: 0 });
  excuses.on.faultStarted!({ kind: 'faultStarted', episode: 1, fault: 'own', targets: [0] }, at(0));
  excuses.on.faultEnded!({ kind: 'faultEnded', episode: 1, fault: 'own' }, at(durationUs));
  return excuses.isMildSince(durationUs + seconds * 1_000_000);
}

test.each([
  ['nothing', 9_000_000, true, true],
  ['host-delay', 100_000, true, true],
  ['host-delay', 9_000_000, false, true],
  ['message-delay', 100_000, true, true],
  ['message-delay', 9_000_000, false, true],
  ['failed-calls', 100_000, false, true],
  ['restarts', 100_000, false, false],
  ['broken-connections', 100_000, false, false],
  [undefined, 100_000, false, false],
] as const)('a fault that excuses %s and lasts %d µs', (excuse, durationUs, soon, later) => {
  expect([mustWork(excuse, durationUs, 1), mustWork(excuse, durationUs, 100)]).toEqual([soon, later]);
});
