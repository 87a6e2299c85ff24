/** The condition of a race as a sentence. */
import { formatMoment, type Moment } from '../../../reports/programs/moments.ts';
import type { Letters } from '../../../reports/programs/steps.ts';
import type { Order } from './order.ts';

/** The ids of the lines that the sentence names, the deciding one first. */
export function namedIn(order: Order, after: Order | null): readonly string[] {
  const orders = after === null || isMirror(order, after) ? [order] : [order, after];
  return orders.flatMap(({ first, second }) => [first.line.id, second.line.id]);
}

/** @param after the other edge of the window */
export function raceWords(
  { first, second }: Order,
  after: Order | null,
  letters: Letters,
): readonly [fails: string, passes: string] {
  const say = (moment: Moment): string => formatMoment(moment, letters);
  const plain = `${say(first)} before ${say(second)}`;
  const later = 'that happened later';
  if (after === null) return [plain, later];
  if (after.second.id === first.id)
    return [`${say(first)} after ${say(after.first)} and before ${say(second)}`, later];
  if (after.first.id === second.id)
    return [`${say(second)} after ${say(first)} and before ${say(after.second)}`, 'that happened earlier'];
  if (isMirror({ first, second }, after)) return [`the two overlapped so that ${plain}`, later];
  return [
    `${plain}, and ${say(after.first)} before ${say(after.second)}`,
    'the first of these happened later',
  ];
}

/** Two calls of one kind race in both directions. */
function isMirror(a: Order, b: Order): boolean {
  const isAlike = (one: Moment, other: Moment): boolean =>
    one.phase === other.phase && one.line.shape === other.line.shape;
  return isAlike(a.first, b.first) && isAlike(a.second, b.second);
}
