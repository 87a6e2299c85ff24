/**
 * Judges trials in fresh worlds. The memory of programs is as new there, so only these runs make findings.
 */
import type { Told } from '../../../../properties/atomic/findings.ts';
import { toldHalfDone, toldRace } from '../../../../properties/atomic/findings.ts';
import type { Outcome } from '../../../../properties/atomic/outcome.ts';
import { A_THEN_B, isHarmful } from '../../../../properties/atomic/race.ts';
import { definitions } from '../../../../sim/servers/index.ts';
import type { ScenarioPlan } from '../../../engine/author/scenario.ts';
import type { OwnRun } from '../../../engine/run/run-contract.ts';
import type { RunSteered, SteeredRun } from '../../../engine/run/steerer.ts';
import { textOf } from '../requests/fields.ts';
import type { Lab } from '../world/lab.ts';
import { hasTwoPlacements } from '../world/schedules.ts';
import type { Asking, Searcher } from './search.ts';
import { ALONE, isAsExpected, judgeBroken, judgeTogether, keyOfTrial } from './search.ts';
import type { TaskOf } from '../task.ts';
import { withTask } from '../task.ts';
import type { PlannedCall, Trial } from '../trial.ts';

export type Verdict =
  | { readonly state: 'passed' }
  | { readonly state: 'undecided'; readonly why: string }
  | { readonly state: 'found'; readonly told: Told; readonly isHarmful: boolean };

/** A fresh run has no outcome, or the runs that were allowed are used up. */
class NoOutcome extends Error {}

const PASSED: Verdict = { state: 'passed' };

export class FreshRuns {
  /** How many it has made. */
  count = 0;
  /** The runs in which a program has crashed or hung. */
  readonly failed: OwnRun[] = [];
  readonly #plan: ScenarioPlan;
  readonly #walk: readonly PlannedCall[];
  readonly #searcher: Searcher;
  readonly #run: RunSteered;
  readonly #known = new Map<string, Outcome | null>();

  constructor(plan: ScenarioPlan, walk: readonly PlannedCall[], searcher: Searcher, run: RunSteered) {
    this.#plan = plan;
    this.#walk = walk;
    this.#searcher = searcher;
    this.#run = run;
  }

  /** Runs a trial for people. Its plan is the repro of what it finds. @param usual as in `Subject` */
  tell(trial: Trial, usual: readonly string[] | undefined): OwnRun & { readonly verdict: Verdict } {
    const task = { ...this.#taskOf(trial), usual, isTold: true };
    const plan = withTask(this.#plan, task);
    const { result, steered } = this.#runOnce(plan);
    return { plan, result, verdict: this.judge(task, (steered as Lab<Outcome | null>).result ?? null) };
  }

  /** @param outcome of the trial of the task; null: its run has ended early */
  judge({ trial, usual }: TaskOf<'trial'>, outcome: Outcome | null): Verdict {
    if (outcome === null) return { state: 'undecided', why: 'the run ended before its trial' };
    const verdict = this.answer(
      usual === undefined ? this.#judgePair(trial, outcome) : this.#judgeSingle(trial, outcome, usual),
    );
    return verdict ?? { state: 'undecided', why: 'a run to compare it with ended before its trial' };
  }

  /** Makes the runs that a search asks for. @returns undefined if one has no outcome, or they are too many */
  answer<T>(asking: Asking<T>, runsMax = Infinity): T | undefined {
    const most = this.count + runsMax;
    try {
      let next = asking.next();
      while (next.done !== true) next = asking.next(this.#outcomeOf(next.value, most));
      return next.value;
    } catch (error) {
      if (error instanceof NoOutcome) return undefined;
      throw error;
    }
  }

  #outcomeOf(trial: Trial, most: number): Outcome {
    const key = keyOfTrial(trial, !hasTwoPlacements(trial.case, this.#searcher.hosts));
    if (!this.#known.has(key) && this.count < most) {
      const { steered } = this.#runOnce(withTask(this.#plan, this.#taskOf(trial)));
      this.#known.set(key, (steered as Lab<Outcome | null>).result ?? null);
    }
    const outcome = this.#known.get(key);
    if (outcome == null) throw new NoOutcome();
    return outcome;
  }

  #runOnce(plan: ScenarioPlan): SteeredRun {
    const run = this.#run(plan);
    this.count += 1;
    if (run.result.findings.length > 0) this.failed.push({ plan, result: run.result });
    return run;
  }

  #taskOf(trial: Trial): TaskOf<'trial'> {
    const walk = this.#walk.slice(0, trial.case.start.call + 1);
    // A half-done request is told with the line of a write that only the whole one makes.
    const isTold = trial.case.requests.length === 1 && trial.schedule.type === 'order';
    return { type: 'trial', walk, roles: this.#searcher.roles, trial, isTold };
  }

  *#judgePair(trial: Trial, outcome: Outcome): Asking<Verdict> {
    const race = yield* judgeTogether(trial, outcome, this.#searcher, 1);
    if (race === 'unsure')
      return {
        state: 'undecided',
        why: 'repeats of one run leave different rows, so runs cannot be compared',
      };
    if (race === null)
      return otherState(trial, yield { ...trial, schedule: { type: 'order', order: A_THEN_B } }) ?? PASSED;
    const [a, b] = trial.case.requests.map((request) => ({ ...request, text: textOf(request) }));
    const onTwo = !trial.isOnOne && hasTwoPlacements(trial.case, this.#searcher.hosts);
    return {
      state: 'found',
      told: toldRace([a!, b!], race, outcome, { onTwo, queues: this.#searcher.roles.queues, isDriver }),
      isHarmful: isHarmful(race),
    };
  }

  *#judgeSingle(trial: Trial, outcome: Outcome, usual: readonly string[]): Asking<Verdict> {
    const whole = yield { ...trial, schedule: ALONE, repeat: 0 };
    const request = trial.case.requests[0]!;
    const found = judgeBroken(outcome, whole, usual, this.#searcher);
    if (found === null) return otherState(trial, whole) ?? PASSED;
    const fault = faultWords(trial, outcome, this.#searcher);
    return {
      state: 'found',
      told: toldHalfDone({ ...request, text: textOf(request) }, found, fault, isDriver),
      isHarmful: found.differs === 'read',
    };
  }
}

/** After a change of the code, a trial may pass only because its request no longer does anything. */
function otherState({ case: given }: Trial, outcome: Outcome): Verdict | null {
  const { status, result } = outcome.responses[0]!;
  if (isAsExpected(given, outcome) || result === 'succeeded') return null;
  return {
    state: 'undecided',
    why: `${given.requests[0]!.route} now gets ${status}, even alone. Run the scenario again to choose new trials`,
  };
}

/** The helpers of a client package begin with its name. */
function isDriver(name: string): boolean {
  const family = name.replace(/^@/, '').split(/[-/]/, 1)[0]!;
  return definitions.some(({ detection }) => [name, family].some((one) => detection?.package.test(one)));
}

function faultWords({ schedule }: Trial, { hit }: Outcome, { hosts }: Searcher): string {
  const [sender, server] = [hit!.sender, hit!.server].map((host) => hosts.roleOf(host).service);
  const fault = schedule.type === 'fault' ? schedule.fault : 'crash';
  if (fault === 'stub-error') return `${server} answers with 503`;
  return fault === 'lost-answer' ? `a response of ${server} gets lost` : `${sender} crashes`;
}
