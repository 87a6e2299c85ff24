/** Results store these names, or hand them to users, so they keep an older word for "check". */

/** The section of the counters that says how many things each property has checked. */
export const CHECKED_SECTION = 'judged';
/** The section with the properties that need no warning if they have checked nothing. */
export const MAY_CHECK_NOTHING_SECTION = 'may-judge-nothing';

/** The number of answers that a session guarantee has not checked. */
export function uncheckedAnswersOf(result: { readonly unjudged: number }): number {
  return result.unjudged;
}

export function uncheckedAnswersField(count: number): { readonly unjudged: number } {
  return { unjudged: count };
}
