/** The simulator's side of a stub: it decides and notes which requests the stub treats badly. */
import type { Random } from '../../../core/ports.ts';
import type { Guest } from '../../guest/index.ts';
import { currentRequest } from '../../guest/index.ts';
import { trialHere } from '../trial.ts';

export type StubFailure = 'error' | 'lost-answer' | 'late-answer';

export interface StubHost {
  /** A number in [0, 1). The stub's answers may call `Math.random`, which must not change these. */
  readonly random: () => number;
  /** The stub is about to treat the current request badly. @returns false if a trial spares the request */
  readonly fails: (how: StubFailure) => boolean;
}

/** Failures so far, by the random stream of their host, which stays the same across boots. */
const failures = new WeakMap<Random, number>();

export function makeStubHost(guest: Guest): StubHost {
  const { ports } = guest;
  return {
    random: () => (ports.randomFor?.('stub') ?? ports.random).below(2 ** 31) / 2 ** 31,
    fails(how) {
      const nth = (failures.get(ports.random) ?? 0) + 1;
      failures.set(ports.random, nth);
      const { answersWell } = trialHere();
      if (answersWell?.host === ports.node && (answersWell.nth ?? nth) === nth) return false;
      ports.note?.({ kind: 'stubFailed', request: currentRequest(guest), nth, how });
      return true;
    },
  };
}
