/** The functions of standard-chaos that take most time. */
import { standardChaosLasting } from '../../../scenarios/catalogue/standard-chaos.ts';
import { runSeeds } from '../pass.ts';
import type { Pass } from '../pass.ts';
import { profileOf } from '../profile.ts';
import { breathe, sized } from '../section.ts';
import type { Measured, Measuring } from '../section.ts';
import { chaosMs, chaosSeeds } from './standard-chaos.ts';

export { nodeFlags } from './standard-chaos.ts';
export const name = 'profile';
export const about =
  'The functions of standard-chaos that take most time, without the functions that they call.';

const ENTRIES = 10;

export async function measure(measuring: Measuring): Promise<Measured> {
  const world = standardChaosLasting(sized(measuring, chaosMs));
  measuring.onProgress('warming up');
  await breathe(measuring.stop);
  runSeeds(world, chaosSeeds);
  let pass: Pass | undefined;
  const entries = profileOf(() => void (pass = runSeeds(world, chaosSeeds)), ENTRIES);
  const { results, wallS } = pass!;
  const nsPerEvent = (wallS * 1e9) / results.reduce((all, { events }) => all + events, 0);
  return {
    notes: entries.map(
      ({ where, share }) =>
        `${(share * 100).toFixed(1)} %, ${(share * nsPerEvent).toFixed(0)} ns an event: ${where}`,
    ),
  };
}
