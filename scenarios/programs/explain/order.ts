/** Finds the two moments whose order tells failing runs from those that hold. */
import type { Request } from '../../../properties/programs/requests/requests.ts';
import { conflicts, dataOf } from '../../../reports/programs/data.ts';
import type { Line } from '../../../reports/programs/log/line.ts';
import type { Moment } from '../../../reports/programs/moments.ts';
import { requestWords } from '../../../reports/programs/request-words.ts';
import { comesBefore } from './evidence.ts';
import type { ExperimentRun } from './experiment-runner.ts';

const WORDS_MAX = 70;
const kinship = { sameData: 9, sameHost: 6 };

/** Runs fail if `first` comes before `second`. */
export interface Order {
  readonly first: Moment;
  readonly second: Moment;
}

/** Moments of each run that are compared, around the place where the runs part. */
const momentsMax = 120;
/** One run may fit a pair by chance, so what two moments have in common can outweigh it. */
const pointsPerRun = 6;

/**
 * Finds the pair that swaps places between two close runs and fits all runs best. In a tie, the pair with the
 * most in common wins, and then the earliest: later swaps follow from it.
 */
export function decidingOrder(
  failing: ExperimentRun,
  holding: ExperimentRun,
  all: readonly ExperimentRun[],
): Order | null {
  const experiments = all.filter(({ verdict }) => verdict !== 'void');
  let best: { readonly order: Order; readonly score: readonly number[] } | null = null;
  for (const order of swapped(failing, holding)) {
    const { first, second } = order;
    const fits = experiments.filter(
      (experiment) => comesBefore(experiment, first.id, second.id) === (experiment.verdict === 'failed'),
    );
    const doubt = failing.moments.has(second.id) ? 0 : pointsPerRun / 2;
    const points = pointsPerRun * fits.length + kinshipOf(order, failing, holding) - doubt;
    const endBonus = first.phase === 'done' ? 1 : 0;
    const score = [points, -first.seq, endBonus, -second.seq];
    if (best === null || isGreater(score, best.score)) best = { order, score };
  }
  return best?.order ?? null;
}

function swapped(failing: ExperimentRun, holding: ExperimentRun): readonly Order[] {
  const once = ({ moments }: ExperimentRun): readonly Moment[] =>
    [...moments.values()].filter(({ isInLoop }) => !isInLoop);
  const [inFailing, inHolding] = [once(failing), once(holding)];
  const from = Math.max(
    0,
    inFailing.findIndex(({ id }, i) => id !== inHolding[i]?.id),
  );
  // Two statements race if one begins before the other ends, whichever begins first.
  const seconds = inHolding
    .slice(from, from + momentsMax)
    .filter(({ line, phase }) => line.kind !== 'fault' && phase !== 'begun');
  return inFailing
    .slice(from, from + momentsMax)
    .filter(({ id, line }) => holding.moments.has(id) && line.kind !== 'fault')
    .flatMap((first) =>
      seconds
        .filter(({ id, line }) => line.id !== first.line.id && comesBefore(failing, first.id, id) === true)
        .filter(({ id }) => comesBefore(holding, id, first.id) === true)
        .map((second) => ({ first, second: failing.moments.get(second.id) ?? second })),
    );
}

/** Order matters where two things meet: in the same data, or at least on the same host. */
function kinshipOf({ first, second }: Order, failing: ExperimentRun, holding: ExperimentRun): number {
  const both = [first, second];
  const [ofFirst, ofSecond] = [
    effectsOf(first, failing.log),
    effectsOf(holding.moments.get(second.id)!, holding.log),
  ];
  const isOnData = ofFirst.some((a) => ofSecond.some((b) => conflicts(a, b)));
  // The order of two statements about different rows cannot matter, although one server runs both.
  const isApart =
    !isOnData &&
    both.every(({ line, host }) => line.request?.server === host && dataOf(line.request).length > 0);
  const points = (applies: (moment: Moment) => boolean): number => both.filter(applies).length / 2;
  let meeting = 0;
  if (isOnData) meeting += kinship.sameData;
  if (first.host === second.host && !isApart) meeting += kinship.sameHost;
  return (
    meeting +
    points(({ line }) => line.request !== undefined || line.kind === 'data' || line.kind === 'expiry') +
    points(({ phase }) => phase !== 'heard') +
    points(({ line }) => line.place !== undefined)
  );
}

const knownEffects = new WeakMap<Moment, readonly Request[]>();

function effectsOf(moment: Moment, log: readonly Line[]): readonly Request[] {
  if (!knownEffects.has(moment)) knownEffects.set(moment, effectsIn(moment, log));
  return knownEffects.get(moment)!;
}

/** The requests on data that take effect at a moment. A commit stands for its transaction. */
function effectsIn(
  { line: { kind, request, strand }, phase }: Moment,
  log: readonly Line[],
): readonly Request[] {
  if (phase === 'sent' || phase === 'heard' || kind !== 'request' || request === undefined) return [];
  // A service that asks nobody else has the data itself.
  if (request.facts.kind === 'http')
    return log.some((line) => line.request?.cause === request.id) ? [] : [request];
  if (request.facts.kind !== 'statement' || request.facts.transaction !== 'commit') return [request];
  return log.flatMap((line) =>
    line.request?.inTransaction === true && line.strand?.key === strand?.key ? [line.request] : [],
  );
}

/**
 * A transaction without a `BEGIN` takes its snapshot at its first statement, whatever that is about. So the
 * order names the statement of that transaction that meets the other side's data.
 */
export function withSharedData({ first, second }: Order, { log }: ExperimentRun): Order {
  const named = (moment: Moment, other: Moment): Moment => {
    const { request, strand } = moment.line;
    const isInTransaction =
      request?.inTransaction === true && request.facts.hasConnectionTransactions !== true;
    const meets = (one: Request): boolean => effectsOf(other, log).some((effect) => conflicts(one, effect));
    if (moment.phase !== 'done' || !isInTransaction || meets(request)) return moment;
    const own = log.filter(
      (line) => line.strand?.key === strand?.key && line.request?.server === request.server,
    );
    const line = own.find((one) => meets(one.request!));
    const isFirst = own.find((one) => one.request!.inTransaction === true)?.id === moment.line.id;
    if (line === undefined || !isFirst) return moment;
    return {
      ...moment,
      line: { ...line, shape: moment.line.shape },
      action: `began the transaction of ${requestWords(line.request!, WORDS_MAX)}`,
    };
  };
  return { first: named(first, second), second: named(second, first) };
}

function isGreater(a: readonly number[], b: readonly number[]): boolean {
  const at = a.findIndex((value, i) => value !== b[i]);
  return at >= 0 && a[at]! > b[at]!;
}
