/** Experiments with what is either there or not: a fault, a stub's bad answer, a lost or slow message. */
import { group } from 'd3-array';
import type { ObservationOf } from '../../../core/observe.ts';
import { hostName } from '../../../properties/run/hosts.ts';
import type { RecordedFault } from '../../../properties/run/run-record.ts';
import type { Line } from '../../../reports/programs/log/line.ts';
import { requestWords } from '../../../reports/programs/request-words.ts';
import { fileAndLine } from '../../../reports/timeline/step.ts';
import { instant, preciseDuration } from '../../../reports/words/figures.ts';
import { faultsOf } from '../../engine/author/plan-parts.ts';
import { withoutEpisodes } from '../../engine/replay/rerun.ts';
import type { Evidence, Result } from './evidence.ts';
import {
  countOf,
  formatCause,
  formatCount,
  formatEvidence,
  isProved,
  isRefuted,
  runsMin,
  variants,
} from './evidence.ts';
import type { ExperimentRunner, ExperimentRun } from './experiment-runner.ts';
import { withOtherDelays, type Setup } from './setup.ts';

export interface Switch {
  /** Null if no step shows it. */
  readonly line: Line | null;
  /** `bank lost its answer to POST /charges (shop.ts:14)` */
  readonly clause: string;
  /** `bank responded normally` */
  readonly otherwise: string;
  readonly off: (setup: Setup) => Setup;
}

/** Only so many of the last switches of each kind are tried. */
const switchesMax = 4;
/** Runs that show that the violation needs a further thing. */
const furtherRuns = 3;

const stubDid = {
  error: 'failed',
  'lost-answer': 'lost its response to',
  'late-answer': 'responded late to',
} as const;

export function faultSwitches({ base, setup }: ExperimentRunner): readonly Switch[] {
  const own = new Set(faultsOf(setup.plan).map(({ id }) => id));
  return base.log
    .filter(({ fault }) => own.has(fault?.episode ?? -1))
    .slice(-switchesMax)
    .map((line) => ({
      line,
      clause: `${line.fault!.clause} at ${instant(line.at)}`,
      otherwise: 'that did not happen',
      off: (one) => withoutEpisodes(one, [line.fault!.episode]),
    }));
}

export function stubSwitches({ base: { record, log } }: ExperimentRunner): readonly Switch[] {
  return record.observations
    .flatMap(({ observation }): readonly Switch[] => {
      if (observation.kind !== 'stubFailed') return [];
      const { request, nth, how } = observation as ObservationOf<'stubFailed'>;
      const line = log.find((one) => one.request?.id === request);
      if (line?.host == null) return [];
      const [host, name] = [line.host, hostName(line.host, record)];
      const place = line.place === undefined ? '' : ` (${fileAndLine(line.place)})`;
      const clause = `${name} ${stubDid[how]} ${requestWords(line.request!, 70)}${place}`;
      return [
        {
          line,
          clause,
          otherwise: `${name} responded normally`,
          off: (one) => ({ ...one, answersWell: { host, nth } }),
        },
      ];
    })
    .slice(-switchesMax);
}

/** For stubs that failed several times, where each failure may be enough. */
export function wholeStubSwitches(runner: ExperimentRunner): readonly Switch[] {
  const all = stubSwitches(runner);
  return [...group(all, ({ line }) => line!.host!)]
    .filter(([, own]) => own.length > 1)
    .map(([host, [first]]) => ({
      ...first!,
      clause: `${first!.clause} and failed other requests, too`,
      off: (one) => ({ ...one, answersWell: { host } }),
    }));
}

/** The messages that shrinking could not make usual. */
export function messageSwitches({ setup, base: { record, log } }: ExperimentRunner): readonly Switch[] {
  const { network } = setup.plan.world;
  const { messages, steps } = record;
  return setup.decisions.slice(-switchesMax).map((decision) => {
    const [from, to] = decision.link.split('>').map(Number) as [number, number];
    const sent = messages.step.find(
      (step, i) => steps.host[step] === from && messages.to[i] === to && messages.number[i] === decision.n,
    );
    const line = log.find(
      ({ request: one }) => one !== undefined && (one.sent === sent || one.answered === sent),
    );
    const what = line === undefined ? '' : ` (of ${requestWords(line.request!, 70)})`;
    const did =
      decision.drop === true
        ? 'was lost'
        : `took ${preciseDuration(decision.delayUs ?? network.delay.minUs)}`;
    return {
      line: line ?? null,
      clause: `a packet from ${hostName(from, record)} to ${hostName(to, record)}${what} ${did}`,
      otherwise: 'it took the usual time',
      off: (one) => ({ ...one, decisions: one.decisions.filter((other) => other !== decision) }),
    };
  });
}

/**
 * With a single fault, a few runs prove that the violation needs it. That stands if the search for its window
 * finds nothing, or has no time.
 */
export function onlyFault(runner: ExperimentRunner): Result | null {
  const [only, ...others] = faultSwitches(runner);
  return only === undefined || others.length > 0 ? null : switchedOff(runner, only, runsMin);
}

/**
 * Null if the violation does not need it, or the runs do not prove that.
 * @param variantsMax the most runs on each side
 */
export function switchedOff(
  runner: ExperimentRunner,
  { line, clause, otherwise, off }: Switch,
  variantsMax = variants,
): Result | null {
  const experiment = runner.run(off(runner.setup));
  if (experiment.verdict !== 'held') return null;
  const [inside, outside, failing]: [ExperimentRun[], ExperimentRun[], Setup[]] = [[], [], []];
  const evidence = (): Evidence => ({ inside: countOf(inside), outside: countOf(outside) });
  for (let variant = 0; variant < variantsMax && !isRefuted(evidence()); variant += 1) {
    if (runner.runsLeft < 2 && isProved(evidence())) break;
    const setup = withOtherDelays(runner.setup, variant);
    inside.push(runner.run(setup));
    if (inside.at(-1)!.verdict === 'failed') failing.push(setup);
    outside.push(runner.run(off(setup)));
  }
  if (!isProved(evidence())) return null;
  return {
    outcome: 'condition',
    sentences: () => [formatEvidence(evidence(), clause, `in which ${otherwise}`)],
    cause: () => formatCause(clause, otherwise),
    named: line === null ? [] : [line.id],
    decides: line?.id ?? null,
    nearest: { change: () => otherwise, experiment },
    failing,
  };
}

/** A sentence if the failing setups all hold without this thing. */
export function alsoNeeded(
  runner: ExperimentRunner,
  failing: readonly Setup[],
  { clause, otherwise, off }: Switch,
): string | null {
  const experiments: ExperimentRun[] = [];
  for (const setup of failing.slice(0, furtherRuns)) {
    experiments.push(runner.run(off(setup)));
    if (experiments.at(-1)!.verdict !== 'held') return null;
  }
  if (experiments.length < furtherRuns) return null;
  return `The failure also requires that ${clause}: the scenario failed in ${formatCount(countOf(experiments))} runs in which ${otherwise}.`;
}

/** Whether programs see nothing of a fault but later messages: TCP repairs what it does. */
export function onlyDelays({ fault }: RecordedFault): boolean {
  return /^(slow|reordering|lossy|duplicating|rest-cut-off)$/.test(fault);
}
