/** A second row, or the same request to an outside service twice. */
import { side } from '../../finding.ts';
import { seconds } from '../../words.ts';
import type { LoggedCall, CallLog, Write } from './call-log.ts';
import { adds, evidenceOf, wentWell } from './call-log.ts';
import type { WarningMatch } from '../health/warning-rules.ts';
import { timeless } from './writes.ts';

/** A write is meant to repeat if the baseline run has at least one repeat in this many calls. */
const CALLS_PER_REPEAT = 3;

export interface OnceHabits {
  /** Steps that no call has twice. */
  readonly perCall: readonly string[];
  /** Steps that never come twice with the same values, although calls came again, or no call names them. */
  readonly perValues: readonly string[];
}

const WITHOUT_FAULT =
  'No fault explains it: background work ran twice. Does it outlast its lock, or block the event loop?';
const SAMPLES_LEAST = 3;
/** Background work needs more samples, because its values may be equal by chance. */
const BACKGROUND_LEAST = 8;
/** Two calls this far apart may both be meant. */
const RETRY_US = 10_000_000;
/** A queue may take a job back after a minute. */
export const AGAIN_US = 70_000_000;

export function learnOnce(log: CallLog, baseline: readonly LoggedCall[]): OnceHabits {
  const perCall = [] as string[];
  const perValues = [] as string[];
  for (const [step, writes] of Map.groupBy(log.additions, (one) => one.step)) {
    const ofCalls = baseline
      .map((call) => call.writes.filter((one) => one.step === step && adds(one)))
      .filter((own) => own.length > 0);
    const isOnce =
      writes[0]!.kind === 'row' ? ofCalls.every((own) => own.length === 1) : !isMeantToRepeat(ofCalls);
    if (isOnce && ofCalls.length >= SAMPLES_LEAST) perCall.push(step);
    const undisturbed = writes.filter(({ request }) => !request.hasFailed);
    if (hasEqual(undisturbed, valuesOf)) continue;
    const names = new Set(writes.flatMap(({ calls }) => calls.map(({ name }) => name)));
    const asked = baseline.filter(({ name }) => names.has(name));
    const repeated = asked.length - new Set(asked.map(({ words }) => words)).size;
    if (names.size === 0 ? undisturbed.length >= BACKGROUND_LEAST : repeated >= SAMPLES_LEAST)
      perValues.push(step);
  }
  return { perCall, perValues };
}

/**
 * A program that often sends one request again, although all goes well, polls. If two hosts send it, or only
 * a few calls have it twice, that is suspicious even in a baseline run.
 */
function isMeantToRepeat(ofCalls: readonly (readonly Write[])[]): boolean {
  const repeats = ofCalls.flatMap((own) =>
    [...Map.groupBy(own, ({ text }) => timeless(text)).values()].filter((same) => same.length > 1),
  );
  const hasOneSender = (same: readonly Write[]): boolean => new Set(same.map(senderOf)).size === 1;
  return (
    repeats.length > 0 && repeats.length >= ofCalls.length / CALLS_PER_REPEAT && repeats.every(hasOneSender)
  );
}

/** @param beforeUs later writes may still be undone */
export function findTwice(
  log: CallLog,
  { perCall, perValues }: OnceHabits,
  beforeUs: number,
): readonly WarningMatch[] {
  const counted = log.additions.filter((one) => one.isSure && one.commit.at <= beforeUs);
  const { removals } = log;
  return [...Map.groupBy(counted, ({ step }) => step)].flatMap(([step, writes]) => {
    const inCall = perCall.includes(step)
      ? pairsIn(
          writes.filter(({ calls }) => calls.length === 1),
          sameCall(log),
        )
      : [];
    const ofValues = perValues.includes(step) ? pairsIn(writes, valuesOf) : [];
    const repeats = inCall.filter((one) => isRepeat(one, removals) && !isMixedUp(log, one));
    const unprovoked = repeats.find((one) => isUnprovoked(log, one));
    const pair =
      repeats.find((one) => !isUnprovoked(log, one) && !isRedelivery(log, one)) ??
      ofValues.find((one) => isRepeat(one, removals) && isDisturbed(log, one));
    return [
      ...(unprovoked === undefined ? [] : [foundOf(unprovoked, true)]),
      ...(pair === undefined ? [] : [foundOf(pair, false)]),
    ];
  });
}

type Pair = readonly [first: Write, second: Write];

function senderOf({ request }: Write): number {
  return request.taken.from;
}

/** A random id may be all that tells the writes of background work apart. */
function valuesOf({ text, calls }: Write): string {
  return calls.length === 0 ? text : `${calls[0]!.words} ${timeless(text)}`;
}

/** A second row may have another number, such as that of an invoice. */
function sameCall(log: CallLog): (write: Write) => string {
  const numbers = new Map(log.calls.map((call, i) => [call, i]));
  return ({ kind, text, calls }) =>
    `${numbers.get(calls[0]!)} ${kind === 'row' ? timeless(text).replaceAll(/[\w-]*\d[\w-]*/g, '#') : timeless(text)}`;
}

function hasEqual(writes: readonly Write[], keyOf: (write: Write) => string): boolean {
  return new Set(writes.map(keyOf)).size < writes.length;
}

function pairsIn(writes: readonly Write[], keyOf: (write: Write) => string): readonly Pair[] {
  return [...Map.groupBy(writes, keyOf).values()].flatMap((same) =>
    same.slice(1).map((one, i): Pair => [same[i]!, one]),
  );
}

/** False if the receiver can recognise the repeat, or if a removal may have undone one of the two. */
function isRepeat([first, second]: Pair, removals: readonly Write[]): boolean {
  if (first.idempotencyKey !== undefined && first.idempotencyKey === second.idempotencyKey) return false;
  const statuses = [first.request.status, second.request.status];
  if (!statuses.includes(null) && statuses[0] !== statuses[1]) return false;
  const isOfOthers = ({ isNamed, calls }: Write): boolean =>
    isNamed && ![...first.calls, ...second.calls].some((call) => calls.includes(call));
  return !removals.some(
    (one) => one.target === first.target && one.commit.at >= first.commit.at && !isOfOthers(one),
  );
}

/** Background work ran twice, and no fault explains it. That is another bug than a retry without a key. */
function isUnprovoked(log: CallLog, [first, second]: Pair): boolean {
  const call = first.calls[0]!;
  if (first.kind !== 'post' || second.request.call !== null || first.request.hasFailed) return false;
  return (
    wentWell(call) &&
    !log.troubles.some(({ isMild, fromUs }) => isMild !== true && fromUs <= second.commit.at)
  );
}

/** After a fault, queues deliver again. A program of the system's own can tell that by the id. */
function isRedelivery(log: CallLog, [, { request, isNamed }]: Pair): boolean {
  return isNamed && request.call === null && log.serviceOf(request.server).kind === 'sink';
}

/** Whether one of the two may be the write that another call lacks. */
function isMixedUp(log: CallLog, pair: Pair): boolean {
  const [first, second] = pair;
  if ((first.isNamed && second.isNamed) || first.request.copy !== second.request.copy) return false;
  const isOpenAt = ({ began, end }: LoggedCall, { request: { at } }: Write): boolean =>
    began.at <= at && at <= (end?.at ?? at);
  return log.calls.some(
    (call) =>
      call.name === first.calls[0]!.name &&
      pair.some((write) => isOpenAt(call, write)) &&
      !call.writes.some(({ step }) => step === first.step),
  );
}

/** Whether a race, a retry or a fault connects two writes with equal values. */
function isDisturbed(log: CallLog, [first, second]: Pair): boolean {
  const one = first.calls[0];
  const other = second.calls[0];
  const apartUs = second.commit.at - first.commit.at;
  if (one === undefined || other === undefined) {
    const { at, hasFailed } = first.request;
    return (
      apartUs <= AGAIN_US && (hasFailed || log.wasTroubled([senderOf(first)], at - 1_000_000, at + 1_000_000))
    );
  }
  if (one === other) return false;
  return other.began.at <= (one.end?.at ?? Infinity) || (one.outcome !== 'ok' && apartUs <= RETRY_US);
}

function foundOf([first, second]: Pair, isWithoutFault: boolean): WarningMatch {
  const { kind, label, target, idempotencyKey } = first;
  const calls = [...new Set([...first.calls, ...second.calls])];
  const [call] = calls;
  const times = `at ${seconds(first.commit.at)} and at ${seconds(second.commit.at)}`;
  const who =
    call === undefined
      ? 'Background work'
      : calls.length > 1
        ? `Two calls ${call.words}`
        : `${call.words}${call.copies > 1 ? ', which the client sent twice,' : ''}`;
  const advice =
    kind === 'row'
      ? 'A unique constraint on an id from the caller prevents a second row.'
      : idempotencyKey === undefined
        ? `The requests have no idempotency key, so ${target} may carry out both.`
        : `The requests have different idempotency keys, so ${target} carries out both.`;
  return {
    subject: label,
    names: [target, ...calls.map(({ name }) => name)],
    violation: {
      rule: kind === 'row' ? 'second-row' : isWithoutFault ? 'ran-twice' : 'sent-twice',
      message: `${who} led to ${kind === 'row' ? `two rows in ${target}` : `the same ${label} twice`}, ${times}.`,
      expected: side(
        'once',
        kind === 'row' ? 'A baseline run never has two such rows.' : 'Each such request has an effect.',
      ),
      observed: side('twice', `${label}, ${times}.`),
      ...(call !== undefined && { about: call.about }),
      evidence: [...calls.map(({ began }) => began), evidenceOf(first.request), evidenceOf(second.request)],
      details: [...(isWithoutFault ? [WITHOUT_FAULT] : []), advice],
    },
  };
}
