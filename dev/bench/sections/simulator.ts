/** Measures what the simulator costs without a system: for each event, and for each world. */
import { runBareLoop } from '../../../sim/bare-loop.ts';
import { standardChaosLasting } from '../../../scenarios/catalogue/standard-chaos.ts';
import { runSeeds } from '../pass.ts';
import { figuresOf, ratePerSecond, sized } from '../section.ts';
import type { Measured, Measuring } from '../section.ts';

export const name = 'simulator';
export const about =
  'The simulator alone: its event loop with 1,000 pending events (schedule, take, one random draw, hash), and setting up a world of five nodes with its plan and properties.';

export async function measure(measuring: Measuring): Promise<Measured> {
  const events = sized(measuring, 2_000_000);
  const worlds = sized(measuring, 200);
  const shortest = standardChaosLasting(1);
  const loop = (): number => ratePerSecond(events, events, 0, () => void runBareLoop(events));
  const setUp = (): number => (runSeeds(shortest, worlds).wallS * 1e3) / worlds;
  return {
    figures: await figuresOf(measuring, [
      ['bare-loop', 'the event loop', 'eventsPerSecond', loop],
      ['set-up', 'a world set up', 'wallMsPerWorld', setUp],
    ]),
  };
}
