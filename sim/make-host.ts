/** Builds a host from the plan: its clock, its timers, and a disk that tells the world what it does. */
import { HostClock } from './clocks.ts';
import { SimDisk } from './disk/disk.ts';
import { FSYNCED } from './events.ts';
import { Host } from './host.ts';
import type { WorldPlan } from './plan.ts';
import type { Words } from './random/distributions.ts';
import type { Streams } from './random/random.ts';
import type { Scheduler } from './scheduler.ts';
import type { Fleet } from './supervisor.ts';
import { HostTimers } from './timers.ts';
import type { World } from './world.ts';

/**
 * Monotonic clocks start at random values below this, in microseconds, so that those of two hosts cannot be
 * compared. Instants below 2^31 stay small integers in V8.
 */
const ORIGIN_BOUND_US = 100_000_000;

/**
 * For `DiskPlan.tears`: every question whether something survives is answered by the first choice, which is
 * no.
 */
const nothingSurvives: Words = { int32: () => 0, u32: () => 0, below: () => 0, between: (min) => min };

export function makeHost(
  id: number,
  world: World,
  streams: Streams,
  scheduler: Scheduler,
  fleet: Fleet,
): Host {
  const { plan } = world;
  const clockPlan = plan.clocks[id] as WorldPlan['clocks'][number];
  const origin = streams.of(`0/clock/${id}`).below(ORIGIN_BOUND_US);
  const clock = new HostClock(clockPlan.driftPpm, clockPlan.wallOffsetUs, origin);
  const timers = new HostTimers(id, clock, scheduler);
  const disk = new SimDisk(
    plan.disk.fsync,
    streams.ofDelays(`0/disk/${id}`),
    plan.disk.tears === false ? nothingSurvives : streams.of(`0/disk/${id}/tear`),
    {
      nowUs: () => world.nowUs,
      fsyncStarted(request, doneAtUs, file, length) {
        const { nowUs, episodes } = world;
        scheduler.schedule(doneAtUs, FSYNCED, id, request, 0, null);
        if (host.touches.any) host.touches.meets('syncing', nowUs);
        world.observe(host, { kind: 'fsyncStarted', file, length });
        if (nowUs >= episodes.fsyncsCountFromUs) episodes.fsyncStarted(id, nowUs);
      },
      fsyncMoved: (request, doneAtUs) => scheduler.schedule(doneAtUs, FSYNCED, id, request, 0, null),
      refused(file, { code }) {
        host.touches.meets('full', world.nowUs);
        world.observe(host, { kind: 'diskRefused', file, code });
      },
      failed: (file, call) => world.observe(host, { kind: 'diskRefused', file, code: 'EIO', call }),
      renamed: () => world.episodes.renamed(id, world.nowUs),
    },
    plan.atlas?.includes(id) === true ? (plan.disk.rotsAtOnce ?? '') : null,
    plan.disk.tears !== 'ends',
    plan.disk,
  );
  const host: Host = new Host(id, clock, timers, disk, streams, fleet.of(id));
  return host;
}
