/** The condition of a race as a sentence. */
import { formatMoment, type Moment } from '../../../reports/story/programs/moments.ts';
import type { Letters } from '../../../reports/story/programs/steps.ts';
import { formatEvidence, type Evidence } from './evidence.ts';
import type { Order } from './order.ts';

/** The ids of the lines that the sentence names, the deciding one first. */
export function namedIn(order: Order, after: Order | null): readonly string[] {
  const orders = after === null || isMirror(order, after) ? [order] : [order, after];
  return orders.flatMap(({ first, second }) => [first.line.id, second.line.id]);
}

/** @param after the other edge of the window */
export function raceSentence(
  evidence: Evidence,
  { first, second }: Order,
  after: Order | null,
  letters: Letters,
): string {
  const say = (moment: Moment): string => formatMoment(moment, letters);
  const plain = `${say(first)} before ${say(second)}`;
  const later = 'in which that happened later';
  if (after === null) return formatEvidence(evidence, plain, later);
  if (after.second.id === first.id)
    return formatEvidence(
      evidence,
      `${say(first)} after ${say(after.first)} and before ${say(second)}`,
      later,
    );
  if (after.first.id === second.id) {
    const when = `${say(second)} after ${say(first)} and before ${say(after.second)}`;
    return formatEvidence(evidence, when, 'in which that happened earlier');
  }
  if (isMirror({ first, second }, after))
    return formatEvidence(evidence, `the two overlapped so that ${plain}`, later);
  const both = `${plain}, and ${say(after.first)} before ${say(after.second)}`;
  return formatEvidence(evidence, both, 'in which the first of these happened later');
}

/** Two calls of one kind race in both directions. */
function isMirror(a: Order, b: Order): boolean {
  const isAlike = (one: Moment, other: Moment): boolean =>
    one.phase === other.phase && one.line.shape === other.line.shape;
  return isAlike(a.first, b.first) && isAlike(a.second, b.second);
}
