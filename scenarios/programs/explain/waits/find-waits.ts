/** Repeats a failing run of programs, and lists what still waits at its violation. */
import type { Finding } from '../../../../properties/finding.ts';
import type { Wait } from '../../../../reports/timeline/explanation.ts';
import type { Line } from '../../../../reports/programs/log/line.ts';
import type { Scenario } from '../../../engine/author/scenario.ts';
import type { Pinned } from '../../../engine/replay/repro-fit.ts';
import { openCalls, openRequests } from './calls.ts';
import { ranks, type Candidate } from './candidate.ts';
import { openConnections } from './connections.ts';
import { waitsAtCrashes } from './crashes.ts';
import { findDrop, type Drop, type TryRepeat } from './dropped.ts';
import { piledListeners } from './listeners.ts';
import { lookAt, repeaterOf, type Look } from './look.ts';
import { hangingPromises } from './promises.ts';
import { stepsOf } from './steps.ts';
import { openTimers } from './timers.ts';
import { breachOf } from '../../../../properties/finding.ts';

const WAITS_MAX = 6;
/** The limit for waits that healthy programs have, too. */
const USUAL_MAX = 2;
/** For how many lost promises it looks where they were dropped. Only so many waits have steps. */
const DROPS_MAX = 2;

export interface WaitsFound {
  /** The most telling first. */
  readonly waits: readonly Wait[];
  /** The timeline shows these steps. */
  readonly steps: readonly Line[];
  readonly runs: number;
  /** False if `runsMax` ended the search. */
  readonly isComplete: boolean;
}

/**
 * The search takes one run, and a few more for each promise that nothing can settle. Like `runSeed`, it must
 * not be called inside a promise. The garbage collector decides a part of the result, so it is no verdict.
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
  if (look === null) return { waits: [], steps: [], runs, isComplete };
  // Finding the statement takes seconds in the debugger, and cannot explain what a program has sent.
  const dropsMax = finding.wrongAnswer === undefined && breachOf(finding) === undefined ? DROPS_MAX : 0;
  const found = mostTelling(candidatesOf(look).filter((one) => !isNoise(look, one))).map(
    (candidate, index) => {
      const { lost } = candidate;
      if (lost === undefined || index >= dropsMax) return { candidate, drop: undefined };
      const search = { promise: lost[0]!, repeat: tryRepeat, onProgress };
      return { candidate, drop: findDrop(look, search, lost.length > 1 ? 'the first' : 'it') };
    },
  );
  return {
    waits: found.map(({ candidate, drop }) => waitOf(candidate, drop)),
    steps: found.slice(0, DROPS_MAX).flatMap(({ candidate, drop }) => stepsOf(look, candidate, drop)),
    runs,
    isComplete,
  };
}

function waitOf({ kind, node, seq, at, text, lost }: Candidate, drop: Drop | undefined): Wait {
  const wait = { kind, node, seq, at, text };
  if (drop !== undefined) return { ...wait, dropped: { seq: drop.seq, at: drop.at, text: drop.text } };
  if (lost === undefined) return wait;
  return { ...wait, text: `${text}; nothing can settle ${lost.length > 1 ? 'them' : 'it'} any more` };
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

/** Idle connections of a client's `fetch`, and timers that a package keeps for itself, are in every run. */
function isNoise({ record }: Look, { rank, kind, node, isOfPackage }: Candidate): boolean {
  return rank === 'usual' && ((kind === 'connection' && node >= record.servers) || isOfPackage === true);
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
