/** Runs the changed setups of experiments within a budget, and decides whether each failed or held. */
import { citesRaftMessages, type Finding, detailOf } from '../../../properties/finding.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { focusOf, type Focus } from '../../../reports/programs/focus.ts';
import type { Line } from '../../../reports/programs/log/line.ts';
import { logOf } from '../../../reports/programs/log/log.ts';
import { momentsOf, type Moment } from '../../../reports/programs/moments.ts';
import { withOverrides } from '../../../sim/programs/servers/index.ts';
import type { Stacks } from '../../../sim/faults/steering.ts';
import { kindOf } from '../../engine/author/system-kind.ts';
import type { Scenario } from '../../engine/author/scenario.ts';
import type { Pinned } from '../../engine/replay/repro-fit.ts';
import { rerun, type Rerun, type RunInputs } from '../../engine/replay/rerun.ts';
import { isSameViolation, soughtOf, type Sought } from '../../engine/run/same-violation.ts';
import { IDLE_DISCOUNT } from '../../engine/shrink/limits.ts';
import { needsFewStacks } from '../runtime/stack-windows.ts';
import { recorderOf } from '../../engine/run/what-led-to.ts';
import { standardRuns } from './budget.ts';
import { isLaterCase } from './later-case.ts';
import { setupOf, type Setup } from './setup.ts';

export interface ExperimentRun {
  /**
   * `void`: it proves nothing, because it violated something else, or because the failing call did not
   * succeed in it. A run that `held` may end with a later case of the violation (`later-case.ts`).
   */
  readonly verdict: 'failed' | 'held' | 'void';
  readonly record: RunRecord;
  readonly log: readonly Line[];
  /** By id, in the order of the run. */
  readonly moments: ReadonlyMap<string, Moment>;
}

/** The budget has ended. */
export class OutOfRuns extends Error {}

export interface RunnerOptions {
  /** Undefined: a number that suits the size of the run. */
  readonly runsMax: number | undefined;
  /** Called now and then, so that a worker can show that it is alive. */
  readonly onProgress: () => void;
  /** Called before each run. */
  readonly onRun: () => void;
}

export class ExperimentRunner {
  /** The failing run as it was given. */
  readonly base: ExperimentRun;
  readonly setup: Setup;
  readonly finding: Finding;
  readonly focus: Focus;
  #runs = 0;
  readonly #runsMax: number;
  readonly #scenario: Scenario;
  readonly #stacks: Stacks;
  readonly #options: RunnerOptions;
  readonly #experiments = new Map<string, ExperimentRun>();

  /** Null if the run does not show the violation. */
  static open(
    scenario: Scenario,
    run: Pinned,
    sought: Sought,
    options: RunnerOptions,
  ): ExperimentRunner | null {
    const first = recorded(scenario, run, sought, 'all', options.onProgress);
    const stacks = first.verdict === 'same' ? stacksFor(first.record(), first.finding) : 'all';
    // Steps are compared by their lines, so all runs take the same stacks.
    const again = stacks === 'all' ? first : recorded(scenario, run, sought, stacks, options.onProgress);
    if (again.verdict === 'refused') throw again.error;
    return again.verdict === 'same'
      ? new ExperimentRunner(scenario, run, again.record(), again.finding, stacks, options)
      : null;
  }

  private constructor(
    scenario: Scenario,
    run: Pinned,
    record: RunRecord,
    finding: Finding,
    stacks: Stacks,
    options: RunnerOptions,
  ) {
    this.#stacks = stacks;
    this.#scenario = scenario;
    this.#options = options;
    const work = kindOf(scenario.system).workOf(record.hosts, record.events);
    this.#runsMax =
      options.runsMax ?? standardRuns(finding.lastsToEnd === true ? work / IDLE_DISCOUNT : work);
    this.finding = finding;
    this.base = experimentOf('failed', record, logOf(record, finding));
    this.focus = focusOf(record, this.base.log, finding);
    this.setup = setupOf(run.plan, run.decisions, record);
    this.#experiments.set(JSON.stringify(this.setup), this.base);
  }

  get runs(): number {
    return this.#runs;
  }
  get runsLeft(): number {
    return this.#runsMax - this.#runs;
  }
  /** The number of runs that held. */
  get passed(): number {
    return [...this.#experiments.values()].filter(({ verdict }) => verdict === 'held').length;
  }

  /** Counts runs that were made elsewhere. */
  spend(runs: number): void {
    this.#runs += runs;
  }

  /** A setup that has run before costs nothing. @throws OutOfRuns */
  run(setup: Setup): ExperimentRun {
    const key = JSON.stringify(setup);
    let experiment = this.#experiments.get(key);
    if (experiment !== undefined) return experiment;
    if (this.runsLeft < 1) throw new OutOfRuns();
    this.#options.onRun();
    this.#runs += 1;
    this.#experiments.set(key, (experiment = this.#checked(setup)));
    return experiment;
  }

  #checked(setup: Setup): ExperimentRun {
    const again = recorded(
      this.#scenario,
      setup,
      // An experiment has failed again even if its messages no longer show which rule of Raft was broken.
      { ...soughtOf(this.finding), raftRule: undefined },
      this.#stacks,
      this.#options.onProgress,
    );
    if (again.verdict === 'refused') return experimentOf('void', this.base.record, []);
    const record = again.record();
    if (again.verdict === 'same' && !isLaterCase(again.finding, this.finding, setup, record))
      return experimentOf('failed', record, logOf(record, again.finding));
    const log = logOf(record, null);
    const hasHeld = again.verdict === 'held' || again.verdict === 'same';
    return experimentOf(hasHeld && this.#hasFailingCall(log) ? 'held' : 'void', record, log);
  }

  /** A run in which the failing call never gets to its assertion holds for no good reason. */
  #hasFailingCall(log: readonly Line[]): boolean {
    const { failing } = this.focus;
    // Calls after the healing are only repeated while they fail.
    if (this.finding.property === 'calls-recover') return true;
    const key = this.base.log.find(({ kind, strand }) => kind === 'call' && strand?.call === failing)?.strand
      ?.key;
    if (key === undefined) return true;
    const own = log.filter(({ strand }) => strand?.key === key);
    // A 5xx during the start is no violation, but the call has failed all the same.
    const has5xx = own.some(({ request }) => request?.above.length === 0 && (request.status ?? 0) >= 500);
    if (has5xx && this.finding.rule === 'server-error') return false;
    return own.some(({ kind, isBad }) => kind === 'result' && isBad !== true);
  }
}

/** The stacks of promises cost most. They find who has asked for a request, and a protocol may have none. */
function stacksFor(record: RunRecord, finding: Finding): Stacks {
  const hasRequests = record.observations.some(({ observation }) => observation.kind === 'requestTaken');
  // A livelock breaks no rule of Raft. Its finding needs the lines of all messages of its loop.
  const citesLoop = citesRaftMessages(finding) && detailOf(finding, 'raft')?.raftRule === undefined;
  return needsFewStacks(finding) && !hasRequests && !citesLoop ? 'effects' : 'all';
}

function experimentOf(
  verdict: ExperimentRun['verdict'],
  record: RunRecord,
  log: readonly Line[],
): ExperimentRun {
  return { verdict, record, log, moments: new Map(momentsOf(record, log).map((one) => [one.id, one])) };
}

function recorded(
  scenario: Scenario,
  { answersWell, ...inputs }: RunInputs & Pick<Setup, 'answersWell'>,
  sought: Sought,
  stacks: Stacks,
  onProgress: () => void,
): Rerun & { record(): RunRecord } {
  const { world } = inputs.plan;
  const recorder = recorderOf(scenario, inputs.plan);
  recorder.stacks = stacks;
  const isSought = (finding: Finding): boolean => isSameViolation(soughtOf(finding), sought);
  const run = (): Rerun => rerun(scenario, inputs, isSought, { recorder, onProgress });
  const again = answersWell === undefined ? run() : withOverrides({ answersWell }, run);
  return { ...again, record: () => recorder.record(scenario.name, world.seed, world) };
}
