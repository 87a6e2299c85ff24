/** For the survey of `atomicCalls()`: resends requests on restored data, to see what they read and write. */
import { responseIn, type Outcome, type OwnedStep } from '../../../../properties/backends/atomic/outcome.ts';
import type { Background } from '../../../../properties/backends/atomic/roles.ts';
import { areasIn, withAll, type Step } from '../../../../properties/backends/atomic/steps.ts';
import type { Request } from '../plan/trial.ts';
import { exampleOf, type Operation, type Sample } from '../requests/operations.ts';
import type { TrialHarness, Script } from '../world/harness.ts';
import type { SavedData } from '../world/server-data.ts';
import { restore } from '../world/starts.ts';
import { sendAlone, TrialRun } from '../world/trial-run.ts';
import { jobsOf, QUIET_US } from './pace.ts';
import type { Logged } from './walk-log.ts';

export interface Probed {
  readonly sample: Sample;
  readonly saved: SavedData;
  readonly outcome: Outcome;
  readonly events: number;
  readonly isAsInWalk: boolean;
}

export interface Probes {
  readonly probed: readonly Probed[];
  /** Two runs of the first request, and the background steps that have followed both. */
  readonly outcomes: readonly Outcome[];
  readonly jobs: readonly Step[];
}

/** Work that follows a request by a short timer. */
const JOB_QUIET_US = 1_500_000;
const SETTLE_US_MAX = 30_000_000;

export function ownStepsIn({ steps }: Outcome): readonly OwnedStep[] {
  return steps.filter(({ owner, to }) => owner === 0 && to !== 'service');
}

export class Prober {
  readonly #harness: TrialHarness;
  readonly #background: Background;
  readonly #periodUs: number;

  constructor(harness: TrialHarness, background: Background, periodUs: number) {
    this.#harness = harness;
    this.#background = background;
    this.#periodUs = periodUs;
  }

  /**
   * @param logged the requests of one operation
   * @param first the state before the walk. Null: the operation needs no sample unless it writes
   */
  *probe(logged: readonly Logged[], first: SavedData | null): Script<Probes> {
    const kept = logged.flatMap(({ saved, ...rest }) => (saved === null ? [] : [{ ...rest, saved }]));
    const writing = kept.filter(({ hasWritten }) => hasWritten);
    const most = this.#harness.leftOut.most('states');
    const chosen = writing.length > most ? [...writing.slice(0, most - 1), ...writing.slice(-1)] : writing;
    if (chosen !== writing) this.#harness.leftOut.reached('states', exampleOf({ instances: logged }).route);
    const probed: Probed[] = [];
    for (const state of chosen) probed.push(yield* this.#probe(state, state.saved, probed.length === 0));
    if (probed.length === 0 && first !== null) probed.push(...(yield* this.#rescue(logged, first)));
    const [reading] = kept;
    if (probed.length === 0 && first !== null && reading !== undefined)
      probed.push(yield* this.#probe(reading, reading.saved, true));
    const [candidate] = probed;
    if (candidate === undefined) return { probed, outcomes: [], jobs: [] };
    const { routine } = this.#background;
    const mayHaveJobs = candidate.outcome.steps.some(
      ({ owner, name }) => owner !== 0 && !routine.includes(name),
    );
    const outcomes = [
      candidate.outcome,
      mayHaveJobs ? yield* this.#run(candidate.sample.request, candidate.saved, true) : candidate.outcome,
    ];
    return { probed, outcomes, jobs: jobsOf(outcomes, this.#background) };
  }

  /** The areas that a request of this operation keeps in memory. @see Operation.remembered */
  *remembered(logged: readonly Logged[]): Script<NonNullable<Operation['remembered']>> {
    const kept = logged.find(({ saved, hasSucceeded }) => saved !== null && hasSucceeded);
    if (kept?.saved == null) return [];
    const harness = this.#harness;
    yield* restore(harness, kept.saved);
    const readsOf = (steps: readonly Step[]): readonly string[] => areasIn(steps, 'reads');
    const asked = [readsOf(kept.walked.steps.filter(({ root }) => root.kind === 'call'))];
    // The first repeat may fill a cache that a later write of the walk has emptied.
    for (let repeats = 0; repeats < 2; repeats += 1) {
      const outcome = (yield* sendAlone(harness, this.#background, kept.request, 0)).outcome([]);
      if (responseIn(outcome, 0).result !== 'succeeded') return [];
      asked.push(readsOf(ownStepsIn(outcome)));
      if (asked.at(-1)?.length === 0) return 'all';
    }
    return withAll([], asked.flat()).filter((area) => asked.at(-1)?.includes(area) === false);
  }

  /** Earlier calls may have used up what a request needs. So it is sent before all of them. */
  *#rescue(logged: readonly Logged[], first: SavedData): Script<readonly Probed[]> {
    for (const state of logged.slice(0, this.#harness.leftOut.most('states'))) {
      const probed = yield* this.#probe({ ...state, position: { call: 0, request: 0 } }, first, false);
      if (probed.sample.expected.writes && responseIn(probed.outcome, 0).result === 'succeeded')
        return [{ ...probed, isAsInWalk: true }];
    }
    return [];
  }

  *#probe(logged: Logged, saved: SavedData, waitsForJobs: boolean): Script<Probed> {
    const { request, position, walked } = logged;
    const { events } = this.#harness;
    const outcome = yield* this.#run(request, saved, waitsForJobs);
    const { status, result } = responseIn(outcome, 0);
    const writes = ownStepsIn(outcome).some(({ commits }) => commits.length > 0);
    const wroteInWalk = walked.steps.some(
      ({ root, commits }) => root.kind === 'call' && root.id === walked.call && commits.length > 0,
    );
    // The walk knows only the status of HTTP, which is 200 for gRPC and GraphQL.
    const isSameStatus = /^\d+( with an error result)?$/.test(status)
      ? Number.parseInt(status) === walked.status
      : result === 'succeeded' || !wroteInWalk;
    const isAsInWalk = isSameStatus && (writes || !wroteInWalk);
    const expected = isAsInWalk ? { status, writes } : { status: '', writes: wroteInWalk };
    const sample = { start: { ...position, then: [] }, request, expected };
    return { sample, saved, outcome, events: this.#harness.events - events, isAsInWalk };
  }

  *#run(request: Request, saved: SavedData, waitsForJobs: boolean): Script<Outcome> {
    const harness = this.#harness;
    const { routine } = this.#background;
    const quietUs = waitsForJobs ? Math.max(JOB_QUIET_US, this.#periodUs) : QUIET_US;
    const settle = (run: TrialRun, us: number): Script =>
      harness.settle({
        quietUs: us,
        maxUs: SETTLE_US_MAX,
        isWork: (step) => run.isWork(step) || (run.counts(step) && !routine.includes(step.name)),
      });
    yield* restore(harness, saved);
    // The state may have jobs of earlier requests.
    yield* settle(
      new TrialRun(harness, this.#background),
      waitsForJobs ? Math.max(QUIET_US, this.#periodUs) : QUIET_US,
    );
    const before =
      waitsForJobs && harness.hosts.hasMail && harness.data.obstacle() === null ? harness.data.save() : null;
    const run = new TrialRun(harness, this.#background);
    run.send(0, request);
    yield* run.waitForResponses();
    yield* settle(run, quietUs);
    const changes = before?.changes(run.answeredMs) ?? [];
    before?.release();
    return run.outcome(changes);
  }
}
