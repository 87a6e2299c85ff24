import { expect, test } from 'vitest';
import { HeldLocks } from './held.ts';

const sent = { firstUs: 0, roundTripUs: 0 };
const work = (): Promise<void> => Promise.resolve();

function newLocks(): HeldLocks {
  let id = 0;
  return new HeldLocks(
    {
      nowUs: () => 0,
      changed: () => {},
      problem: () => null,
      submit: () => (id += 1),
      sessionUntilUs: () => 1e7,
    },
    0,
  );
}

test.each([
  ['fail', 'NOT_LEADER', 'NOT_GRANTED', 'NOT_GRANTED'],
  ['fail', 'LOG_FULL', 'NOT_GRANTED', 'NOT_GRANTED'],
  ['fail', 'OF_A_LATER_RELEASE', 'NOT_GRANTED', 'NOT_GRANTED'],
  ['info', 'SESSION_NOT_OPEN', 'UNKNOWN', 'LOST'],
  ['ok', 'TOO_MANY_LOCKS', 'TOO_MANY_LOCKS', 'TOO_MANY_LOCKS'],
] as const)(
  'after %s with %s, withLock throws %s and again throws %s',
  async (outcome, error, first, nested) => {
    const refusing = newLocks();
    const refused = refusing.run('l', {}, work);
    refusing.completed(1, outcome, { error }, 1, sent);
    await expect(refused).rejects.toMatchObject({ code: first });

    const granting = newLocks();
    const held = granting.run('l', {}, ({ again }) => {
      const inner = again(work);
      granting.completed(2, outcome, { error }, 1, sent);
      return inner;
    });
    granting.completed(1, 'ok', { token: 1, ttlUs: 1e7, nextTtlUs: 1e7 }, 1, sent);
    await expect(held).rejects.toMatchObject({ code: nested });
  },
);
