/** Finishes a seed of `atomicCalls()`: confirms its failed trials in fresh simulations, and runs the rest. */
import assert from 'node:assert';
import { keyOfMistake } from '../../../../properties/backends/atomic/findings.ts';
import { CHECKED_SECTION } from '../../../../properties/data/checked.ts';
import type { Finding, Warning } from '../../../../properties/finding.ts';
import { functionOf } from '../../../../properties/programs/services/calls.ts';
import { addCounters, type Counts } from '../../../../reports/result/counts/counters.ts';
import type { ScenarioPlan } from '../../../engine/author/scenario.ts';
import type { Checking, SteeredRun } from '../../../programs/runtime/steerer.ts';
import { inPhase } from '../../../engine/run/phases.ts';
import { counterOf, COUNTERS, kindOf } from '../kinds/index.ts';
import { ID, taskOf, withTask, type TaskOf } from '../plan/task.ts';
import { keyOfTrial, type PlannedCall, type Subject } from '../plan/trial.ts';
import { progressOf, type TrialChecker, type Progress, type Suspect } from '../search/kind.ts';
import { outweighs, searchSubject } from '../search/search.ts';
import { guessedReadsIn } from '../survey/survey.ts';
import type { TrialHarness } from '../world/harness.ts';
import type { CrashChecker } from './crashes.ts';
import { withFound } from './found.ts';
import { FreshRuns, type Confirmation } from './fresh-runs.ts';
import type { Searched } from './search-world.ts';
import type { OwnRun, SeedResult } from '../../../programs/types.ts';

/** A subject that restored data has not finished gets this share of the fresh runs of one in memory. */
const COST_OF_RESCUE = 12.5;

/** Further worlds are expensive. */
const HAS_VIOLATION = 'it already has a violation, so its remaining cases were not run';

export class SeedChecker {
  readonly #plan: ScenarioPlan;
  readonly #task: TaskOf<'subjects'>;
  readonly #first: SteeredRun;
  readonly #checking: Checking;
  readonly #fresh: FreshRuns;
  readonly #crashes: CrashChecker;
  /** By the subjects of their findings. */
  readonly #violations = new Map<string, OwnRun>();
  readonly #warnings = new Map<string, Warning>();
  /** As in `Suspect`, of those warnings. */
  readonly #unread = new Set<string>();
  /** The names of the subjects with a verdict for some trial. */
  readonly #checked = new Set<string>();
  /** By their names: the worst suspect that a fresh run has confirmed, and the subject of its finding. */
  readonly #worst = new Map<string, { readonly suspect: Suspect; readonly finding: string | undefined }>();
  /** The keys of the trials that fresh runs have checked. */
  readonly #confirmed = new Set<string>();
  /** The names of those that need no further trial. */
  readonly #finished = new Set<string>();
  /** The names of those with a suspect that a fresh run has neither confirmed nor cleared. */
  readonly #undecided = new Set<string>();
  /** The functions whose requests have succeeded in a trial. */
  readonly #succeeded = new Set<string>();
  /** Those of the task, and those that its trials have brought to light. */
  readonly #subjects: Set<Subject>;
  /** Warnings wait until all violations are confirmed. */
  readonly #mayWarn: (() => unknown)[] = [];
  #trials = 0;

  constructor(
    plan: ScenarioPlan,
    task: TaskOf<'subjects'>,
    first: SteeredRun,
    checker: TrialChecker,
    checking: Checking,
    crashes: CrashChecker,
  ) {
    this.#plan = plan;
    this.#task = task;
    this.#subjects = new Set(task.subjects);
    checker.leftOut.add(...(task.leftOut ?? []));
    this.#first = first;
    this.#crashes = crashes;
    this.#checking = { ...checking, run: crashes.run };
    this.#fresh = new FreshRuns(plan, task.walk, checker, crashes.run);
  }

  check(): SeedResult {
    const { subjects } = this.#task;
    // A failure counts only in a world in which no data was put back.
    if (subjects.length === 0) this.#keep({ plan: this.#plan, result: this.#first.result });
    for (const subject of this.#searchRestoredData()) this.#searchFreshWorlds(subject, COST_OF_RESCUE);
    for (const subject of subjects.filter(({ usesMemory }) => usesMemory))
      this.#searchFreshWorlds(subject, 1);
    for (const confirm of this.#mayWarn) confirm();
    for (const run of this.#crashes.confirmAll()) {
      this.#keep(run);
      for (const warning of run.result.warnings ?? []) this.#warnings.set(warning.subject ?? '', warning);
    }
    for (const name of this.#undecided)
      this.#leaveOut(name, 'a run from a fresh start neither confirmed nor ruled out a suspected race');
    return this.#result(true);
  }

  #leaveOut(subject: string, reason: string): void {
    this.#fresh.checker.leftOut.add({ subject, reason });
  }

  /** @returns the subjects that only fresh worlds can finish */
  #searchRestoredData(): readonly Subject[] {
    const { leftOut } = this.#fresh.checker;
    const stuck: Subject[] = [];
    let left: readonly Subject[] = this.#task.subjects.filter(({ usesMemory }) => !usesMemory);
    let harness = this.#first.steered as TrialHarness<Searched>;
    let { stopsAtSuspect = false } = this.#task;
    let worlds = 0;
    for (let isFirst = true; ; isFirst = false) {
      const rest = this.#restOfWorld(harness, left);
      // A subject that has ended its world would end the next one, too.
      stuck.push(...rest.filter(({ name }) => name === harness.result?.current?.name));
      left = rest.filter((subject) => !stuck.includes(subject));
      // Only a world that has done all that it could counts against the cap.
      const wasCutShort =
        stopsAtSuspect || harness.result?.current !== undefined || harness.result?.hasStopped === true;
      if (!wasCutShort) worlds += 1;
      if (left.length === 0 || worlds === leftOut.most('worlds')) break;
      // The first finding comes early. Without one, a second world may stop early, too.
      stopsAtSuspect &&= isFirst && this.#violations.size === 0;
      const task = { ...this.#task, subjects: left, stopsAtSuspect, head: undefined };
      harness = this.#checking.run(withTask(this.#plan, task)).steered as TrialHarness<Searched>;
    }
    for (const { name } of left) leftOut.reached('worlds', name);
    return [...stuck, ...left];
  }

  /** Confirms the suspects of a world. @returns its subjects that have cases left */
  #restOfWorld(harness: TrialHarness<Searched>, given: readonly Subject[]): readonly Subject[] {
    const { result: searched, succeeded, leftOut } = harness;
    for (const name of succeeded) this.#succeeded.add(name);
    this.#fresh.checker.leftOut.add(...leftOut.entries, ...guessedReadsIn(harness));
    this.#trials += searched?.trials ?? 0;
    const subjects = [...new Set([...given, ...(searched?.progress.keys() ?? [])])];
    const progress = new Map(
      subjects.map((subject) => [subject, searched?.progress.get(subject) ?? progressOf(subject)]),
    );
    // The two passes of a pair may share a world.
    for (const own of Map.groupBy([...progress], ([{ name }]) => name).values())
      for (const [subject] of own.slice(0, 1))
        this.#confirmAll(
          subject,
          own.flatMap(([, { suspects }]) => suspects),
          searched?.walks,
        );
    return [...progress].flatMap(([subject, own]) => this.#restOf(subject, own));
  }

  #searchFreshWorlds(given: Subject, cost: number): void {
    if (this.#finished.has(given.name)) return;
    if (this.#worst.has(given.name)) return this.#leaveOut(given.name, HAS_VIOLATION);
    const subject = { ...given, usesMemory: true };
    const progress = progressOf(subject);
    const { failed, checker, trials } = this.#fresh;
    const failures = failed.length;
    const most = checker.leftOut.most('freshRuns', cost);
    this.#fresh.answer(searchSubject(kindOf(subject), subject, checker, progress), most);
    if (this.#fresh.trials - trials >= most) checker.leftOut.reached('freshRuns', subject.name, most);
    const hasFailed = failed.length > failures;
    this.#confirmAll(subject, progress.suspects);
    const isOver = hasFailed || this.#worst.has(subject.name);
    const rest = this.#restOf(
      subject,
      isOver ? { ...progress, left: new Set(), hasVerdict: true } : progress,
    );
    if (rest.length > 0)
      this.#leaveOut(subject.name, 'some of its cases got no verdict, even in runs from a fresh start');
    if (progress.losses.length > 0)
      this.#leaveOut(
        subject.name,
        'it needs a fresh start for each run, so the later steps of the request that loses the race were not tested',
      );
    for (const run of failed.slice(failures)) this.#keep(run);
  }

  /** @returns nothing if no case is left */
  #restOf(subject: Subject, { left, hasVerdict }: Progress): Subject[] {
    const { name, depth } = subject;
    this.#subjects.add(subject);
    if (hasVerdict) this.#checked.add(name);
    const isOver =
      left.size === 0 || (hasVerdict && this.#worst.has(name) && left.size < subject.cases.length);
    if (isOver && depth === 'all') this.#finished.add(name);
    if (isOver && left.size > 0) this.#leaveOut(name, HAS_VIOLATION);
    if (isOver && depth === 'all' && !this.#checked.has(name))
      this.#leaveOut(name, 'its request was always refused, or its runs could not be compared');
    return isOver || this.#finished.has(name) ? [] : [{ ...subject, cases: [...left] }];
  }

  /** A subject reports its worst violation. Without one, it reports one warning. */
  #confirmAll(subject: Subject, suspects: readonly Suspect[], walks?: Searched['walks']): void {
    const { name } = subject;
    const { leftOut } = this.#fresh.checker;
    const isWanted = (suspect: Suspect): boolean => {
      const worst = this.#worst.get(name)?.suspect;
      return (
        !this.#confirmed.has(keyOfTrial(suspect.trial)) && (worst === undefined || outweighs(suspect, worst))
      );
    };
    let harmful = suspects.filter((suspect) => suspect.isHarmful && isWanted(suspect));
    for (let runs = 0; harmful.length > 0 && runs < leftOut.most('suspects'); runs += 1) {
      const next = harmful.reduce((worst, suspect) => (outweighs(suspect, worst) ? suspect : worst));
      this.#checkSuspect(next, subject, walks?.get(next));
      harmful = harmful.filter(isWanted);
    }
    const reported = this.#worst.get(name)?.suspect;
    if (
      reported !== undefined &&
      suspects.some(({ isHarmful, mistake }) => isHarmful && mistake !== reported.mistake)
    )
      this.#leaveOut(name, 'only its worst finding is reported');
    if (harmful.length > 0) leftOut.reached('suspects', name);
    if (harmful.length > 0 && !this.#worst.has(name)) this.#undecided.add(name);
    this.#mayWarn.push(() => {
      const warning = suspects.find((suspect) => !suspect.isHarmful && !this.#hasWarnedOf(suspect));
      if (warning !== undefined && !this.#worst.has(name) && isWanted(warning))
        this.#checkSuspect(warning, subject, walks?.get(warning));
    });
  }

  /** Most pairs may differ in the audit log. One warning says so, unless a rule asks for more. */
  #hasWarnedOf({ unread }: Suspect): boolean {
    return unread !== undefined && this.#unread.has(unread) && !this.#fresh.checker.settings.hasRules;
  }

  #checkSuspect(suspect: Suspect, subject: Subject, shortWalk: readonly PlannedCall[] | undefined): void {
    const { name } = subject;
    const { failed, checker } = this.#fresh;
    const failures = failed.length;
    this.#confirmed.add(keyOfTrial(suspect.trial));
    const {
      plan,
      result: plain,
      verdict,
    } = inPhase('confirm', name, () => this.#confirm(suspect, subject, shortWalk));
    for (const run of failed.slice(failures)) this.#keep(run);
    if (plain.findings.length > 0) {
      this.#worst.set(name, { suspect, finding: undefined });
      return;
    }
    if (verdict.state === 'undecided' || plain.undecided.length > 0) this.#undecided.add(name);
    if (verdict.state !== 'found' || plain.undecided.length > 0) return;
    const result = withFound(plain, verdict, suspect.trial, checker.settings, taskOf(plan).walk);
    const [warning] = result.warnings ?? [];
    const lines = keyOfMistake(verdict.described.violation.mistake);
    if (warning !== undefined && !this.#warnings.has(lines)) this.#warnings.set(lines, warning);
    if (warning !== undefined && suspect.unread !== undefined) {
      this.#unread.add(suspect.unread);
      const reason =
        'it never worked. If it reads the data that a warning names, that warning may be a real bug';
      for (const route of checker.roles.unknownReaders?.slice(0, 1) ?? [])
        checker.leftOut.add({ subject: route, reason, isGuess: true });
    }
    const finding = result.findings[0]?.subject;
    if (verdict.isHarmful && finding !== undefined) {
      this.#undecided.delete(name);
      const lesser = this.#worst.get(name)?.finding;
      if (lesser !== undefined) this.#violations.delete(lesser);
      this.#worst.set(name, { suspect, finding });
    }
    this.#keep({ plan, result });
  }

  /**
   * A short walk may lack a call that matters. So only the whole walk clears a suspect, or blames a crash.
   */
  #confirm(suspect: Suspect, subject: Subject, shortWalk: readonly PlannedCall[] | undefined): Confirmation {
    const { trial } = suspect;
    const usesMemory = subject.usesMemory || kindOf(trial).hasFreshReferences === true;
    if (shortWalk !== undefined && shortWalk.length <= trial.case.start.call) {
      const short = new FreshRuns(this.#plan, shortWalk, this.#fresh.checker, this.#checking.run);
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
    this.#checking.onFinding(this.#result(false));
  }

  /** @param isWhole false: the seed goes on, so no subject is unfinished yet */
  #result(isWhole: boolean): SeedResult {
    const { whyNone } = this.#task;
    const subjects = [...this.#subjects];
    const { result } = this.#first;
    const runs = [...this.#violations.values()];
    const isTried = ({ name }: Subject): boolean =>
      this.#finished.has(name) && this.#checked.has(name) && !this.#undecided.has(name);
    const once = (texts: readonly string[]): Counts => Object.fromEntries(texts.map((text) => [text, 1]));
    const ones = (isWanted: (subject: Subject) => boolean): Counts =>
      once(subjects.filter(isWanted).map(({ name }) => name));
    const { leftOut } = this.#fresh.checker;
    const due = isWhole ? subjects.filter(({ depth }) => depth === 'all') : [];
    const entered = new Set(leftOut.entries.map(({ subject }) => subject));
    assert(
      due.every((subject) => isTried(subject) || entered.has(subject.name)),
      'listed = tried + left out',
    );
    // The list has not had the subjects after a lost race, so each gets its count here.
    const countsOf = (counter: string): Counts =>
      Object.fromEntries(
        subjects
          .filter(
            (subject) =>
              counterOf(subject) === counter &&
              (isTried(subject) || !this.#task.subjects.some(({ name }) => name === subject.name)),
          )
          .map((subject) => [subject.name, Number(isTried(subject))]),
      );
    const counters = {
      ...Object.fromEntries(COUNTERS.map((counter) => [counter, countsOf(counter)])),
      'atomic-begun': ones(({ name }) => this.#checked.has(name)),
      'atomic-unfinished': ones((subject) => isWhole && subject.depth === 'all' && !isTried(subject)),
      ...leftOut.counters(1),
      // The walk may end before the first call of a function does.
      calls: Object.fromEntries(
        functionsAmong(this.#succeeded, this.#task.walk).flatMap((name) =>
          result.counters?.['calls']?.[`ok ${name}`] === undefined ? [[`ok ${name}`, 1]] : [],
        ),
      ),
      [CHECKED_SECTION]: { [`${ID} trials`]: this.#trials + this.#fresh.trials },
    };
    const findings = runs.flatMap((run) => run.result.findings);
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
      ...(warnings.length > 0 && { warnings }),
      counters: addCounters(result.counters, counters),
    };
  }
}

/** A trial names a step of a journey. The summary counts the journey, which is named after its last write. */
function functionsAmong(succeeded: ReadonlySet<string>, walk: readonly PlannedCall[]): readonly string[] {
  const functions = new Set(walk.map(({ op }) => functionOf(op)));
  return [...functions].filter((name) => succeeded.has(name.replace(/ \(journey \d+\)$/, '')));
}
