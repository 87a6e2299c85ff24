/** Timer key of the load; clients use 0 … 59. */
export const LOAD_TIMER = 63;
/** Timer key of calls that a fault repeats. */
export const REPEAT_TIMER = 60;
/** Timer key of calls after the healing. */
export const AFTERWARDS_TIMER = 61;
