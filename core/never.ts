/** The time of a deadline that never comes. It is an integer, because times reach hashes. */
export const never = Number.MAX_SAFE_INTEGER;
