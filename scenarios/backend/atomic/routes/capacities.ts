/**
 * Makes capacities small. A race for a place shows only at the last one. If a user may take only one place,
 * the two users of the walk cannot fill more than two.
 */
import type { HttpCall } from '../../services/http-calls.ts';
import { slotsOf, withSlot, type Style } from './drafts.ts';

/** `capacity`, `totalSeats`, `max_uses`, `memberLimit`, but not `maxPrice` or `creditLimit`. */
const CAPACITY = /capacity|(seat|place|spot|slot)s$|^max.*s$|(user|member|seat|usage)s?_?limit$/i;

/**
 * Puts a copy with small capacities before each draft that has any. The draft stays, because the service may
 * refuse the copy. Large drafts get two places, because the maker of a thing may take the first one.
 */
export function withSmallCapacities(drafts: readonly HttpCall[], style: Style): readonly HttpCall[] {
  return drafts.flatMap((draft) => {
    const small = withCapacity(draft, style === 'large' ? 2 : 1);
    return small === draft ? [draft] : [small, draft];
  });
}

function withCapacity(draft: HttpCall, places: number): HttpCall {
  return slotsOf(draft)
    .filter(({ at, name }) => at[0] === 'body' && at.at(-1) === name && CAPACITY.test(name))
    .reduce((call, slot) => {
      const { minimum = places, enum: choices } = draft.limits?.[slot.name] ?? {};
      const least = Math.max(places, minimum);
      const isLarger = typeof slot.drawn === 'number' && slot.drawn > least;
      return isLarger && choices === undefined ? withSlot(call, slot, least) : call;
    }, draft);
}
