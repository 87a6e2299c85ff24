/** The timer keys that drive a client. The client itself uses 0 … 59, and its connections use 60. */

export const AFTERWARDS_TIMER = 61;
export const FINAL_CALLS_TIMER = 62;
export const LOAD_TIMER = 63;
