/**
 * Runs the survey, in which `atomicCalls()` learns what each route reads and writes. Each pass through the
 * race tests has a survey with a fixed seed, so that all workers and shards get the same list of tests.
 */
import { functionOf } from '../../../../properties/programs/services/calls.ts';
import type { Counters } from '../../../../reports/result/counts/counters.ts';
import { refusedRoutes } from '../../../../reports/result/counts/writes.ts';
import { heartbeat } from '../../../../sim/heartbeat.ts';
import type { SchemaLine } from '../../../../sim/store.ts';
import { runSteered } from '../../../programs/runtime/run-once.ts';
import type { PlanContext } from '../../../programs/schedule/experiments.ts';
import type { Watch } from '../../../programs/schedule/selection.ts';
import { learn, learnAgain, type Lesson } from '../../../programs/schedule/learning.ts';
import { probesIn } from '../../../programs/runtime/refusals.ts';
import type { SteeredRun } from '../../../programs/runtime/steerer.ts';
import { LeftOutLog, type LeftOutEntry } from '../plan/caps.ts';
import type { SurveyOptions } from '../plan/options.ts';
import { quietPlan, withTask, type Task } from '../plan/task.ts';
import type { PlannedCall } from '../plan/trial.ts';
import { hasWorked, withoutTrials, type Operation, type Survey } from '../requests/operations.ts';
import type { TrialHarness } from '../world/harness.ts';
import type { Explored, RouteSearch } from '../world/route-search.ts';
import { planWalk } from '../world/walk.ts';
import { sampleAtLimit, type Climb } from './ladders.ts';
import { gaveUp, limitsToFind, type Limit, type LimitTask, type Wanted } from './limits.ts';
import type { ScenarioPlan, Workload } from '../../../programs/types.ts';

export class Surveyor {
  /** The plan of all worlds of this pass, without a task. */
  readonly quiet: ScenarioPlan;
  readonly workload: Workload;
  readonly pass: number;
  readonly #context: PlanContext;
  readonly #drawn: ScenarioPlan;
  readonly #options: SurveyOptions;
  readonly #tag: string;

  /** @param tag tells the survey of a second walk from that of the first */
  constructor(context: PlanContext, workload: Workload, pass: number, options: SurveyOptions, tag = '') {
    this.#tag = tag;
    this.#context = context;
    this.workload = workload;
    this.pass = pass;
    this.#options = options;
    this.#drawn = context.drawn(1 + pass);
    this.quiet = quietPlan(this.#drawn);
  }

  /** The warnings of the search for requests, if the workload has one. */
  get counters(): Counters | undefined {
    return this.workload.walk === undefined ? this.#searchedWalk()?.counters : undefined;
  }

  /** All that the first trials need. @param watch gets the run of the survey, even if that is cached */
  survey(watch?: Watch): Survey {
    const explored = this.#learntWalk() ?? this.#searchedWalk();
    // Without any success, the drawn calls at least show what has failed.
    const { walk, refused } =
      explored !== undefined && explored.walk.length > 0
        ? { ...explored, walk: [...explored.walk, ...this.#callsBeside(explored.walk)] }
        : { walk: planWalk(this.workload, this.#drawn, this.pass), refused: new Map<string, string>() };
    const lesson = this.#lesson<Survey>(
      'what each operation reads and writes',
      () => [walk, this.#options],
      () => {
        const { result, steered } = this.#runWhole({ type: 'survey', walk });
        const surveyed = (steered as TrialHarness<Survey>).result;
        // The seed makes the same walk, and reports what has ended it.
        if (surveyed === undefined)
          return withoutTrials(
            walk,
            'no race was tested, because a program failed while atomicCalls() was learning what each operation does',
          );
        const harmlessRefusals = result.findings.length === 0 ? probesIn(this.#context.scenario, result) : [];
        return { ...surveyed, harmlessRefusals };
      },
    );
    const { scenario } = this.#context;
    const survey =
      watch === undefined ? learn(scenario, lesson) : learnAgain(scenario, lesson, watch.around, hasWorked);
    if (survey.whyNone !== undefined) return survey;
    const skipped = limitsToFind(survey, new LeftOutLog())
      .filter((wanted) => this.#skips(wanted))
      .map(({ name }) => `${name} was not repeated until it is refused`);
    const failing = new Map([...refused, ...survey.failing]);
    const harmlessRefusals = failing.size === 0 ? survey.harmlessRefusals : [];
    const roles = { ...survey.roles, unknownReaders: this.#routesThatNeverWorked(survey, failing) };
    return { ...survey, roles, failing, harmlessRefusals, untried: [...survey.untried, ...skipped] };
  }

  /**
   * The survey with a sample at each limit, such as the last seat. It takes longer than the survey itself.
   */
  withLimits(survey: Survey): Survey {
    const { walk, roles } = survey;
    const leftOut = new LeftOutLog(this.#options.effort);
    const wanted = limitsToFind(survey, leftOut).filter((operation) => !this.#skips(operation));
    if (wanted.length === 0) return survey;
    const limits = this.#learn(
      'which requests have a quota',
      () => [walk, roles, wanted, this.#options],
      () => this.#limits(survey, wanted),
    );
    const operations = survey.operations.map((operation) =>
      withLimit(
        operation,
        limits.find(({ name }) => name === operation.name),
        leftOut,
      ),
    );
    leftOut.add(...limits.flatMap((limit) => limit.leftOut ?? []));
    return { ...survey, operations, leftOut: leftOut.entries };
  }

  /** As in `Selectable`. */
  schema(): readonly SchemaLine[] | undefined {
    return this.#run({ type: 'schema', walk: [] });
  }

  /** A POST may read, too. The GETs come first, because a warning has room for only a few routes. */
  #routesThatNeverWorked({ operations }: Survey, failing: Survey['failing']): readonly string[] {
    const working = operations.flatMap(({ name }) => (failing.has(name) ? [] : name));
    return [...new Set([...failing.keys(), ...refusedRoutes(this.workload.counters)])]
      .filter((route) => !working.includes(route))
      .sort((a, b) => Number(b.startsWith('GET ')) - Number(a.startsWith('GET ')));
  }

  #limits(survey: Survey, wanted: readonly Wanted[]): readonly Limit[] {
    const { walk, roles } = survey;
    const restoring = wanted.filter(({ usesMemory }) => !usesMemory);
    const found =
      restoring.length === 0 ? [] : this.#run<Limit[]>({ type: 'limits', walk, roles, wanted: restoring });
    return wanted.flatMap((candidate) => {
      const limit = found?.find(({ name }) => name === candidate.name);
      if (candidate.usesMemory || limit?.usesMemory === true) return this.#limitInMemory(survey, candidate);
      const reason = 'the simulation that looks for limits ended before it came to this operation';
      return (
        limit ?? {
          name: candidate.name,
          sample: null,
          usesMemory: false,
          leftOut: [{ subject: candidate.name, reason }],
        }
      );
    });
  }

  /** Each ladder in memory takes a fresh world, which would have to repeat the long calls before it. */
  #skips({ usesMemory }: Wanted): boolean {
    return usesMemory && this.workload.hasLongCalls === true;
  }

  #limitInMemory({ walk }: Survey, { name, sample, ladders }: Wanted): Limit {
    const leftOut: LeftOutEntry[] = [];
    for (const ladder of this.workload.hasLongCalls === true ? [] : ladders) {
      const climb = this.#run<Climb>({
        type: 'ladder',
        walk,
        start: sample.start,
        ladder: { ...ladder, usesMemory: true },
      });
      if (climb?.end === 'limit') return { name, sample: sampleAtLimit(sample, climb), usesMemory: true };
      if (climb?.end === 'gave up') leftOut.push(gaveUp(name, climb.done));
    }
    return { name, sample: null, usesMemory: true, leftOut };
  }

  /** A combined workload may have other calls, too. They come last, because the routes count their calls. */
  #callsBeside(walk: readonly PlannedCall[]): readonly PlannedCall[] {
    const { functions = [], documented: ofDocuments = [] } = this.workload;
    const routes =
      this.workload.walk === undefined
        ? ofDocuments.map(({ name }) => name)
        : walk.map(({ op }) => functionOf(op));
    if (functions.every((name) => routes.includes(name))) return [];
    return planWalk(this.workload, this.#drawn, this.pass).filter(
      ({ op }) => !routes.includes(functionOf(op)),
    );
  }

  #learntWalk(): Explored | undefined {
    const { length } = this.#drawn.clients;
    const walk = this.workload.walk?.map((call) => ({ ...call, client: call.client % length }));
    return walk && { walk, refused: new Map() };
  }

  #searchedWalk(): Explored | undefined {
    const { documented: routes, searchRoutes } = this.workload;
    if (searchRoutes === undefined) return undefined;
    return this.#learn(
      'requests that succeed',
      () => routes,
      () => (searchRoutes as RouteSearch)(routes, this.#context.scenario.system, this.quiet),
    );
  }

  #learn<T>(what: string, inputs: () => unknown, run: () => T): T {
    return learn(this.#context.scenario, this.#lesson(what, inputs, run));
  }

  #lesson<T>(what: string, inputs: () => unknown, run: () => T): Lesson<T> {
    return { what, tag: this.#tag, pass: this.pass, inputs: () => [this.quiet, inputs()], run };
  }

  /** @returns undefined if a program has failed */
  #run<Result>(task: Task | LimitTask): Result | undefined {
    return (this.#runWhole(task).steered as TrialHarness<Result>).result;
  }

  #runWhole(task: Task): SteeredRun {
    const plan = withTask(this.quiet, task);
    return runSteered(this.#context.scenario, plan.world.seed, plan, { onProgress: heartbeat });
  }
}

function withLimit(operation: Operation, limit: Limit | undefined, leftOut: LeftOutLog): Operation {
  if (limit === undefined) return operation;
  const { samples } = operation;
  const atLimit = limit.sample === null ? [] : [limit.sample];
  // Each trial in memory takes a fresh world, so such an operation gets fewer states.
  const all = samples.toSpliced(1, 0, ...atLimit);
  const { name, usesMemory } = limit;
  return { ...operation, samples: usesMemory ? leftOut.take('states', name, all, 1.5) : all, usesMemory };
}
