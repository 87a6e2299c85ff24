/** The experiment with a fault: when it must begin, and how long it must last. */
import type { RecordedFault } from '../../../properties/run/run-record.ts';
import type { Line } from '../../../reports/programs/log/line.ts';
import { formatMoment, type Moment } from '../../../reports/programs/moments.ts';
import type { Letters } from '../../../reports/programs/steps.ts';
import { instant, preciseDuration } from '../../../reports/words/figures.ts';
import { withoutEpisodes } from '../../engine/replay/rerun.ts';
import { halfway, narrowed, nearestEdge, type Edge } from './bisect.ts';
import type { Evidence, Result } from './evidence.ts';
import { comesBefore, countOf, formatEvidence, isProved, isRefuted, variants } from './evidence.ts';
import type { ExperimentRunner, ExperimentRun } from './experiment-runner.ts';
import { withFaultAt, withOtherDelays, type Setup } from './setup.ts';
import { windowCause } from './window-words.ts';

/** Moments on each side of the fault that the search looks at. */
const momentsMax = 40;
/** Runs outside a window keep this distance from its edge, because other delays move the edge. */
const marginUs = 20_000;
const farMarginUs = 400_000;
const shortestUs = 1_000;
const lengthRuns = 4;

/** One end of the window: the moment that the fault must not pass, and the run in which it just did. */
interface Bound {
  readonly moment: Moment;
  readonly atUs: number;
  readonly experiment: ExperimentRun;
}

/** A change that takes the fault out of its window. */
interface Escape {
  readonly otherwise: string;
  /** Set if the fault is moved. */
  readonly moved?: 'later' | 'earlier';
  readonly change: string;
  readonly experiment: ExperimentRun;
  /** @param atUs where the fault fails under the delays of `free`, which is a run without it */
  readonly apply: (setup: Setup, atUs: number, free: ExperimentRun) => Setup;
  readonly hasEscaped: (experiment: ExperimentRun) => boolean;
}

/** Null if the violation does not need this fault, or the runs do not prove it. */
export function faultWindow(runner: ExperimentRunner, line: Line): Result | null {
  const free = runner.run(withoutEpisodes(runner.setup, [line.fault!.episode]));
  return free.verdict === 'held' ? new FaultWindow(runner, line, free).result() : null;
}

class FaultWindow {
  readonly #runner: ExperimentRunner;
  readonly #line: Line;
  readonly #episode: number;
  readonly #durationUs: number;
  /** The run without the fault. Up to the fault, every run with it is the same as this one. */
  readonly #free: ExperimentRun;
  readonly #from: Bound | null;
  readonly #until: Bound | null;
  readonly #length: Edge | null;

  constructor(runner: ExperimentRunner, line: Line, free: ExperimentRun) {
    this.#runner = runner;
    this.#line = line;
    this.#free = free;
    this.#episode = line.fault!.episode;
    this.#durationUs = runner.setup.plan.world.episodes.find(({ id }) => id === this.#episode)!.durationUs;
    const fault = runner.base.record.faults.find(({ episode }) => episode === this.#episode)!;
    const all = momentsFor(free, fault, line);
    const rare = this.#bounds(all.filter(({ isInLoop }) => !isInLoop));
    // The rounds of a loop are many, so they are only tried if nothing else bounds the window.
    [this.#from, this.#until] =
      rare.some((bound) => bound !== null) || !all.some(({ isInLoop }) => isInLoop)
        ? rare
        : this.#bounds(all);
    this.#length = this.#shortest();
  }

  result(): Result | null {
    const escapes = this.#escapes();
    const [nearest] = escapes;
    for (const escape of escapes) {
      const { evidence, failing } = this.#repeat(escape);
      if (!isProved(evidence)) continue;
      const bounds = [this.#from, this.#until].flatMap((bound) => bound?.moment.line.id ?? []);
      return {
        outcome: 'condition',
        sentences: (letters) => [
          formatEvidence(evidence, this.#when(letters), escape.otherwise),
          ...this.#aboutLength(),
        ],
        cause: (letters) => this.#cause(letters, escape),
        named: [this.#line.id, ...bounds],
        decides: this.#line.id,
        nearest: { change: () => nearest!.change, experiment: nearest!.experiment },
        failing,
      };
    }
    return null;
  }

  #bounds(moments: readonly Moment[]): readonly [from: Bound | null, until: Bound | null] {
    const gap = moments.filter(({ at }) => at < this.#line.at).length;
    const until = this.#bound(moments, gap, Math.min(moments.length, gap + momentsMax));
    return [this.#bound(moments, gap, Math.max(0, gap - momentsMax)), until];
  }

  /**
   * Gap n lies before moment n. A fault that begins earlier keeps its end, so that only one thing changes.
   */
  #bound(moments: readonly Moment[], gap: number, limit: number): Bound | null {
    const { at } = this.#line;
    const edge = nearestEdge(gap, limit, (n) => {
      const atUs = middleOfGap(moments, n);
      const durationUs = this.#durationUs + (this.#durationUs > shortestUs ? Math.max(0, at - atUs) : 0);
      return this.#runner.run(withFaultAt(this.#runner.setup, this.#episode, atUs, durationUs));
    });
    if (edge === null) return null;
    const moment = moments[Math.min(edge.inside, edge.outside)]!;
    return { moment, atUs: middleOfGap(moments, edge.outside), experiment: edge.experiment };
  }

  #shortest(): Edge | null {
    if (this.#durationUs <= shortestUs) return null;
    const probe = (us: number): ExperimentRun =>
      this.#runner.run(withFaultAt(this.#runner.setup, this.#episode, this.#line.at, us));
    const experiment = probe(shortestUs);
    if (experiment.verdict === 'failed') return null;
    const edge = narrowed(
      { inside: this.#durationUs, outside: shortestUs, experiment },
      lengthRuns,
      halfway,
      probe,
    );
    // A fault that does its harm with a small part of its length is explained by its beginning.
    return edge.outside === shortestUs ? null : edge;
  }

  /** The nearest comes first. A crash does its harm at its instant, other faults by their length. */
  #escapes(): readonly Escape[] {
    const [later, earlier] = [this.#moved(this.#until, 'later'), this.#moved(this.#from, 'earlier')];
    const { kills, clause } = this.#line.fault!;
    const best = (kills ? [later, this.#shorter(), earlier] : [this.#shorter(), later, earlier]).find(
      (escape) => escape?.experiment.verdict === 'held',
    );
    const without: Escape = {
      otherwise: 'without that fault',
      change: `without the fault (${clause})`,
      experiment: this.#free,
      apply: (setup) => withoutEpisodes(setup, [this.#episode]),
      hasEscaped: () => true,
    };
    // Under other delays, like work may be under way just after the edge.
    const farLater = best != null && best === later ? [this.#moved(this.#until, 'later', farMarginUs)!] : [];
    return best == null ? [without] : [best, ...farLater, without];
  }

  #moved(bound: Bound | null, how: 'later' | 'earlier', byUs = marginUs): Escape | null {
    if (bound === null) return null;
    const { id, at, fault } = this.#line;
    const isLater = how === 'later';
    return {
      otherwise: `in which the fault came ${how}`,
      moved: how,
      change: `${fault!.clause}, but ${preciseDuration(Math.abs(bound.atUs - at))} ${how}`,
      experiment: bound.experiment,
      apply: (setup, _, free) => {
        const edgeUs = (free.moments.get(bound.moment.id) ?? bound.moment).at;
        const atUs = isLater ? edgeUs + byUs : Math.max(1, edgeUs - byUs);
        return withFaultAt(
          setup,
          this.#episode,
          atUs,
          this.#durationUs + (isLater ? 0 : at - Math.min(at, atUs)),
        );
      },
      hasEscaped: (experiment) => comesBefore(experiment, bound.moment.id, id) === isLater,
    };
  }

  #shorter(): Escape | null {
    if (this.#length === null) return null;
    const { outside, experiment } = this.#length;
    const durationUs = Math.max(shortestUs, Math.round(outside * 0.8));
    return {
      otherwise: `in which the fault lasted ${preciseDuration(durationUs)}`,
      change: `${this.#line.fault!.clause}, but only for ${preciseDuration(outside)}`,
      experiment,
      apply: (setup, atUs) => withFaultAt(setup, this.#episode, atUs, durationUs),
      hasEscaped: () => true,
    };
  }

  /** Runs both sides under other delays. These move the window, so a fault that misses it is aimed again. */
  #repeat(escape: Escape): { readonly evidence: Evidence; readonly failing: readonly Setup[] } {
    const [inside, outside, failing]: [ExperimentRun[], ExperimentRun[], Setup[]] = [[], [], []];
    const evidence = (): Evidence => ({ inside: countOf(inside), outside: countOf(outside) });
    for (let variant = 0; variant < variants && !isRefuted(evidence()); variant += 1) {
      if (variant > 2 && this.#runner.runsLeft < 2 && isProved(evidence())) break;
      const setup = withOtherDelays(this.#runner.setup, variant);
      const isHit = this.#isInWindow(this.#runner.run(setup));
      const free = isHit ? this.#free : this.#runner.run(withoutEpisodes(setup, [this.#episode]));
      const atUs = this.#aim(free);
      const aimed = isHit ? setup : withFaultAt(setup, this.#episode, atUs, this.#durationUs);
      const experiment = this.#runner.run(aimed);
      if (this.#isInWindow(experiment)) inside.push(experiment);
      if (experiment.verdict === 'failed') failing.push(aimed);
      const escaped = this.#runner.run(escape.apply(setup, atUs, free));
      if (escape.hasEscaped(escaped)) outside.push(escaped);
    }
    return { evidence: evidence(), failing };
  }

  #isInWindow(experiment: ExperimentRun): boolean {
    const { id } = this.#line;
    return (
      experiment.moments.has(id) &&
      (this.#from === null || comesBefore(experiment, this.#from.moment.id, id) === true) &&
      (this.#until === null || comesBefore(experiment, id, this.#until.moment.id) === true)
    );
  }

  /** The instant that has the same place in the window of this run. */
  #aim(free: ExperimentRun): number {
    const { at } = this.#line;
    const [from, until] = [this.#from, this.#until].map((bound) => {
      const now = bound === null ? undefined : free.moments.get(bound.moment.id);
      return now === undefined ? null : { was: bound!.moment.at, is: now.at };
    });
    if (from == null || until == null) {
      const known = from ?? until ?? { was: 0, is: 0 };
      return Math.max(1, at + known.is - known.was);
    }
    return Math.round(from.is + ((until.is - from.is) * (at - from.was)) / Math.max(1, until.was - from.was));
  }

  #when(letters: Letters): string {
    const length = this.#length === null ? '' : ` for ${preciseDuration(this.#durationUs)}`;
    const say = ({ moment }: Bound): string => {
      const isSameHost = moment.host !== null && moment.host === this.#line.host;
      return formatMoment(isSameHost ? { ...moment, subject: 'it' } : moment, letters);
    };
    const [from, until] = [this.#from, this.#until].map((bound) => bound && say(bound));
    const bounds = [
      ...(from === null ? [] : [`after ${from}`]),
      ...(until === null ? [] : [`before ${until === from ? 'that happened again' : until}`]),
    ];
    const beginning = length === '' ? ' ' : ', beginning ';
    return `${this.#line.fault!.clause}${length}${bounds.length === 0 ? ` at ${instant(this.#line.at)}` : beginning}${bounds.join(' and ')}`;
  }

  #cause(letters: Letters, { moved }: Escape): string {
    const [from, until] = [this.#from?.moment, this.#until?.moment];
    const length = this.#length?.experiment.verdict === 'held' ? this.#length : null;
    return windowCause({ fault: this.#line.fault!, from, until, length, moved }, letters);
  }

  #aboutLength(): readonly string[] {
    if (this.#length?.experiment.verdict !== 'held') return [];
    const { inside, outside } = this.#length;
    return [
      `With the same network delays, it failed if the fault lasted ${preciseDuration(inside)}, and passed with ${preciseDuration(outside)}.`,
    ];
  }
}

/** Each trait of a moment outweighs all later ones together. */
const RANK = { outsideLoop: 8, notHeard: 4, message: 2, withPlace: 1 };

function rankOf({ line, phase, isInLoop }: Moment): number {
  let rank = 0;
  if (!isInLoop) rank += RANK.outsideLoop;
  if (phase !== 'heard') rank += RANK.notHeard;
  if (line.request !== undefined || line.kind === 'data') rank += RANK.message;
  if (line.place !== undefined) rank += RANK.withPlace;
  return rank;
}

/** Lists the moments that the fault can meet: one for each instant, if possible one with a line of code. */
function momentsFor(
  free: ExperimentRun,
  { hosts, cut }: RecordedFault,
  { host: own }: Line,
): readonly Moment[] {
  const isHit = ({ host, line }: Moment): boolean => {
    // Data has its moment where it arrives, but a fault of its sender can stop it.
    if (own !== null) return host === own || (line.kind === 'data' && line.peer === own);
    const ends = [line.host, line.peer];
    if (cut === null) return ends.some((end) => hosts.includes(end ?? -1));
    return cut.some(([from, to]) => ends.includes(from) && ends.includes(to));
  };
  const byInstant = new Map<number, Moment>();
  for (const moment of free.moments.values()) {
    const known = byInstant.get(moment.at);
    if (isHit(moment) && (known === undefined || rankOf(moment) > rankOf(known)))
      byInstant.set(moment.at, moment);
  }
  return [...byInstant.values()];
}

function middleOfGap(moments: readonly Moment[], gap: number): number {
  const fromUs = moments[gap - 1]?.at ?? 0;
  return Math.max(1, Math.ceil((fromUs + (moments[gap]?.at ?? fromUs + 2 * marginUs)) / 2));
}
