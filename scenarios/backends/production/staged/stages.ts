/** Lists the stages of one run of the fault sweep: the calls that trigger each fault, and then a check. */
import assert from 'node:assert';
import type { BaselineCall } from '../baseline/baseline-calls.ts';
import { START_US } from '../in-runs.ts';
import { episodeOf, faultTimeOf, lastsUs, recoversUs, timeOf, type Draft, type Pair } from '../pairs.ts';
import { secondEpisodeOf, type Recovery } from '../recoveries.ts';
import type { StagedRun } from './deal.ts';
import { callsFor, callsToCheck, callsToReach, baselineCallsUpTo, leadTo } from './needed-calls.ts';
import type { Callers, Needed } from './needed-calls.ts';

export interface StageDraft extends Needed {
  /** Their triggers count from the first call on. Those of the start count from the beginning of the run. */
  readonly faults: readonly Draft[];
  readonly isCheck?: true;
  readonly isStart?: true;
}

/** Two replicas have a pool each, and a pool has about ten connections. */
const REPEATS = 22;
/** Few faults of the start cost a whole restart, so together they are over about this many times sooner. */
const START_SOONER = 4;

/** @param drawNth which request of its step a usual pair hits */
export function stagesOf(run: StagedRun, callers: Callers, drawNth: () => number): readonly StageDraft[] {
  const stages = [
    ...atStart(run.atStart, callers),
    ...opening(run, callers),
    ...run.usual.flatMap((pair) => usual(pair, drawNth(), callers)),
    ...run.repeated.flatMap((pair) => repeated(pair, callers)),
    ...run.recoveries.flatMap(([position, recovery]) => ofRecovery(position, recovery, callers)),
  ];
  const [first, ...later] = stages;
  assert(first !== undefined, 'a run has a pair');
  const calls = first.calls.map((call, i, all) =>
    all[i - 1]?.client === call.client ? call : { ...call, waitUs: call.waitUs + START_US },
  );
  return [{ ...first, calls, likelyUs: first.likelyUs + START_US }, ...later];
}

function check(pair: Pair, callers: Callers): StageDraft {
  return { ...callsToCheck(pair.step, recoversUs(pair), callers), faults: [], isCheck: true };
}

function usual(pair: Pair, nth: number, callers: Callers): readonly StageDraft[] {
  const { calls, likelyUs } = callsToReach(pair.step, callers, nth);
  const faults = [episodeOf(pair, 0, nth)];
  return [{ calls, likelyUs: likelyUs + lastsUs(pair), faults }, check(pair, callers)];
}

function repeated(pair: Pair, callers: Callers): readonly StageDraft[] {
  const faults = Array.from({ length: REPEATS }, () => episodeOf(pair, 0));
  return [{ ...callsToReach(pair.step, callers, REPEATS), faults }, check(pair, callers)];
}

/** The step of the second fault does not come before the first, so both wait from the same time on. */
function ofRecovery(position: number, recovery: Recovery, callers: Callers): readonly StageDraft[] {
  const { first, second } = recovery;
  const toFirst = callsToReach(first.step, callers);
  // A pool opens a new connection only when calls overlap, and a server that restarts takes its time.
  const toSecond = callsToReach(first.step, callers).calls.map((call) => ({ ...call, waitUs: 0 }));
  const faults = [episodeOf(first, 0), secondEpisodeOf(position, recovery, 0)];
  const likelyUs = 2 * toFirst.likelyUs + lastsUs(first) + recoversUs(first) + lastsUs(second);
  return [
    { calls: [...toFirst.calls, ...toSecond], likelyUs, faults },
    check({ ...second, step: first.step }, callers),
  ];
}

function atStart(pairs: readonly Pair[], callers: Callers): readonly StageDraft[] {
  const [first] = pairs;
  if (first === undefined) return [];
  const longestUs = pairs.reduce((us, one) => us + timeOf(one), 0);
  const { calls, likelyUs } = callsFor(Math.ceil(longestUs / START_SOONER), callers);
  const faults = pairs.map((pair) => episodeOf(pair, 0));
  return [{ calls, likelyUs: START_SOONER * likelyUs, faults, isStart: true }, check(first, callers)];
}

/**
 * Repeats the calls of the baseline run that first led to the steps of this run, each in a stage of its own.
 * That prepares the data as it was there. Any other call might use a rare step up, so one check follows them
 * all.
 */
function opening({ rare, usual: others, recoveries }: StagedRun, callers: Callers): readonly StageDraft[] {
  const { baseline, clients } = callers;
  const unsure = [...others, ...recoveries.map(([, { first }]) => first)].filter(
    ({ step }) => (leadTo(step, baseline)?.share ?? 1) < 1,
  );
  const needed = new Set([...rare, ...unsure].flatMap(({ step }) => baselineCallsUpTo(step, baseline)));
  const replayed = baseline.all.filter((call) => needed.has(call));
  const pairAt = new Map<BaselineCall | undefined, Pair>(
    rare.map((pair) => [baselineCallsUpTo(pair.step, baseline).at(-1), pair]),
  );
  const stages = replayed.map((call, i): StageDraft => {
    const before = pairAt.get(replayed[i - 1]);
    const pair = pairAt.get(call);
    const waitUs = before === undefined ? 0 : faultTimeOf(before);
    const { client, name, fromUs, toUs } = call;
    return {
      calls: [{ client: client % clients, name, waitUs }],
      likelyUs: waitUs + toUs - fromUs + (pair === undefined ? 0 : lastsUs(pair)),
      faults: pair === undefined ? [] : [episodeOf(pair, 0)],
    };
  });
  const last = rare.at(-1) ?? unsure.at(-1);
  return last === undefined ? [] : [...stages, check(last, callers)];
}
