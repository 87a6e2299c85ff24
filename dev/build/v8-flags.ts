/** V8 settings for the processes of tests. Together they save about a fifth of the CPU time. */

/** Node has four threads for garbage collection and compilation. They cost time if all cores are busy. */
export const fewThreads = '--v8-pool-size=1';

/** A short test ends before the optimizer has paid for its work. */
export const optimizeLess = ['--no-turbo-inlining'];

/** `scenarios/engine/campaign/engine.ts` explains most of these. */
const forManyWorlds = [
  '--no-allocation-site-pretenuring',
  '--max-valid-polymorphic-map-count=16',
  '--wasm-tiering-budget=40000000',
  '--min-semi-space-size=32',
  '--max-semi-space-size=32',
  '--no-flush-bytecode',
  fewThreads,
];

export const forShortTests = [...forManyWorlds, ...optimizeLess];
export const forSweeps = forManyWorlds;
