/** The clock and the counters of `node:perf_hooks`. */
import type { Binding } from '../../engine/binding.ts';
import type { Guest } from '../../program/guest.ts';

export function makePerformance(guest: Guest, real: Binding): Binding {
  const { observerCounts, milestones } = real as {
    readonly observerCounts: Uint32Array;
    readonly milestones: Float64Array;
  };
  return {
    now: () => guest.uptimeUs() / 1000,
    milestones: new Float64Array(milestones.length),
    observerCounts: new Uint32Array(observerCounts.length),
    setupObservers() {},
    // The seed does not control garbage collection.
    installGarbageCollectionTracking() {},
    removeGarbageCollectionTracking() {},
    updateGarbageCollectionTracking() {},
    loopIdleTime: () => 0,
    uvMetricsInfo: () => [0, 0, 0],
  };
}
