/** Draws what links and clocks do without any fault. */
import { driftOf } from '../../../sim/faults/nemesis/clocks.ts';
import type { ClockPlan, DelaySpec, Episode, NetworkPlan, WorldPlan } from '../../../sim/plan.ts';
import type { Stream } from '../../../sim/random/random.ts';
import { startOf } from './plan-parts.ts';
import type { Conditions } from './system-kind.ts';

/** Default delay of a message: 0.3–1 ms, one in 50 up to 20 ms more. */
const usualDelay: DelaySpec = { minUs: 300, maxUs: 1_000, tailPpm: 20_000, tailMaxUs: 20_000 };
/** Wall clocks start near this time. */
const EPOCH_US = 1_700_000_000_000_000;

/** All rates are always drawn, so that the stream stays the same. */
export function drawNetwork(
  given: Partial<NetworkPlan>,
  { ratePpm }: Conditions,
  random: Stream,
): NetworkPlan {
  const lossPpm = random.between(0, ratePpm);
  const duplicationPpm = random.between(0, ratePpm);
  const reorderPpm = random.between(0, ratePpm);
  return { delay: usualDelay, lossPpm, duplicationPpm, reorderPpm, reorderMaxUs: 20_000, ...given };
}

/** How much the clocks may drift by themselves. Within ρ there is room for episodes that change a rate. */
export function driftBound(driftPpm: number, rhoPpm: number, episodes: readonly Episode[]): number {
  let change = 0;
  for (const episode of episodes) change = Math.max(change, Math.abs(driftOf(episode)));
  return Math.max(0, Math.min(driftPpm, rhoPpm - change));
}

export function drawClocks(
  hosts: number,
  boundPpm: number,
  { offsetUs }: Conditions,
  random: Stream,
): ClockPlan[] {
  const clocks: ClockPlan[] = [];
  for (let host = 0; host < hosts; host += 1) {
    const driftPpm = random.between(-boundPpm, boundPpm);
    const wallOffsetUs = EPOCH_US + random.between(-offsetUs, offsetUs);
    clocks.push({ driftPpm, wallOffsetUs });
  }
  return clocks;
}

/** Whether the plan keeps every clock within ρ. */
export function driftStaysWithin(plan: WorldPlan, rhoPpm: number): boolean {
  const drifts = plan.episodes.filter((episode) => driftOf(episode) !== 0);
  return plan.clocks.every((clock, host) => {
    // A selector may choose any server, and a trigger may fire at any time after it is armed.
    const mine = drifts.filter(({ target }) =>
      'hosts' in target ? target.hosts.includes(host) : host < plan.servers,
    );
    return [null, ...mine].every((start) => {
      let up = clock.driftPpm;
      let down = clock.driftPpm;
      for (const episode of mine) {
        if (start === null || !overlaps(episode, startOf(start))) continue;
        up += Math.max(0, driftOf(episode));
        down += Math.min(0, driftOf(episode));
      }
      return up <= rhoPpm && down >= -rhoPpm;
    });
  });
}

function overlaps(episode: Episode, instant: number): boolean {
  const from = startOf(episode);
  const to = 'atUs' in episode.when ? from + episode.durationUs : Infinity;
  return from <= instant && instant < to;
}
