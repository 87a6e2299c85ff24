/**
 * The only limits on the real time of tests. They end what hangs, and say nothing about speed: a busy machine
 * can make any step many times slower, so a test with a shorter limit of its own fails by chance.
 */

/** The limit of a test or a hook. */
export const testMs = 240_000;

/** In `.ci/long` a test shares the cores with other sweeps, and can take five times as long as alone. */
export const longTestMs = 1_200_000;

/**
 * The limit of one wait within a test, such as a poll or a child process. It ends before the test does, so
 * that the failure says what the test was waiting for.
 */
export const waitMs = 200_000;
