/**
 * Turns a crash of a program during a race test into a finding, once a fresh simulation confirms it. A crash
 * does not end its trial, so it hides no race and no partial write.
 */
import { evidence, type Finding, type Violation } from '../../../../properties/finding.ts';
import { healthCheck, howToAllow } from '../../../../properties/backends/health/check.ts';
import {
  describeCrash,
  reasonOfDeath,
  type CrashCheck,
  type Death,
} from '../../../../properties/backends/health/no-crashes.ts';
import { firstOfEach } from '../../../../properties/map-entries.ts';
import { processAlive } from '../../../../properties/process-alive.ts';
import { serviceAt } from '../../../../properties/programs/services/service-at.ts';
import type { Scenario, ScenarioPlan } from '../../../engine/author/scenario.ts';
import { inPhase } from '../../../engine/run/phases.ts';
import type { RunSteered, SteeredRun } from '../../../programs/runtime/steerer.ts';
import { kindOf } from '../kinds/index.ts';
import { ID, taskOf, withTask, type TaskOf } from '../plan/task.ts';
import { keyOfTrial, requestsIn } from '../plan/trial.ts';
import type { TrialChecker } from '../search/kind.ts';
import type { Crash } from '../world/crash-log.ts';
import type { TrialHarness } from '../world/harness.ts';
import { optionLine } from './found.ts';
import { withEditLines } from './needed-edits.ts';
import type { OwnRun, SeedResult } from '../../../programs/types.ts';

/** A program whose start has failed so often in a row, and that is still down, does not come up. */
const FAILED_STARTS_MAX = 5;
/** Most pauses take about 20 ms. One that is this long may run into a program's timeout. */
const LONG_PAUSE_US = 100_000;

export class CrashChecker {
  readonly #checker: TrialChecker;
  readonly #run: RunSteered;
  /** Undefined without `healthy()`. */
  readonly #check: CrashCheck | undefined;
  /** The scenario has `healthy({ crashes: false })`. */
  readonly #isOff: boolean;
  /** The hosts that the scenario itself restarts, by `restartMs` or `production()`. */
  readonly #restarted: readonly number[];
  readonly #suspects: { readonly plan: ScenarioPlan; readonly crash: Crash }[] = [];

  constructor({ properties, mixed }: Scenario, checker: TrialChecker, run: RunSteered) {
    this.#checker = checker;
    this.#run = run;
    this.#check = properties.find((property): property is CrashCheck => 'exceptsCrash' in property);
    this.#isOff = this.#check === undefined && properties.some(({ family }) => family === healthCheck.family);
    const restartsAll = (mixed?.mixes.length ?? 0) > 0;
    this.#restarted = checker.hosts.services.flatMap(({ hosts, isRestarted = restartsAll }) =>
      isRestarted ? hosts : [],
    );
  }

  /** Makes a further run, and collects its crashes. */
  readonly run: RunSteered = (plan) => {
    const run = this.#run(plan);
    this.collect(plan, run);
    return run;
  };

  collect(plan: ScenarioPlan, run: SteeredRun): void {
    for (const crash of this.#crashesIn(run)) this.#suspects.push({ plan, crash });
  }

  /** @returns one run for each distinct crash that a fresh world shows, with its violation or warning */
  confirmAll(): readonly OwnRun[] {
    const { leftOut } = this.#checker;
    return [...Map.groupBy(this.#suspects, ({ crash }) => this.#keyOf(crash)).values()].flatMap((alike) => {
      const sorted = alike.toSorted((a, b) => this.#worstFirst(a.crash, b.crash));
      const distinct = firstOfEach(sorted, ({ crash }) => keyOfTrial(crash.trial));
      for (const { plan, crash } of distinct.slice(0, leftOut.most('suspects'))) {
        const confirmed = inPhase('confirm', subjectOf(crash), () => this.#confirm(plan, crash));
        if (confirmed !== null) return confirmed;
      }
      const reason = 'a program crashed, but no run from a fresh start confirmed that the trial caused it';
      for (const { crash } of distinct) leftOut.add({ subject: subjectOf(crash), reason });
      return [];
    });
  }

  /**
   * @param run of one trial in a fresh world, without references
   * @returns its result with the finding of the crash that the task names. Null: it has no such crash
   */
  resultOf(plan: ScenarioPlan, task: TaskOf<'trial'>, run: SteeredRun): SeedResult | null {
    if (task.crash === undefined) return null;
    const crash = this.#causedByTrial(plan, task, run).find((one) => this.#keyOf(one) === task.crash);
    return crash === undefined ? null : this.#withCrash(run.result, crash, task);
  }

  #confirm(world: ScenarioPlan, suspect: Crash): OwnRun | null {
    const { case: given } = suspect.trial;
    const task: TaskOf<'trial'> = {
      type: 'trial',
      walk: taskOf(world).walk.filter(({ index }, i) => (index ?? i) <= given.start.call),
      roles: this.#checker.roles,
      // The long ids of moved sequences may overflow a column, and that crash would be our fault.
      trial: { ...suspect.trial, case: { ...given, hasShortSerials: true } },
      isTold: true,
      crash: this.#keyOf(suspect),
    };
    const plan = withTask(world, task);
    const result = this.resultOf(plan, task, this.#run(plan));
    return result && { plan, result };
  }

  /** @returns the violations first */
  #causedByTrial(plan: ScenarioPlan, task: TaskOf<'trial'>, run: SteeredRun): readonly Crash[] {
    const crashes = this.#crashesIn(run).toSorted((a, b) => this.#worstFirst(a, b));
    const reference = kindOf(task.trial).referenceForCrashes?.(task.trial);
    if (reference === undefined || crashes.length === 0) return crashes;
    const usual = this.#crashesIn(this.#run(withTask(plan, { ...task, trial: reference })));
    return crashes.filter((crash) => usual.every((other) => this.#keyOf(other) !== this.#keyOf(crash)));
  }

  #crashesIn({ steered }: SteeredRun): readonly Crash[] {
    const { hosts } = this.#checker;
    return (this.#isOff ? [] : (steered as TrialHarness).crashes.all).filter(
      ({ death, envelope: { node } }) => {
        const names = [hosts.roleOf(node).service, reasonOfDeath(death), death.error?.place ?? ''];
        return hosts.isProgram(node) && this.#check?.exceptsCrash(...names) !== true;
      },
    );
  }

  /** The same for the crashes of one service at the same lines. Repros store it, so it has no folders. */
  #keyOf({ death, envelope }: Crash): string {
    const frames = detailsOf(death).filter((line) => line.startsWith('at '));
    const lines = frames.flatMap((frame) => /[^/\\\s(]+:\d+/.exec(frame) ?? []);
    return [this.#checker.hosts.roleOf(envelope.node).service, death.error?.name ?? 'exit', ...lines].join(
      ' ',
    );
  }

  #worstFirst(a: Crash, b: Crash): number {
    return Number(this.#excuseFor(a) !== null) - Number(this.#excuseFor(b) !== null);
  }

  /** Why a crash is only a warning. Null: it is a violation. */
  #excuseFor({ trial, death, envelope, failedStarts, pausedUs, hasRecovered }: Crash): string | null {
    if (failedStarts > 0)
      return hasRecovered || failedStarts < FAILED_STARTS_MAX
        ? 'It was still starting, and was restarted.'
        : null;
    const disturbance = kindOf(trial).disturbanceOf?.(trial);
    const isOnPurpose = death.error === undefined;
    const isSupervised = death.kind === 'workerDied' || this.#restarted.includes(envelope.node);
    if (disturbance === 'fault' && (isOnPurpose || (isSupervised && this.#check === undefined)))
      return 'That followed an injected fault, after which a program may rely on its restart.';
    const mayBeTimeout = disturbance === 'clock-jump' || pausedUs >= LONG_PAUSE_US;
    return isOnPurpose && mayBeTimeout
      ? 'It may have given up because the test delayed it or moved its clock.'
      : null;
  }

  #withCrash(result: SeedResult, crash: Crash, { walk, trial }: TaskOf<'trial'>): SeedResult {
    const { hosts, settings } = this.#checker;
    const { death, envelope } = crash;
    const { at, seq, node } = envelope;
    const { service } = hosts.roleOf(node);
    const name = subjectOf(crash);
    const subject = this.#keyOf(crash);
    const place = serviceAt(hosts.services, node)?.entry;
    const violation = describeDeath(crash, hosts.nameOf(node), service);
    const details = [...detailsOf(death), `in this test of atomicCalls(): ${name}`];
    const found = {
      evidence: [],
      ...violation,
      ...(place !== undefined && { place }),
      subject,
      details,
      at,
      seq,
      nodes: [node],
    };
    const excuse = this.#excuseFor(crash);
    const callers = requestsIn(trial.case.parties).flatMap(({ route, call }) => [route, call]);
    const toSilence = optionLine('except', name);
    if (excuse !== null && !settings.isRule([name, ...callers])) {
      const finding = { ...found, property: ID, message: `${found.message.replace(/\.$/, '')}. ${excuse}` };
      const warning = { finding, subject, toRule: optionLine('rule', name), toSilence };
      return { ...result, findings: [], warnings: [warning] };
    }
    const advice =
      this.#check === undefined
        ? [`to skip that test: ${toSilence}`]
        : howToAllow('crashes', death.error?.place || service);
    const finding: Finding = {
      ...found,
      property: (this.#check ?? processAlive).id,
      details: [...details, ...advice],
    };
    return withEditLines({ ...result, findings: [finding] }, walk, trial.case);
  }
}

function subjectOf({ trial }: Crash): string {
  return kindOf(trial).nameOf(trial.case);
}

function detailsOf(death: Death): readonly string[] {
  return death.error?.details ?? (death.kind === 'exited' ? death.details : undefined) ?? [];
}

function describeDeath({ death, envelope }: Crash, host: string, service: string): Violation {
  if (death.error !== undefined) return describeCrash(death, envelope, host, service);
  const what = `ended itself with ${reasonOfDeath(death)}`;
  return {
    rule: 'exited',
    topic: service,
    message: `${host} ${what}.`,
    evidence: [evidence(death, envelope, what)],
  };
}
