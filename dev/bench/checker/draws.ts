/** Marsaglia's 32-bit xorshift, which is cheap compared with the checker. */
export function draws(): (bound: number) => number {
  let x = 0x9e3779b9;
  return (bound) => {
    x ^= x << 13;
    x >>>= 0;
    x ^= x >>> 17;
    x ^= x << 5;
    x >>>= 0;
    return x % bound;
  };
}
