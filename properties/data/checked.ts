/** Sections of a result's counters that show whether the properties had work. */

/** Says how many things each property has checked. */
export const CHECKED_SECTION = 'checked';
/** Lists the properties that need no warning if they have checked nothing. */
export const MAY_CHECK_NOTHING_SECTION = 'may-check-nothing';
