/**
 * Fault model: the rate of the monotonic clock drifts, and the drift may change but stays within the
 * scenario’s ρ. The monotonic clock never jumps. The wall clock jumps by hours in both directions, at any
 * time, so no decision may depend on it.
 */
import type { Fault, FaultControl, Nemesis } from '../faults.ts';
import type { Episode } from '../../plan.ts';
import { hosts } from '../targets.ts';
import { milliseconds } from './number-rules.ts';
import { limitable } from './only.ts';
import type { Only } from './only.ts';
import type { NumberRule } from './option-numbers.ts';
import { drawServer, drawWhole, onEachHost, startsAt, storm } from './storm.ts';
import type { Span } from './storm.ts';
import { optional, withDefault } from './option-schema.ts';
import type { OptionsOf } from './option-schema.ts';

function argument(episode: Episode, name: string): number {
  const value = episode.args[name];
  return typeof value === 'number' ? value : 0;
}

function shift(
  id: string,
  sentence: string,
  name: string,
  by: (control: FaultControl, host: number, amount: number) => void,
): Fault {
  return onEachHost(
    { id, sentence },
    (control, host, episode) => by(control, host, argument(episode, name)),
    (control, host, episode) => by(control, host, -argument(episode, name)),
  );
}

export const drift = shift(
  'drift',
  "A server's monotonic clock runs too fast or too slow, by up to the rate that the scenario sets.",
  'deltaPpm',
  (control, host, ppm) => control.drift(host, ppm),
);
export const wallJump = shift(
  'wall-jump',
  "A server's wall clock jumps, and jumps back later.",
  'deltaUs',
  (control, host, us) => control.jumpWall(host, us),
);

/** The drift that an episode adds to its hosts, in ppm; 0 for other faults. */
export function driftOf(episode: Episode): number {
  return episode.fault === drift.id ? argument(episode, 'deltaPpm') : 0;
}

const driftRate: NumberRule = {
  takes: 'a whole number of parts per million (5000 is 0.5 %)',
  example: 5_000,
  accepts: Number.isSafeInteger,
  doubt(ppm) {
    if (ppm < 0) return 'Clocks drift in both directions anyway. Leave out the sign.';
    return ppm < 1_000_000 ? undefined : 'A run fails if it slows a clock by 100 %. Write less than 1000000.';
  },
};

const driftingClocksOptions = {
  everyMs: withDefault<Span>([500, 2_000]),
  lastMs: withDefault<Span>([500, 5_000]),
  /** The largest change of a clock's rate, in parts per million (default 5,000). */
  ppm: withDefault(5_000, driftRate),
  /** The services or replicas that it may hit (default: all). */
  only: optional<Only>(),
};

/** The options of `driftingClocks()`. */
export interface DriftingClocksOptions extends OptionsOf<typeof driftingClocksOptions> {}

/** The clock of one server at a time changes its rate. */
export function driftingClocks(options: DriftingClocksOptions = {}): Nemesis {
  return limitable('driftingClocks()', options, driftingClocksOptions, ({ ppm, ...times }) =>
    storm({
      ...times,
      atOnceMax: 1,
      kinds: [
        startsAt(drift, 1, (context) => ({
          target: hosts(drawServer(context)),
          args: { deltaPpm: drawWhole([-ppm, ppm], context.random) },
        })),
      ],
    }),
  );
}

const jumpingWallClocksOptions = {
  everyMs: withDefault<Span>([500, 3_000]),
  lastMs: withDefault<Span>([200, 5_000]),
  /** How far wall clocks jump, in both directions (default up to an hour). */
  jumpMs: withDefault(3_600_000, milliseconds),
  /** The services or replicas that it may hit (default: all). */
  only: optional<Only>(),
};

/** The options of `jumpingWallClocks()`. */
export interface JumpingWallClocksOptions extends OptionsOf<typeof jumpingWallClocksOptions> {}

/**
 */
export function jumpingWallClocks(options: JumpingWallClocksOptions = {}): Nemesis {
  return limitable('jumpingWallClocks()', options, jumpingWallClocksOptions, ({ jumpMs, ...times }) =>
    storm({
      ...times,
      kinds: [
        startsAt(wallJump, 1, (context) => ({
          target: hosts(drawServer(context)),
          args: { deltaUs: drawWhole([-jumpMs, jumpMs], context.random) * 1_000 },
        })),
      ],
    }),
  );
}
