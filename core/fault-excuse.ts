/**
 * The failures of correct programs that a fault excuses. `healthy()` reports none of them.
 *
 * - `nothing`: a correct program does not notice the fault.
 * - `message-delay`: each message is later by the episode's `amount`, in µs. `host-delay`: a host stands
 *   still for the length of the episode. A short delay only makes calls slower; a long one may fail them.
 * - `failed-calls`: calls may fail for a while, but no connection breaks.
 * - `restarts`: programs get SIGTERM and start again, so their connections close.
 * - `broken-connections`: a connection that it broke may fail a call at any later time.
 */
export type FaultExcuse =
  | 'nothing'
  | 'message-delay'
  | 'host-delay'
  | 'failed-calls'
  | 'restarts'
  | 'broken-connections';
