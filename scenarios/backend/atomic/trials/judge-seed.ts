/** Confirms the suspects of a seed's world, and tries what that world has left. */
import { keyOfMistake } from '../../../../properties/atomic/findings.ts';
import type { LeftOut } from '../../../../properties/atomic/left-out.ts';
import type { Finding, Suspicion } from '../../../../properties/finding.ts';
import { functionOf } from '../../../../properties/services/health/calls.ts';
import { addCounters, type Counters, type Counts } from '../../../../reports/result/counters.ts';
import type { ScenarioPlan } from '../../../engine/author/scenario.ts';
import type { OwnRun, SeedResult } from '../../../engine/run/run-contract.ts';
import type { Judging, SteeredRun } from '../../../engine/run/steerer.ts';
import { inPhase } from '../../../engine/schedule/phases.ts';
import { kindOf, trialKinds } from '../kinds/index.ts';
import { ID, taskOf, withTask, type TaskOf } from '../plan/task.ts';
import { keyOfTrial, type PlannedCall, type Subject } from '../plan/trial.ts';
import { progressOf, type Judge, type Progress, type Suspect } from '../search/kind.ts';
import type { Lab } from '../world/lab.ts';
import { withFound } from './found.ts';
import { FreshRuns, type Confirmation } from './fresh-runs.ts';
import type { Searched } from './search-world.ts';

/** A subject with unfinished cases gets at most this many worlds with restored data. */
const WORLDS_MAX = 3;
/**
 * The most fresh runs for a subject that depends on memory, and for one that restored data has not finished.
 */
const FRESH_RUNS_MAX = { memory: 150, rescue: 12 };

export class SeedJudge {
  readonly #plan: ScenarioPlan;
  readonly #task: TaskOf<'subjects'>;
  readonly #first: SteeredRun;
  readonly #judging: Judging;
  readonly #fresh: FreshRuns;
  /** By the subjects of their findings. */
  readonly #violations = new Map<string, OwnRun>();
  readonly #warnings = new Map<string, Suspicion>();
  /** As in `Suspect`, of those warnings. */
  readonly #unread = new Set<string>();
  /** The names of the subjects with a verdict for some trial. */
  readonly #judged = new Set<string>();
  /** The names of those that need no further trial: they have a violation, or no case is left. */
  readonly #finished = new Set<string>();
  /** The names of those with a suspect that a fresh run has neither confirmed nor cleared. */
  readonly #undecided = new Set<string>();
  /** The functions whose requests have succeeded in a trial. */
  readonly #succeeded = new Set<string>();
  /** By their texts. */
  readonly #leftOut = new Map<string, LeftOut>();
  #trials = 0;

  constructor(
    plan: ScenarioPlan,
    task: TaskOf<'subjects'>,
    first: SteeredRun,
    judge: Omit<Judge, 'isRestoring'>,
    judging: Judging,
  ) {
    this.#plan = plan;
    this.#task = task;
    this.#first = first;
    this.#judging = judging;
    this.#fresh = new FreshRuns(plan, task.walk, judge, judging.run);
  }

  judge(): SeedResult {
    const { subjects } = this.#task;
    // A failure counts only in a world in which no data was put back.
    if (subjects.length === 0) this.#keep({ plan: this.#plan, result: this.#first.result });
    for (const subject of this.#searchRestoredData()) this.#searchFreshWorlds(subject, FRESH_RUNS_MAX.rescue);
    for (const subject of subjects.filter(({ usesMemory }) => usesMemory))
      this.#searchFreshWorlds(subject, FRESH_RUNS_MAX.memory);
    return this.#result(true);
  }

  /** @returns the subjects that only fresh worlds can finish */
  #searchRestoredData(): readonly Subject[] {
    const unfinished: Subject[] = [];
    let left = this.#task.subjects.filter(({ usesMemory }) => !usesMemory);
    let run = this.#first;
    let { stopsAtSuspect = false } = this.#task;
    for (let worlds = 0; ;) {
      const { result: searched, succeeded } = run.steered as Lab<Searched>;
      for (const name of succeeded) this.#succeeded.add(name);
      this.#trials += searched?.trials ?? 0;
      const rest = left.flatMap((subject) => {
        const own = this.#restOf(
          subject,
          searched?.progress.get(subject) ?? progressOf(subject),
          searched?.walks,
        );
        // A subject that has ended its world would end the next one, too.
        if (subject !== searched?.current) return own;
        unfinished.push(...own);
        return [];
      });
      left = rest.filter(({ name }) => !this.#finished.has(name));
      // A world that was meant to end early does not count.
      if (searched?.current === undefined && !stopsAtSuspect && searched?.hasStopped !== true) worlds += 1;
      stopsAtSuspect &&= run === this.#first && this.#violations.size === 0;
      if (left.length === 0 || worlds === WORLDS_MAX) return [...unfinished, ...left];
      run = this.#judging.run(
        withTask(this.#plan, { ...this.#task, subjects: left, stopsAtSuspect, head: undefined }),
      );
    }
  }

  #searchFreshWorlds(given: Subject, runsMax: number): void {
    if (this.#finished.has(given.name)) return;
    const subject = { ...given, usesMemory: true };
    const progress = progressOf(subject);
    const { failed, judge } = this.#fresh;
    const failures = failed.length;
    this.#fresh.answer(kindOf(subject).search(subject, judge, progress), runsMax);
    const hasFailed = failed.length > failures;
    this.#restOf(subject, hasFailed ? { ...progress, left: new Set(), hasVerdict: true } : progress);
    for (const run of failed.slice(failures)) this.#keep(run);
  }

  /** Confirms the suspects. @returns nothing if the subject has a violation, or no case is left */
  #restOf(subject: Subject, progress: Progress, walks?: Searched['walks']): Subject[] {
    const { suspects, left, hasVerdict, leftOut } = progress;
    for (const [text, one] of leftOut) this.#leftOut.set(text, one);
    if (this.#finished.has(subject.name)) return [];
    const ordered = [
      ...suspects.filter(({ isHarmful }) => isHarmful),
      ...suspects.filter((one) => !one.isHarmful && !this.#hasWarnedOf(one)).slice(0, 1),
    ];
    if (hasVerdict) this.#judged.add(subject.name);
    const isViolated = ordered.some((suspect) => this.#isViolation(suspect, subject, walks?.get(suspect)));
    if (isViolated || (left.size === 0 && subject.depth === 'all')) this.#finished.add(subject.name);
    if (isViolated || left.size === 0) return [];
    const cleared = [...(subject.cleared ?? []), ...ordered.map(({ trial }) => keyOfTrial(trial))];
    return [{ ...subject, cases: [...left], cleared }];
  }

  /** Most pairs may differ in the audit log. One warning says so, unless a rule asks for more. */
  #hasWarnedOf({ unread }: Suspect): boolean {
    return unread !== undefined && this.#unread.has(unread) && !this.#fresh.judge.settings.hasRules;
  }

  #isViolation(suspect: Suspect, subject: Subject, shortWalk: readonly PlannedCall[] | undefined): boolean {
    const { name } = subject;
    const { failed, judge } = this.#fresh;
    const failures = failed.length;
    const {
      plan,
      result: plain,
      verdict,
    } = inPhase('confirm', name, () => this.#confirm(suspect, subject, shortWalk));
    for (const run of failed.slice(failures)) this.#keep(run);
    if (plain.findings.length > 0) return true;
    if (verdict.state === 'undecided' || plain.undecided.length > 0) this.#undecided.add(name);
    if (verdict.state !== 'found' || plain.undecided.length > 0) return false;
    if (verdict.isHarmful) this.#undecided.delete(name);
    const result = withFound(plain, verdict, suspect.trial, judge.settings, taskOf(plan).walk);
    const [warning] = result.suspicions ?? [];
    const lines = keyOfMistake(verdict.described.violation.mistake);
    if (warning !== undefined && !this.#warnings.has(lines)) this.#warnings.set(lines, warning);
    if (warning !== undefined && suspect.unread !== undefined) this.#unread.add(suspect.unread);
    this.#keep({ plan, result });
    return verdict.isHarmful;
  }

  /**
   * A short walk may lack a call that matters. So only the whole walk clears a suspect, or blames a crash.
   */
  #confirm(suspect: Suspect, subject: Subject, shortWalk: readonly PlannedCall[] | undefined): Confirmation {
    const { trial } = suspect;
    const usesMemory = subject.usesMemory || kindOf(trial).hasFreshReferences === true;
    if (shortWalk !== undefined && shortWalk.length <= trial.case.start.call) {
      const short = new FreshRuns(this.#plan, shortWalk, this.#fresh.judge, this.#judging.run);
      const confirmation = short.confirm(trial, usesMemory);
      const { verdict, result } = confirmation;
      this.#trials += short.trials;
      const isClean = short.failed.length + result.undecided.length === 0;
      if (isClean && verdict.state === 'found' && verdict.isHarmful === suspect.isHarmful)
        return confirmation;
    }
    return this.#fresh.confirm(trial, usesMemory);
  }

  /** Keeps the first run of each finding. A crash or a hang has no subject yet. */
  #keep({ plan, result }: OwnRun): void {
    const [first] = result.findings;
    if (first === undefined) return;
    const subject = first.subject ?? first.message.replace(/\d+/g, '');
    if (this.#violations.has(subject)) return;
    const finding: Finding = { ...first, subject };
    this.#violations.set(subject, { plan, result: { ...result, findings: [finding] } });
    this.#judging.onFinding(this.#result(false));
  }

  /** @param isWhole false: the seed goes on, so no subject is unfinished yet */
  #result(isWhole: boolean): SeedResult {
    const { subjects, whyNone } = this.#task;
    const { result } = this.#first;
    const runs = [...this.#violations.values()];
    const isTried = ({ name }: Subject): boolean =>
      this.#finished.has(name) && this.#judged.has(name) && !this.#undecided.has(name);
    const once = (texts: readonly string[]): Counts => Object.fromEntries(texts.map((text) => [text, 1]));
    const ones = (isWanted: (subject: Subject) => boolean): Counts =>
      once(subjects.filter(isWanted).map(({ name }) => name));
    const leftOutIn = (section: string, areGuesses: boolean): Counters => {
      const texts = [...this.#leftOut.values()].flatMap(({ text, isGuess }) =>
        isGuess === areGuesses ? [text] : [],
      );
      return texts.length === 0 ? {} : { [section]: once(texts) };
    };
    const counters = {
      ...Object.fromEntries(
        trialKinds.map(({ counter }) => [
          counter,
          ones((one) => kindOf(one).counter === counter && isTried(one)),
        ]),
      ),
      'atomic-begun': ones(({ name }) => this.#judged.has(name)),
      'atomic-unfinished': ones((one) => isWhole && one.depth === 'all' && !isTried(one)),
      ...leftOutIn('atomic-left-out', false),
      ...leftOutIn('atomic-guessed', true),
      // The walk may end before the first call of a function does.
      calls: Object.fromEntries(
        functionsAmong(this.#succeeded, this.#task.walk).flatMap((name) =>
          result.counters?.['calls']?.[`ok ${name}`] === undefined ? [[`ok ${name}`, 1]] : [],
        ),
      ),
      judged: { [`${ID} trials`]: this.#trials + this.#fresh.trials },
    };
    const findings = runs.flatMap((one) => one.result.findings);
    const violated = findings.flatMap(({ mistake }) =>
      mistake === undefined ? [] : [keyOfMistake(mistake)],
    );
    const warnings = [...this.#warnings].flatMap(([lines, warning]) =>
      violated.includes(lines) ? [] : [warning],
    );
    return {
      ...result,
      findings,
      runs,
      ...(whyNone !== undefined && runs.length === 0 && { undecided: [{ property: ID, message: whyNone }] }),
      ...(warnings.length > 0 && { suspicions: warnings }),
      counters: addCounters(result.counters, counters),
    };
  }
}

/** A trial names a step of a journey. The summary counts the journey, which is named after its last write. */
function functionsAmong(succeeded: ReadonlySet<string>, walk: readonly PlannedCall[]): readonly string[] {
  const functions = new Set(walk.map(({ op }) => functionOf(op)));
  return [...functions].filter((name) => succeeded.has(name.replace(/ \(journey \d+\)$/, '')));
}
