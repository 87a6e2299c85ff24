/** V8 settings for a process that runs many worlds. */
import { setFlagsFromString } from 'node:v8';
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads';

/** Tells workers that the process is ours. */
const IS_TUNED = 'stormglass: the engine is tuned';
/** Express with a few drivers has some hundred files, and NestJS with an ORM has thousands. */
const FILES = { some: 200, many: 1_000 };

/** In megabytes for each of two halves. */
export const largeFromTheBeginning = '--min-semi-space-size=16';

/**
 * Always allocates new objects in the young generation, in the whole process, from its first worker on. By
 * default V8 learns which places in the code create long-lived objects, and allocates those in the old
 * generation. The objects of a world live as long as the world, so V8 learns that for worlds. But a dead old
 * object keeps everything that it refers to alive until the next full collection. Hundreds of short worlds
 * were copied and promoted that way, which took half of the time to set up a world.
 *
 * Also remembers sixteen object shapes, not four, at each place that reads a field, because there are about
 * as many types of messages, commands and observations. Long worlds run a few per cent faster.
 *
 * Also gives workers a young generation that is large from the beginning. It would grow only after many
 * collections. Short worlds of services run a twentieth faster.
 *
 * Also optimizes only the hottest WebAssembly. Compiling the rest of a database costs more than it saves.
 *
 * Only for campaigns and benchmarks: a user's test runner and a server keep the defaults. More inlining (four
 * times V8's limit) made long worlds a ninth faster but campaigns a quarter slower, because most code that
 * they run is not optimized yet.
 */
export function tuneEngine(): void {
  setFlagsFromString('--no-allocation-site-pretenuring');
  setFlagsFromString('--max-valid-polymorphic-map-count=16');
  setFlagsFromString('--wasm-tiering-budget=400000000');
  // The heap of this thread exists already.
  setFlagsFromString(largeFromTheBeginning);
  setEnvironmentData(IS_TUNED, true);
}

/**
 * Adapts the settings of `tuneEngine` to the programs of a worker.
 * @param files how many of their files it has compiled
 */
export function tuneForPrograms(files: number): void {
  if (getEnvironmentData(IS_TUNED) !== true) return;
  // Each boot makes new shapes. With room for sixteen, V8 optimizes the same code again for as many boots.
  if (files === 1) setFlagsFromString('--max-valid-polymorphic-map-count=4');
  if (files === FILES.some) optimizeLater();
  // Each world leaves its programs as garbage. V8 would let the heap grow fourfold before it collects them.
  if (files === FILES.many) setFlagsFromString('--heap-growing-percent=30');
}

/**
 * Lets a function run ten times as long before V8 optimizes it. A large application has thousands of warm
 * functions, and each boot makes new classes, for which their optimized code does not fit. So the compiler
 * costs more than it saves. Small programs would get slower with this. The catalogue gains, because each of
 * its scenarios warms up other code.
 */
export function optimizeLater(): void {
  setFlagsFromString('--invocation-count-for-turbofan=30000');
}
