/**
 * Logarithms and powers. Those of `Math` differ in their last digit between versions of Node, so these are
 * computed with whole numbers, and rounded once.
 */

/** A fixed-point number has this many bits after its point. */
const BITS = 160n;
const ONE = 1n << BITS;
const LN2 = lnNearOne(2n * ONE);
const LN10 = fixedLn(10);

export function ln(value: number): number {
  return isOrdinary(value) ? Number(fixedLn(value)) / Number(ONE) : Math.log(value);
}

export function log10(value: number): number {
  return isOrdinary(value) ? Number((fixedLn(value) << BITS) / LN10) / Number(ONE) : Math.log10(value);
}

export function exp(value: number): number {
  return Number.isFinite(value) ? expOfProduct(ONE, value) : Math.exp(value);
}

/** @param exponent is not whole */
export function pow(base: number, exponent: number): number {
  return isOrdinary(base) && Number.isFinite(exponent)
    ? expOfProduct(fixedLn(base), exponent)
    : base ** exponent;
}

/** For all other numbers, the standard fixes the result. */
function isOrdinary(value: number): boolean {
  return value > 0 && value < Infinity;
}

/** The value is `digits * 2 ** shift`. */
function binaryOf(value: number): { digits: bigint; shift: bigint } {
  let [whole, shift] = [value, 0n];
  for (; !Number.isInteger(whole); shift -= 1n) whole *= 2;
  return { digits: BigInt(whole), shift };
}

function fixedLn(value: number): bigint {
  const { digits, shift } = binaryOf(value);
  const highest = BigInt(digits.toString(2).length - 1);
  return lnNearOne((digits << BITS) >> highest) + (shift + highest) * LN2;
}

/** From 1 to 2, by the series of `2 * atanh((x - 1) / (x + 1))`. */
function lnNearOne(value: bigint): bigint {
  const ratio = ((value - ONE) << BITS) / (value + ONE);
  let sum = 0n;
  for (let [power, n] = [ratio, 1n]; power > 0n; n += 2n) {
    sum += power / n;
    power = (power * ratio * ratio) >> (2n * BITS);
  }
  return 2n * sum;
}

function expOfProduct(fixed: bigint, factor: number): number {
  const { digits, shift } = binaryOf(factor);
  const product = (fixed * digits) << shift;
  const doublings = product / LN2;
  if (doublings > 1_100n || doublings < -1_100n) return doublings > 0n ? Infinity : 0;
  const rest = product - doublings * LN2;
  let sum = 0n;
  for (let [term, n] = [ONE, 1n]; term !== 0n; n += 1n) {
    sum += term;
    term = (term * rest) / (n * ONE);
  }
  // Two steps, because a double may have no room for the whole power of two.
  const scaled = (value: number, by: bigint): number =>
    by < 0n ? value / Number(1n << -by) : value * Number(1n << by);
  return scaled(scaled(Number(sum) / Number(ONE), doublings / 2n), doublings - doublings / 2n);
}
