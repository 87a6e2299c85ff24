/** Many short worlds in one process. */
import { standardChaosLasting } from '../../../scenarios/catalogue/standard-chaos.ts';
import { heapFlags, runManyWorlds } from '../live-heap.ts';
import type { Measured, Measuring } from '../section.ts';

export const name = 'many-worlds';
export const about =
  'A thousand worlds of 10 virtual seconds of standard-chaos in one process. The live heap must not grow.';
export const nodeFlags = heapFlags;

export async function measure(measuring: Measuring): Promise<Measured> {
  return { figures: await runManyWorlds(measuring, standardChaosLasting(10_000)) };
}
