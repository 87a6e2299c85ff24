/** Even a frequent event counts as over only after this much silence. */
const QUIET_LEAST_US = 3_000_000;
const GAPS = 3;
/** Events that are this close count as one. */
const BURST_US = 100_000;

/**
 * Whether something that came at these times may come again.
 * @param quietMaxUs after so long a pause it is over
 */
export function keepsComing(timesUs: readonly number[], nowUs: number, quietMaxUs: number): boolean {
  const lastUs = timesUs.at(-1);
  const beforeUs = timesUs.findLast((us) => us < lastUs! - BURST_US);
  if (lastUs === undefined || beforeUs === undefined) return false;
  return nowUs - lastUs < Math.min(quietMaxUs, Math.max(QUIET_LEAST_US, GAPS * (lastUs - beforeUs)));
}
