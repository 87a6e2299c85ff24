/** Repeats a failing run of programs, and lists what still waits at its violation. */
import type { Finding } from '../../../properties/finding.ts';
import type { Wait } from '../../../reports/story/explanation.ts';
import type { Scenario } from '../../author/scenario.ts';
import type { Pinned } from '../../replay/repro-fit.ts';
import { openCalls, openRequests } from './calls.ts';
import { type Candidate, ranks } from './candidate.ts';
import { openConnections } from './connections.ts';
import { waitsAtCrashes } from './crashes.ts';
import { findDrop, type TryRepeat } from './dropped.ts';
import { piledListeners } from './listeners.ts';
import { type Look, lookAt, repeaterOf } from './look.ts';
import { hangingPromises } from './promises.ts';
import { openTimers } from './timers.ts';

const WAITS_MAX = 6;
/** Of those that healthy programs have, too. */
const USUAL_MAX = 2;
/** For how many lost promises it looks where they were dropped. */
const DROPS_MAX = 2;

export interface WaitsFound {
  /** The most telling first. */
  readonly waits: readonly Wait[];
  readonly runs: number;
  /** False if `runsMax` ended the search. */
  readonly isComplete: boolean;
}

/**
 * It takes one run, and a few more for each promise that nothing can settle. Like `runSeed`, it must not be
 * called inside a promise. The garbage collector decides a part of the result, so it is no verdict.
 */
export function findWaits(
  scenario: Scenario,
  run: Pinned,
  finding: Finding,
  { runsMax, onProgress }: { readonly runsMax: number; readonly onProgress: () => void },
): WaitsFound {
  const repeat = repeaterOf(scenario, run, onProgress);
  let [runs, isComplete] = [0, true];
  const tryRepeat: TryRepeat = (options) => {
    if (runs >= runsMax) return (isComplete = false);
    runs += 1;
    repeat(options);
    onProgress();
    return true;
  };
  const look = lookAt(scenario, run, finding, tryRepeat);
  if (look === null) return { waits: [], runs, isComplete };
  const waits = mostTelling(candidatesOf(look)).map(({ kind, node, seq, at, text, lost }, index): Wait => {
    if (lost === undefined) return { kind, node, seq, at, text };
    const search = { promise: lost[0]!, repeat: tryRepeat, onProgress };
    const dropped =
      index < DROPS_MAX ? findDrop(look, search, lost.length > 1 ? 'the first' : 'it') : undefined;
    if (dropped !== undefined) return { kind, node, seq, at, text, dropped };
    return {
      kind,
      node,
      seq,
      at,
      text: `${text}; nothing can settle ${lost.length > 1 ? 'them' : 'it'} any more`,
    };
  });
  return { waits, runs, isComplete };
}

function candidatesOf(look: Look): Candidate[] {
  const promises = hangingPromises(look);
  const hanging = new Set(promises.filter(({ rank }) => rank !== 'usual').map(({ node }) => node));
  return [
    ...promises,
    ...openConnections(look, hanging),
    ...openTimers(look),
    ...piledListeners(look),
    ...waitsAtCrashes(look),
    ...openRequests(look),
    ...openCalls(look),
  ];
}

function mostTelling(candidates: readonly Candidate[]): Candidate[] {
  return ranks
    .flatMap((rank) => {
      const ofRank = candidates.filter((one) => one.rank === rank);
      // A client mostly waits because a server does. Servers have the lower numbers.
      ofRank.sort((a, b) => a.node - b.node || a.seq - b.seq);
      return rank === 'usual' ? ofRank.slice(0, USUAL_MAX) : ofRank;
    })
    .slice(0, WAITS_MAX);
}
