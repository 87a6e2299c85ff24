/** V8 settings for the processes of tests. Together they save about a fifth of the CPU time. */

/** Node has four threads for garbage collection and compilation. They cost time if all cores are busy. */
export const fewThreads = '--v8-pool-size=1';

/** Later versions have no such flag, but a cheaper compiler for code that is only warm. */
const optimizeLater = process.versions.node.startsWith('20.') ? ['--interrupt-budget=600000'] : [];

/** The first three are those of a campaign (`scenarios/engine/campaign/engine.ts` says why). */
export const forSweeps = [
  '--no-allocation-site-pretenuring',
  '--max-valid-polymorphic-map-count=16',
  '--wasm-tiering-budget=40000000',
  '--min-semi-space-size=32',
  '--max-semi-space-size=32',
  '--no-flush-bytecode',
  fewThreads,
  ...optimizeLater,
];

/** A short test ends before inlining has paid for its compilation. */
export const forShortTests = [...forSweeps, '--no-turbo-inlining'];
