/** Timer key of the load; clients use 0 … 59. */
export const LOAD_TIMER = 63;
