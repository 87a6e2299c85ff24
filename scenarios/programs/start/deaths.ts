/** Tells a crash loop from a failed start that a restart cures. */
import { group } from 'd3-array';
import { GIVES_UP_US } from '../../../properties/programs/services/streaks.ts';

/** A program has failed before it took any request. */
export interface Death {
  readonly host: number;
  readonly atUs: number;
  /** `api-1 failed: no licence` */
  readonly message: string;
  /** Its place, its last lines, and advice. */
  readonly details: readonly string[];
}

/** Each start of a large program takes seconds of the processor. A long pause needs fewer of them. */
export const RESTART_MS = 6_000;

/** The deaths of each host that has died twice or more, and has not stayed up for longer since. */
export function loopsIn(deaths: readonly Death[], nowUs: number): readonly (readonly Death[])[] {
  return [...group(deaths, ({ host }) => host).values()].filter((own) => {
    const [before, last] = own.slice(-2);
    return before !== undefined && last !== undefined && nowUs - last.atUs <= 2 * (last.atUs - before.atUs);
  });
}

/**
 * Whether further restarts are in vain. Ask right after a death: later, the next start may have worked.
 * @param isOtherStarting another program does not listen yet, and these may depend on it
 */
export function isCrashLoop(deaths: readonly Death[], nowUs: number, isOtherStarting: boolean): boolean {
  // `no-crashes` only warns of a loop that ends sooner.
  const patienceUs = isOtherStarting ? 2 * GIVES_UP_US : GIVES_UP_US;
  return loopsIn(deaths, nowUs).some((own) => own.at(-1)!.atUs - own[0]!.atUs >= patienceUs);
}
