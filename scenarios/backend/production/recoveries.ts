/**
 * Finds the steps by which a system recovers from a fault: reconnects, retries, rollbacks, and the work of
 * `catch` blocks. The calm run has none of them, so a second run loses one response after another.
 */
import { group } from 'd3-array';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { crash } from '../../../sim/nemesis/crashes.ts';
import { lostAnswer } from '../../../sim/nemesis/answers.ts';
import { fitsStep } from '../../../sim/request-match.ts';
import { MATCHED, REQUEST, SERVER } from '../../../sim/targets.ts';
import type { AmendContext } from '../../engine/author/amend-plan.ts';
import { recordedRunOf } from './calm-run.ts';
import { seenIn, stepOf, type CalmStep, type Seen } from './calm-steps.ts';
import { episodeOf, isEpisodeOf, timeOf, type Draft, type Pair, type Reach } from './pairs.ts';

/** A second fault, at a step of the recovery from the first. */
export interface Recovery {
  readonly first: Pair;
  readonly second: Pair;
  /** The second fault hits this one of the requests of its step. */
  readonly nth: number;
}

/** The single pairs, and the hosts that faults may hit. */
interface Sweep extends Reach {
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

/** Each step of a recovery comes once, and then again after other first faults. */
export function recoveriesOf(context: AmendContext, survey: Sweep): readonly Recovery[] {
  const firsts = firstFaults(survey);
  const drafts = inTurn(firsts);
  if (drafts.length === 0) return [];
  const record = recordedRunOf(context, drafts);
  const seen = seenIn(context.scenario.system, record);
  const all = windowsOf(record, seen).flatMap(({ episode, hit, after }) => {
    const first = firsts.find((one) => isEpisodeOf(one, drafts[episode - 1]!))!;
    // Drivers also send their chatter to watch a server. Only on a new connection is it a handshake.
    const before = new Set(seen.slice(0, seen.indexOf(after[0]!)).map(({ taken }) => taken.connection));
    const telling = after.filter(({ request, taken }) => !request.isRoutine || !before.has(taken.connection));
    return [...retryOf(first, hit, after), ...newSteps(first, telling, survey)];
  });
  const keyOf = ({ second: { step, how } }: Recovery): string => `${how} ${step.step}`;
  const distinct = [...group(all, keyOf).values()].map(([one]) => one!);
  return [...distinct, ...all.filter((one) => !distinct.includes(one)).slice(0, MORE_MAX)];
}

function isUsual({ gapUs, isRoutine }: CalmStep): boolean {
  return gapUs !== null && !isRoutine;
}

/** A restart of a database also breaks the connections that are idle, such as those of subscribers. */
function firstFaults({ pairs, databases }: Sweep): readonly Pair[] {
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
  return pairs.map((pair) => episodeOf(pair, (atUs += timeOf(pair)) - timeOf(pair)));
}

interface Window {
  readonly episode: number;
  /** The request that the fault hit. */
  readonly hit: Seen | undefined;
  /** The requests from then on, up to the next fault. */
  readonly after: readonly Seen[];
}

function windowsOf({ faults }: RunRecord, seen: readonly Seen[]): readonly Window[] {
  return faults.map(({ episode, fromUs }, i) => ({
    episode: episode!,
    hit: seen.findLast(({ atUs }) => atUs <= fromUs),
    after: seen.filter(({ atUs }) => atUs > fromUs && atUs <= (faults[i + 1]?.fromUs ?? Infinity)),
  }));
}

function retryOf(first: Pair, hit: Seen | undefined, after: readonly Seen[]): readonly Recovery[] {
  const isSame = ({ taken, request }: Seen): boolean =>
    taken.sender === hit?.taken.sender &&
    taken.call?.id === hit.taken.call?.id &&
    taken.text === hit.taken.text &&
    request.values.join() === hit.request.values.join();
  const next = after.find(({ taken }) => fitsStep(first.step.step, taken.step));
  return first.how === 'lose' && next !== undefined && isSame(next) ? [{ first, second: first, nth: 2 }] : [];
}

function newSteps(
  first: Pair,
  after: readonly Seen[],
  { pairs, hosts, programs }: Sweep,
): readonly Recovery[] {
  const usual = pairs.flatMap(({ step }) => (isUsual(step) ? step.step : []));
  const isNew = ({ taken: { step, sender, server } }: Seen): boolean =>
    (hosts.includes(sender) || hosts.includes(server)) && !usual.some((one) => fitsStep(one, step));
  return [...group(after.filter(isNew), ({ taken }) => taken.step)].flatMap(([name, all]) => {
    const step = { ...stepOf(name, all, () => false), isFirstWait: false };
    const lose: Pair = { step, how: 'lose', fault: lostAnswer, select: REQUEST };
    const times = first.how === 'restart' ? Math.min(NTH_MAX, all.length) : 1;
    const lost = Array.from({ length: times }, (_, i) => ({ first, second: lose, nth: i + 1 }));
    // A crash in the middle of a compensation leaves it half done.
    if (first.how === 'restart' || step.effect === 'reads' || !programs.includes(step.sender)) return lost;
    return [...lost, { first, second: { step, how: 'crash', fault: crash, select: MATCHED }, nth: 1 }];
  });
}
