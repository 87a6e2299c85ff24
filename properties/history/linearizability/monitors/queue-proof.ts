/** Says why a sweep over a queue's history has stopped, and selects the operations that prove it. */
import type { Operation } from '../../history.ts';
import { counted } from '../explain/for-people.ts';
import type { WrongElement } from '../history-rules.ts';
import { isSameValue, shownValue } from '../models/json-value.ts';
import { shownElements } from '../models/collections/set-counted.ts';
import { alsoLost } from '../models/collections/wrong-element.ts';
import { elementOf, isNamed, type Proof } from './monitor.ts';
import type { Item, Swept } from './queue-sweep.ts';

/** How many of the values that dequeues of unknown outcome may have taken are named. */
const suspectsNamedMax = 5;

/** @param refused the operations on this queue that are recorded as failed */
export function proofOfSweep(
  swept: Swept,
  failed: Operation,
  operations: readonly Operation[],
  refused: readonly Operation[],
): Proof {
  const { failedItem } = swept;
  const isEnqueued = failedItem !== null && failedItem.enqueue.invokedAt <= failed.completedAt;
  return failed.value === null || isEnqueued
    ? obstructed(swept, failed)
    : withoutSource(failed, operations, refused);
}

/** The dequeue returned a value that was not enqueued by then, or that another dequeue returned as well. */
function withoutSource(
  failed: Operation,
  operations: readonly Operation[],
  refused: readonly Operation[],
): Proof {
  const name = shownValue(failed.value);
  const isSource = (o: Operation): boolean =>
    isNamed(o, 'enqueue') && isSameValue(elementOf(o), failed.value);
  const enqueue = operations.find(isSource);
  if (enqueue !== undefined && enqueue.invokedAt <= failed.completedAt) {
    const isRival = (o: Operation): boolean =>
      o !== failed &&
      !isNamed(o, 'enqueue') &&
      o.invokedAt <= failed.invokedAt &&
      isSameValue(o.value, failed.value);
    const history = [enqueue, operations.find(isRival)!, failed];
    const sentence = `${name} was enqueued once, but two dequeues return it`;
    return { element: { sentence, operations: history }, history };
  }
  const why =
    enqueue !== undefined
      ? '. Its enqueue was invoked only later'
      : refused.some(isSource)
        ? '. Its enqueue is recorded as failed'
        : '';
  const history = enqueue === undefined ? [failed] : [failed, enqueue];
  const sentence = `${name} had not been enqueued, but the dequeue returns it${why}`;
  return { element: { sentence, operations: history }, history };
}

/** The dequeue could not take effect, because values that nothing had removed were in its way. */
function obstructed({ failedItem, present, removals }: Swept, failed: Operation): Proof {
  /** A value whose enqueue returned before this time had to leave the queue before the dequeue. */
  const dueBefore = (failedItem?.enqueue ?? failed).invokedAt;
  const isDue = (item: Item): boolean => item.enqueue.completedAt < dueBefore;
  // The oldest value may have arrived during a dequeue that found nothing. Older ones cover the time before.
  const chain = [present[0]!];
  while (!isDue(chain.at(-1)!)) chain.push(chain.at(-1)!.behind!);
  chain.reverse();
  // If no response shows one of these values, the proof must show that no dequeue can have taken it.
  const spent = chain.some((item) => item.dequeue === null)
    ? removals.flatMap(({ dequeue, item }) => (dequeue.outcome === 'ok' ? [] : [item!]))
    : [];
  const others = present.slice(1).filter((item) => isDue(item) && !item.isDequeueInvoked);
  const words =
    chain.length === 1
      ? skipped(chain[0]!, failedItem, spent, others)
      : { sentence: neverEmpty(chain, spent), isCapitalized: true as const };
  const named = failedItem === null ? chain : [...chain, failedItem];
  const history = [...new Set([...[...named, ...spent].flatMap(operationsOf), failed])];
  const isLong = spent.length > suspectsNamedMax;
  const listed = isLong ? [...new Set([...named.flatMap(operationsOf), failed])] : history;
  return { element: { ...words, operations: listed }, history };
}

/**
 * @param returned the value that the dequeue returned in its place; null if it found nothing
 * @param spent the values on which the dequeues of unknown outcome were spent, which are all older
 * @param others more values that had to leave the queue before the dequeue, and did not
 */
function skipped(
  item: Item,
  returned: Item | null,
  spent: readonly Item[],
  others: readonly Item[],
): Pick<WrongElement, 'sentence' | 'lost'> {
  const name = shownValue(valueOf(item));
  const wrong = `the dequeue ${returned === null ? 'finds nothing' : `returns the later ${shownValue(valueOf(returned))}`}`;
  const also = alsoLost(others.map(valueOf));
  const lost = { element: valueOf(item), shownBy: item.enqueue, overtakenBy: returned?.enqueue };
  if (spent.length === 0) {
    const later = item.dequeue === null ? '' : `. The dequeue that returns ${name} was invoked only later`;
    return {
      sentence: `${name} was enqueued and not taken out, but ${wrong}${later}${also}`,
      lost: { ...lost, remarks: (later || `. The element ${name} had not been taken out`) + also },
    };
  }
  const suspects = shownElements(spent.slice(-suspectsNamedMax).map(valueOf));
  const older = spent.length > suspectsNamedMax ? `…, ${suspects}` : suspects;
  const tooFew = `. ${unknownDequeues(spent)} cannot have taken both ${name} and ${counted(spent.length, 'older missing value')} (${older})`;
  return {
    sentence: `${name} was enqueued and no dequeue returns it, but ${wrong}${tooFew}${also}`,
    lost: { ...lost, remarks: `. No dequeue returned ${name}${tooFew}${also}` },
  };
}

function neverEmpty(chain: readonly Item[], spent: readonly Item[]): string {
  const assuming =
    spent.length === 0
      ? ''
      : `, or an older value. ${unknownDequeues(spent)} cannot have taken all of them in time`;
  return `The dequeue finds nothing, but at each moment of it the queue held one of ${shownElements(chain.map(valueOf))}${assuming}`;
}

function unknownDequeues(spent: readonly Item[]): string {
  return `The ${spent.length === 1 ? 'dequeue' : `${spent.length} dequeues`} of unknown outcome`;
}

function valueOf({ enqueue }: Item): unknown {
  return elementOf(enqueue);
}

function operationsOf({ enqueue, dequeue, takenBy }: Item): readonly Operation[] {
  const removal = dequeue ?? takenBy;
  return removal === null ? [enqueue] : [enqueue, removal];
}
