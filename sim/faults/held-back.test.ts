import { expect, test } from 'vitest';
import { numbers, planOf, ran } from '../chatter.test-support.ts';
import { sentTo, type SentMessage } from '../observer.ts';
import type { WorldSpec } from '../exported-world.ts';

function sentIn(changes: Partial<WorldSpec>): SentMessage[] {
  const sent: SentMessage[] = [];
  ran(planOf(), { ...changes, observers: [{ sent: sentTo((one) => sent.push(one)) }] });
  return sent;
}

const heldBack = { link: '0>1', n: 4, forUs: 300_000 };
const plain = sentIn({});
const changedIn = (sent: SentMessage[]) => sent.filter((one, i) => one.delayUs !== plain[i]!.delayUs);

test('a message that is held back arrives later, and all others keep their fate', () => {
  const sent = sentIn({ heldBack });
  const usual = plain.find(({ from, to, number }) => from === 0 && to === 1 && number === 4)!;
  expect(changedIn(sent)).toEqual([{ ...usual, delayUs: usual.delayUs + 300_000 }]);
  expect(sent.map(({ copies }) => copies)).toEqual(plain.map(({ copies }) => copies));
});

test('its retransmissions arrive no earlier than it', () => {
  const codec = { ...numbers, identity: (n: unknown) => ([4, 9, 80].includes(n as number) ? 'same' : null) };
  const [held, ...repeated] = changedIn(sentIn({ heldBack, codec }));
  // Message 80 is sent after the held one has arrived.
  expect(repeated.map(({ number, at, delayUs }) => [number, at + delayUs])).toEqual([
    [9, held!.at + held!.delayUs],
  ]);
});
