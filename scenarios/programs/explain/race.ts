/**
 * The experiment with a race: moves a call or a request until the run holds, and finds which order matters.
 */
import { callsIn } from '../../../reports/programs/focus.ts';
import type { Letters } from '../../../reports/programs/steps.ts';
import { narrowed, type Edge } from './bisect.ts';
import type { Evidence, Result } from './evidence.ts';
import {
  comesBefore,
  countOf,
  formatCause,
  formatEvidence,
  isProved,
  runsMin,
  variants,
} from './evidence.ts';
import type { ExperimentRunner, ExperimentRun } from './experiment-runner.ts';
import { decidingOrder, withSharedData, type Order } from './order.ts';
import { namedIn, raceWords } from './race-words.ts';
import { withOtherDelays, type Setup } from './setup.ts';
import { earlierCall, laterCall, laterRequest, type Shift } from './shifts.ts';

/** About the cost of one callback: smaller shifts change nothing for certain. */
const leastUs = 100;
const edgeRuns = 6;
/** A tight race is missed under many delays, so more of them are tried. */
const variantsMax = 2 * variants;
/** Runs outside the window keep this distance from its edge, because other delays move the edge. */
const marginUs = 15_000;

/** Both runs at one edge of the window, and all runs of the search. */
interface Found {
  readonly edge: Edge;
  readonly failing: ExperimentRun;
  readonly experiments: readonly ExperimentRun[];
}

/** Runs under other delays, without the shift and with it. */
interface Repeated {
  readonly unmoved: readonly ExperimentRun[];
  readonly moved: readonly ExperimentRun[];
  readonly failing: readonly Setup[];
}

type Proof = Pick<Result, 'named' | 'sentences' | 'cause'>;

/** The other call failed as well when it ran far behind: the calls need an order, but no overlap. */
export interface OnlyOrder {
  readonly outcome: 'order';
  readonly setup: Setup;
}

/** Null if the shift does not remove the violation, or the runs do not prove it. @param origin it fails */
export function race(runner: ExperimentRunner, origin: Setup, shift: Shift): Result | OnlyOrder | null {
  const upper = edgeOf(runner, origin, shift);
  if (upper === null) return null;
  const guess = decidingOrder(upper.failing, upper.edge.experiment, upper.experiments);
  const back = guess === null ? null : opposite(runner, shift, guess);
  const lower = back === null ? null : edgeOf(runner, origin, back);
  if (back !== null && lower === null && isSerial(runner, back.apply(origin, back.farUs), guess!))
    return { outcome: 'order', setup: back.apply(origin, back.farUs) };
  const outsideUs = Math.min(shift.farUs, Math.round(upper.edge.outside * 1.2) + marginUs);
  const middle = inMiddle(runner, origin, [shift, upper.edge], back && lower && [back, lower.edge]);
  const repeated = underOtherDelays(runner, middle.setup, (setup) =>
    shift.apply(setup, outsideUs - middle.us),
  );
  const proof = byOrder(upper, lower, repeated) ?? byShift(shift, upper.edge.inside, outsideUs, repeated);
  if (proof === null) return null;
  const change = (letters: Letters): string => shift.change(upper.edge.outside, letters);
  const nearest = { change, experiment: upper.edge.experiment };
  return { outcome: 'condition', ...proof, decides: proof.named[0]!, nearest, failing: repeated.failing };
}

/** All runs count, each on the side that its own order puts it. */
function byOrder(upper: Found, lower: Found | null, { unmoved, moved }: Repeated): Proof | null {
  const after =
    lower && decidingOrder(lower.failing, lower.edge.experiment, [...lower.experiments, ...unmoved]);
  const experiments = [...upper.experiments, ...unmoved, ...moved].filter(
    (experiment) => after === null || comesBefore(experiment, after.first.id, after.second.id) === true,
  );
  const order = decidingOrder(upper.failing, upper.edge.experiment, experiments);
  if (order === null || countOf(unmoved).failed < runsMin) return null;
  const evidence = evidenceOf(experiments, order);
  if (!isProved(evidence)) return null;
  const example = [
    withSharedData(order, upper.failing),
    after && withSharedData(after, upper.failing),
  ] as const;
  return {
    named: namedIn(...example),
    sentences(letters) {
      const [when, otherwise] = raceWords(...example, letters);
      return [formatEvidence(evidence, when, `in which ${otherwise}`)];
    },
    cause(letters) {
      const [when, otherwise] = raceWords(...example, letters);
      return `A race in which ${when}. The run passed when ${otherwise}.`;
    },
  };
}

/** If no order tells the runs apart, as when a duration decides, the shift itself is the condition. */
function byShift(
  shift: Shift,
  insideUs: number,
  outsideUs: number,
  { unmoved, moved }: Repeated,
): Proof | null {
  const evidence = { inside: countOf(unmoved), outside: countOf(moved) };
  if (!isProved(evidence)) return null;
  const sentences = (letters: Letters): readonly string[] => [
    formatEvidence(
      evidence,
      'the steps had about the times shown in the timeline',
      `in which ${shift.change(outsideUs, letters)}`,
    ),
    ...(insideUs === 0
      ? []
      : [`With the same network delays, it still failed if ${shift.change(insideUs, letters)}.`]),
  ];
  const cause = (letters: Letters): string =>
    formatCause('the steps had about the times shown in the timeline', shift.change(outsideUs, letters));
  return { named: [shift.line.id], sentences, cause };
}

/** Windows range from microseconds to seconds, so the bisection halves the ratio of its ends. */
function edgeOf(runner: ExperimentRunner, origin: Setup, shift: Shift): Found | null {
  const experiments = [runner.run(origin)];
  const probe = (us: number): ExperimentRun => {
    const probed = runner.run(shift.apply(origin, us));
    experiments.push(probed);
    return probed;
  };
  const experiment = probe(shift.farUs);
  if (experiment.verdict !== 'held') return null;
  const middle = ({ inside, outside }: Edge): number | null =>
    outside - inside < 2 * leastUs ? null : Math.round(Math.sqrt(Math.max(leastUs, inside) * outside));
  const edge = narrowed({ inside: 0, outside: shift.farUs, experiment }, edgeRuns, middle, probe);
  const failing = experiments.findLast(({ verdict }) => verdict === 'failed')!;
  return {
    edge: edge.experiment.verdict === 'held' ? edge : { inside: 0, outside: shift.farUs, experiment },
    failing,
    experiments,
  };
}

/** The shift towards the other edge of the window: it delays the other party. */
function opposite(runner: ExperimentRunner, shift: Shift, { first, second }: Order): Shift | null {
  const calls = callsIn(runner.base.log);
  const { strand: own } = shift.line;
  const other = [second, first].map(({ line }) => line.strand).find((strand) => strand?.key !== own?.key);
  if (other === undefined) return null;
  const call = calls.find((one) => one.call === (other?.call ?? own?.call));
  if (call === undefined) return null;
  if (other === null || other.call === null)
    return shift.line.kind === 'call' ? earlierCall(call, calls) : null;
  if (other.call !== own?.call) return laterCall(call, calls);
  const top = call.lines.find(({ kind, strand }) => kind === 'request' && strand?.key === other.key);
  return top === undefined ? null : laterRequest(runner, top);
}

/** Whether the setup fails although no call overlaps another. Its run is known already. */
function isSerial(runner: ExperimentRunner, setup: Setup, { first, second }: Order): boolean {
  const [a, b] = [first, second].map(({ line }) => line.strand?.call ?? null);
  const { verdict, log } = runner.run(setup);
  const calls = callsIn(log);
  const wasSwapped = callsIn(runner.base.log).some(({ call }, i) => call !== calls[i]?.call);
  const isApart = calls.every(({ fromUs }, i) => i === 0 || calls[i - 1]!.toUs < fromUs);
  return verdict === 'failed' && a !== null && b !== null && a !== b && wasSwapped && isApart;
}

/**
 * A run near an edge of its window holds under many other delays, so calls are moved to the middle.
 * @returns with how far that is towards the upper edge
 */
function inMiddle(
  runner: ExperimentRunner,
  origin: Setup,
  [shift, upper]: readonly [Shift, Edge],
  opposed: readonly [Shift, Edge] | null,
): { readonly setup: Setup; readonly us: number } {
  // Only one message can be held back at a time.
  if (opposed === null || shift.line.kind !== 'call') return { setup: origin, us: 0 };
  const [back, lower] = opposed;
  const us = Math.round((upper.inside - lower.inside) / 2);
  const setup = us < 0 ? back.apply(origin, -us) : shift.apply(origin, us);
  return runner.run(setup).verdict === 'failed' ? { setup, us } : { setup: origin, us: 0 };
}

function underOtherDelays(runner: ExperimentRunner, origin: Setup, move: (setup: Setup) => Setup): Repeated {
  const [unmoved, moved, failing]: [ExperimentRun[], ExperimentRun[], Setup[]] = [[], [], []];
  for (let variant = 0; variant < variantsMax && failing.length < variants - 2; variant += 1) {
    if (countOf(moved).failed > 1 || (failing.length >= runsMin && runner.runsLeft < 2)) break;
    const setup = withOtherDelays(origin, variant);
    unmoved.push(runner.run(setup));
    if (unmoved.at(-1)!.verdict !== 'failed') continue;
    failing.push(setup);
    moved.push(runner.run(move(setup)));
  }
  return { unmoved, moved, failing };
}

function evidenceOf(experiments: readonly ExperimentRun[], { first, second }: Order): Evidence {
  const where = (isMet: boolean): readonly ExperimentRun[] =>
    experiments.filter((experiment) => comesBefore(experiment, first.id, second.id) === isMet);
  return { inside: countOf(where(true)), outside: countOf(where(false)) };
}
