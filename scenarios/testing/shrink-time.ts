/** Decides how long a failing test may spend on shrinking and on experiments. */

/** For programs, if the test has no timeout that is known. */
const standardMs = 60_000;
/** Protocols shrink fast, and have no experiments. */
const protocolMs = 2_000;
/** The rest is for the last run and for the page. */
const shareOfTimeLeft = 0.8;

export interface ShrinkTime {
  /** Wall time; 0: none is left. */
  readonly ms: number;
  /** The user has set it, so only the time limits the experiments, and not their standard number of runs. */
  readonly isAsked: boolean;
}

export interface TimeSources {
  /** The option of `expectHolds`. */
  readonly shrinkMs: number | undefined;
  readonly environment: { readonly [name: string]: string | undefined };
  /** Until the timeout of the test; null: not known. */
  readonly leftMs: number | null;
  readonly isSlow: boolean;
}

/** Null if nobody wants it. `STORMGLASS_SEED` alone asks for the whole run. */
export function shrinkTime({ shrinkMs, environment, leftMs, isSlow }: TimeSources): ShrinkTime | null {
  const { STORMGLASS_SEED: seed = '', STORMGLASS_SHRINK: shrink = '' } = environment;
  const ofEnvironment = /^(0|\d+s)$/.test(shrink) ? 1_000 * Number.parseInt(shrink, 10) : undefined;
  const asked = ofEnvironment ?? (seed === '' ? shrinkMs : 0);
  if (asked !== undefined) return asked === 0 ? null : { ms: asked, isAsked: true };
  const ms = leftMs === null ? standardMs : Math.max(0, shareOfTimeLeft * leftMs);
  return { ms: isSlow ? ms : Math.min(ms, protocolMs), isAsked: false };
}
