/** The last lines of a bare `stormglass`. Its campaign passes, so these commands make a failure. */
export const tour = [
  'To see a failure, plant a bug: a deposed leader goes on serving reads.',
  '  Replay a failing seed:',
  '    npx stormglass replay planted/read-by-role --seed 2',
  '  Shrink it, and open its linearizability report:',
  '    npx stormglass run planted/read-by-role --seed 2',
  '    npx stormglass show 1 --open',
] as const;
