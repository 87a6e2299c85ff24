/** Formats times and durations with as many digits as are needed to distinguish them. */

/** Formats a time in microseconds, without its unit; and the unit. */
export interface Times {
  readonly unit: 's' | 'ms';
  format(us: number): string;
}

/**
 * Seconds with three digits. If some of these times differ by less than a millisecond: seconds with six
 * digits or, within the first second, milliseconds with three.
 */
export function timesFor(instants: readonly number[]): Times {
  const finite = instants.filter((us) => Number.isFinite(us)).sort((a, b) => a - b);
  const isFine = finite.some((us, i) => i > 0 && us > finite[i - 1]! && us - finite[i - 1]! < 1_000);
  const isEarly = (finite.at(-1) ?? 0) < 1_000_000;
  if (isFine && isEarly) return { unit: 'ms', format: (us) => (us / 1_000).toFixed(3) };
  if (isFine) return { unit: 's', format: (us) => (us / 1_000_000).toFixed(6) };
  // `toFixed` alone would round some halves down, unlike the timeline beside these times.
  return { unit: 's', format: (us) => (Math.round(us / 1_000) / 1_000).toFixed(3) };
}

/** A duration: `40 µs`, `5.5 ms`, `12 s`. */
export function lengthOf(us: number): string {
  if (us < 0.5) return 'less than 1 µs';
  if (us < 999.5) return `${Math.round(us)} µs`;
  if (us < 10_000_000) return `${Math.round(us) / 1_000} ms`;
  return `${Math.round(us / 1_000) / 1_000} s`;
}
