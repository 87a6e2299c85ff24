/**
 * How many numbers from 0 on, below `count`, pass the test. It must be false for all numbers after the first
 * that fails.
 */
export function countWhile(count: number, passes: (i: number) => boolean): number {
  let low = 0;
  let high = count;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (passes(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}
