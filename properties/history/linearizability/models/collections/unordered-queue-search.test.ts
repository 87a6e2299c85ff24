/** The model of a queue without an order against one spelled out. */
import type { Spelled } from '../differential.test-support.ts';
import { provesAgainstBruteForce } from '../differential.test-support.ts';
import { unorderedQueue } from './unordered-queue.ts';
import type { UnorderedQueueOp } from './unordered-queue.ts';

const spelled: Spelled<{ bag: number[] }, UnorderedQueueOp> = {
  init: { bag: [] },
  outcomes({ bag }, op) {
    if (op.f === 'enqueue') return [{ answer: null, next: { bag: [...bag, Number(op.value)].sort() } }];
    if (bag.length === 0) return [{ answer: null, next: { bag } }];
    return bag.map((answer, at) => ({ answer, next: { bag: bag.filter((_, i) => i !== at) } }));
  },
  draw(draws, n) {
    if (draws.chance(50)) return { f: 'dequeue' };
    return { f: 'enqueue', value: draws.chance(80) ? 10 + n : draws.below(2) };
  },
  flip(draws, op, _answer, history) {
    if (op.f === 'enqueue') return undefined;
    const put = history.flatMap((o) =>
      (o.op as UnorderedQueueOp).f === 'enqueue' ? [(o.op as { value: unknown }).value] : [],
    );
    return [...put, null, null, null, 99][draws.below(put.length + 4)];
  },
};

provesAgainstBruteForce(unorderedQueue, spelled as Spelled<unknown, UnorderedQueueOp>, 90);
