/**
 * Statistics of measurements: medians and quartiles, because the fastest run is too optimistic, and other
 * processes distort the mean.
 */
import { bin, max, min, quantile, range } from 'd3-array';

/** Quantiles of repeated measurements, in their unit. */
export interface Spread {
  readonly samples: number;
  readonly min: number;
  readonly p25: number;
  readonly median: number;
  readonly p75: number;
  readonly max: number;
}

/** … with the tail, for large numbers of measurements. */
export interface LongSpread extends Spread {
  readonly p90: number;
  readonly p99: number;
}

/** Number of values from `from` (included) to `to` (excluded); `to: null`: no upper limit. */
export interface Bin {
  readonly from: number;
  readonly to: number | null;
  readonly count: number;
}

/** Rounds to thousandths: further digits are noise, or below a microsecond of virtual time. */
function rounded(value: number | undefined): number {
  return Math.round((value ?? 0) * 1e3) / 1e3;
}

/** Quantiles are interpolated linearly; all are 0 if there are no values. */
export function spreadOf(values: readonly number[]): Spread {
  return {
    samples: values.length,
    min: rounded(min(values)),
    p25: rounded(quantile(values, 0.25)),
    median: rounded(quantile(values, 0.5)),
    p75: rounded(quantile(values, 0.75)),
    max: rounded(max(values)),
  };
}

export function longSpreadOf(values: readonly number[]): LongSpread {
  const { max: most, ...below } = spreadOf(values);
  return {
    ...below,
    p90: rounded(quantile(values, 0.9)),
    p99: rounded(quantile(values, 0.99)),
    max: most,
  };
}

/**
 * Counts values in bins of equal width from 0 on. The last bin also has all larger values.
 * @param bins number of bins
 */
export function binned(values: readonly number[], width: number, bins: number): readonly Bin[] {
  const end = width * bins;
  const within = values.map((value) => Math.min(value, end - width / 2));
  const counts = bin()
    .domain([0, end])
    .thresholds(range(width, end, width))(within)
    .map((bucket) => bucket.length);
  return counts.map((count, i) => ({
    from: i * width,
    to: i === bins - 1 ? null : (i + 1) * width,
    count,
  }));
}
