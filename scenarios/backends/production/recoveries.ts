/**
 * Finds the steps by which a system recovers from a fault: reconnects, retries, rollbacks, and the work of
 * `catch` blocks. The baseline run has none of them, so a second run loses one response after another.
 */
import assert from 'node:assert';
import { group } from 'd3-array';
import { firstOfEach } from '../../../properties/map-entries.ts';
import { crash } from '../../../sim/faults/nemesis/crashes.ts';
import { lostAnswer } from '../../../sim/faults/nemesis/answers.ts';
import { fitsStep } from '../../../sim/faults/request-match.ts';
import { MATCHED, REQUEST, SERVER } from '../../../sim/faults/targets.ts';
import type { PlanContext } from '../../programs/schedule/experiments.ts';
import { aftermathsOf, type Aftermath, type Answered } from './aftermaths.ts';
import type { BaselineStep } from './baseline/baseline-steps.ts';
import { episodeOf, timeOf, type Draft, type Pair, type FaultScope } from './pairs.ts';

/** A second fault, at a step of the recovery from the first. */
export interface Recovery {
  readonly first: Pair;
  readonly second: Pair;
  /** The second fault hits this one of the requests of its step. */
  readonly nth: number;
}

/** The single pairs, and the hosts that faults may hit. */
interface Targets extends FaultScope {
  readonly pairs: readonly Pair[];
  readonly databases: readonly number[];
}

const START_US = 2_000_000;
/** The steps that come first in the sweep get a fault, as far as this time goes. */
const LENGTH_MAX_US = 40_000_000;
/** After a restart of its server, a program may open several connections, each with the same handshake. */
const NTH_MAX = 3;
/** Besides one for each step of a recovery, so many are tried after other first faults. */
const MORE_MAX = 60;
/** A step that more calls than this led to does not only prepare a connection. */
const OFTEN = 5;

/** Marks the second fault of a recovery. Its value is the position of that recovery in the list. */
export const RECOVERY = 'recovery';

export function secondEpisodeOf(position: number, { second, nth }: Recovery, afterUs: number): Draft {
  return { ...episodeOf(second, afterUs, nth), args: { [RECOVERY]: position } };
}

/** Each step of a recovery comes once, and then again after other first faults. */
export function recoveriesOf(context: PlanContext, targets: Targets): readonly Recovery[] {
  const firsts = firstFaults(targets);
  const drafts = inTurn(firsts);
  if (drafts.length === 0) return [];
  const all = aftermathsOf(context, drafts, targets.hosts).flatMap((aftermath) => {
    const first = firsts[aftermath.episode - 1];
    assert(first !== undefined, 'each episode of the run is one of these pairs');
    return [...retryOf(first, aftermath), ...newSteps(first, aftermath, targets)];
  });
  const keyOf = ({ second: { step, how } }: Recovery): string => `${how} ${step.step}`;
  const distinct = firstOfEach(all, keyOf);
  return [...distinct, ...all.filter((one) => !distinct.includes(one)).slice(0, MORE_MAX)];
}

function isUsual({ gapUs, isRoutine }: BaselineStep): boolean {
  return gapUs !== null && !isRoutine;
}

/** A restart of a database also breaks the connections that are idle, such as those of subscribers. */
function firstFaults({ pairs, databases }: Targets): readonly Pair[] {
  const lost = pairs.filter(({ how, step }) => how === 'lose' && isUsual(step));
  const restarts = databases.flatMap((host): Pair | [] => {
    const step = lost.find((one) => one.step.server === host)?.step;
    return step === undefined ? [] : { step, how: 'restart', fault: crash, select: SERVER };
  });
  let leftUs = restarts.reduce((us, pair) => us - timeOf(pair), LENGTH_MAX_US);
  return [...lost.filter((pair) => (leftUs -= timeOf(pair)) > 0), ...restarts];
}

function inTurn(pairs: readonly Pair[]): readonly Draft[] {
  let atUs = START_US;
  return pairs.map((pair) => {
    const draft = episodeOf(pair, atUs);
    atUs += timeOf(pair);
    return draft;
  });
}

function retryOf(first: Pair, { hit, after }: Aftermath): readonly Recovery[] {
  const next = after.find(({ step }) => fitsStep(first.step.step, step));
  const workOf = ({ sender, call, text, values }: Answered): string =>
    JSON.stringify([sender, call, text, values]);
  const isRetry = next !== undefined && hit !== undefined && workOf(next) === workOf(hit);
  return first.how === 'lose' && isRetry ? [{ first, second: first, nth: 2 }] : [];
}

function newSteps(
  first: Pair,
  { hit, after }: Aftermath,
  { pairs, hosts, programs }: Targets,
): readonly Recovery[] {
  // A statement that mostly finds nothing to change has no gap, but it is usual work.
  const isOften = ({ calls, isRoutine }: BaselineStep): boolean => !isRoutine && calls.length > OFTEN;
  const usual = pairs.flatMap(({ step }) => (isUsual(step) || isOften(step) ? step.step : []));
  const isNew = ({ step, sender, server }: Answered): boolean =>
    (hosts.includes(sender) || hosts.includes(server)) && !usual.some((one) => fitsStep(one, step));
  // Another function has taken a branch that the baseline run did not meet.
  const isOtherWork = ({ mayWrite, called }: Answered): boolean =>
    mayWrite && called !== undefined && hit?.called !== undefined && called !== hit.called;
  const ofRecovery = after.filter((one) => isNew(one) && !isOtherWork(one));
  return [...group(ofRecovery, ({ step }) => step).values()].flatMap((all) => {
    const step = stepOf(all);
    const lose: Pair = { step, how: 'lose', fault: lostAnswer, select: REQUEST };
    const times = first.how === 'restart' ? Math.min(NTH_MAX, all.length) : 1;
    const lost = Array.from({ length: times }, (_, i) => ({ first, second: lose, nth: i + 1 }));
    // A crash in the middle of a compensation leaves it half done.
    if (first.how === 'restart' || step.effect === 'reads' || !programs.includes(step.sender)) return lost;
    return [...lost, { first, second: { step, how: 'crash', fault: crash, select: MATCHED }, nth: 1 }];
  });
}

function stepOf(all: readonly Answered[]): BaselineStep {
  const typical = all.find((one) => one.effect === 'writes') ?? all[0];
  assert(typical !== undefined, 'a step has come at least once');
  const { step, effect, sender, server, isRoutine } = typical;
  const unknown = { place: '', rows: 0, gapUs: null, lastUs: 0, streamsUs: 0, calls: [], fullCalls: [] };
  return { step, effect, sender, server, isRoutine, ...unknown, isFirstWait: false, waitsForEver: false };
}
