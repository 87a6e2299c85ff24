/** The delay before a server restarts after its disk failed. */
export const RESTART_MS = 1_000;
