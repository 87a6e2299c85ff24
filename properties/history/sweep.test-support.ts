/** How many of these histories a test compares: all in sweeps.long.test.ts, and a fifth in `npm test`. */
export const sweep = (histories: number): number =>
  process.env['STORMGLASS_SWEEP'] === 'all' ? histories : histories / 5;
