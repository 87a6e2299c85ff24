/**
 * Measures the time to elect a leader. All times are virtual and decided by seeds, so the figures are the
 * same on every machine.
 *
 * Network and disks are those of standard-chaos (0.3–1 ms with a tail of 2 % up to 20 ms more, 1 % loss, 1 %
 * duplicates; fsyncs of 0.1–1 ms). Clocks drift within 1 %. There are no clients. All servers start at 0.
 * About two seconds later, at a time drawn within one heartbeat, the leader crashes and stays down.
 */
import { timings } from '../../../core/errors.ts';
import type { Envelope, ObservationOf } from '../../../core/observe.ts';
import { raftSafety } from '../../../properties/index.ts';
import type { Nemesis } from '../../../sim/faults/faults.ts';
import { leaderCrash } from '../../../sim/faults/nemesis/crashes.ts';
import { selected } from '../../../sim/faults/targets.ts';
import { scenario } from '../../../scenarios/engine/author/define.ts';
import { steadyReplica, steadyWorld } from '../../../scenarios/catalogue/standard-chaos.ts';
import { replica } from '../../../scenarios/replica/replica-system.ts';
import { runSeed } from '../../../scenarios/engine/run/run-seed.ts';
import type { Scenario } from '../../../scenarios/engine/author/scenario.ts';
import type { CoverageGoal } from '../../../scenarios/engine/author/coverage-goal.ts';
import { breathe } from '../section.ts';
import type { Distribution, Measured, Measuring } from '../section.ts';
import { binned, longSpreadOf } from '../spread.ts';

export const name = 'elections';
export const about =
  'Virtual ms from boot to a leader, and from the crash of a leader to the next leader and its first commit. One world for each seed: the figures are the same on every machine. ' +
  'Election timeouts of 150–300 ms, a network of 0.3–1 ms that loses a message in a hundred, fsyncs of 0.1–1 ms.';

const sizes = [3, 5] as const;
const CRASH_AT_US = 2_000_000;
const DURATION_MS = 6_000;
/** Number of worlds between two checks for an interruption. */
const WORLDS_A_BREATH = 25;
/**
 * Width of a histogram bin. Election timeouts are 150–300 ms: most elections end in the first half, split
 * votes take longer.
 */
const BIN_MS = 20;
const BINS = 48;

/** Virtual microseconds; `null` if it did not happen. */
interface Times {
  firstUs: number | null;
  failoverUs: number | null;
  servesUs: number | null;
}

/** The reported times with their labels. */
const kinds = [
  { id: 'first-election', label: 'first election', of: 'firstUs' },
  { id: 'failover', label: 'failover to leader', of: 'failoverUs' },
  { id: 'failover-to-commit', label: 'failover to commit', of: 'servesUs' },
] as const;

const theLeaderDies: Nemesis = {
  faults: [leaderCrash],
  drawEpisodes: ({ random }) => [
    {
      fault: leaderCrash.id,
      when: { atUs: CRASH_AT_US + random.below(timings.heartbeatUs) },
      durationUs: DURATION_MS * 1_000,
      target: selected('leader'),
      args: {},
    },
  ],
};

/** Records the times of a run. */
function stopwatch(times: Times): CoverageGoal {
  return {
    name: 'failed-over',
    sentence: 'A new leader was elected after a crash of the old one.',
    watch(hit) {
      let leader = -1;
      let diedAt = -1;
      const on = {
        leaderElected(_o: ObservationOf<'leaderElected'>, { at, node }: Envelope) {
          leader = node;
          times.firstUs ??= at;
          if (diedAt < 0 || times.failoverUs !== null) return;
          times.failoverUs = at - diedAt;
          hit();
        },
        crashed(_o: ObservationOf<'crashed'>, { at, node }: Envelope) {
          if (node === leader) diedAt = at;
        },
        committed({ leading }: ObservationOf<'committed'>, { at }: Envelope) {
          if (leading && times.failoverUs !== null) times.servesUs ??= at - diedAt;
        },
      };
      return { on: on as ReturnType<CoverageGoal['watch']>['on'] };
    },
  };
}

function worldOf(nodes: number, times: Times): Scenario {
  return scenario({
    name: `elections-${nodes}`,
    summary: 'A first election, and another one after the leader crashed.',
    nodes,
    clients: 0,
    durationMs: DURATION_MS,
    process: replica({ ...steadyReplica, readsAt: 'leader' }),
    ...steadyWorld,
    faults: [theLeaderDies],
    properties: raftSafety,
    coverageGoals: [stopwatch(times)],
  });
}

/** Runs the worlds of both sizes with seeds 1 … `seeds`. */
export async function measure(measuring: Measuring): Promise<Measured> {
  const { seeds, stop, onProgress } = measuring;
  const distributions: Distribution[] = [];
  const violations: string[] = [];
  for (const nodes of sizes) {
    const times: Times = { firstUs: null, failoverUs: null, servesUs: null };
    const world = worldOf(nodes, times);
    const all: Readonly<Times>[] = [];
    for (let seed = 1; seed <= seeds; seed += 1) {
      if (seed % WORLDS_A_BREATH === 1) {
        onProgress(`${nodes} servers, seed ${seed} of ${seeds}`);
        await breathe(stop);
      }
      Object.assign(times, { firstUs: null, failoverUs: null, servesUs: null });
      const { findings } = runSeed(world, seed);
      all.push({ ...times });
      for (const { property, message } of findings)
        violations.push(`${nodes} servers, seed ${seed}: ${property}: ${message}`);
    }
    for (const { id, label, of } of kinds) {
      const ms = all.flatMap((one) => (one[of] === null ? [] : [one[of] / 1_000]));
      distributions.push({
        id: `${id}-${nodes}`,
        label: `${label}, ${nodes} servers`,
        virtualMs: longSpreadOf(ms),
        missed: seeds - ms.length,
        histogramMs: binned(ms, BIN_MS, BINS),
      });
    }
  }
  return { distributions, violations };
}
