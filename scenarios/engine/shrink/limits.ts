/** Limits of shrinking, apart from its code: the main thread needs them without the simulator. */

/** Events of all runs together: about ten seconds on one core. */
export const standardEventsMax = 12_000_000;
/** For `stormglass shrink`: about a minute on one core. */
export const thoroughEventsMax = 60_000_000;
/**
 * A run that waits for something until its end has mostly idle timers, which cost this much less than other
 * events.
 */
export const IDLE_DISCOUNT = 3;
