/** Confirms the suspects of a seed's world, and tries what that world has left. */
import type { Finding, Suspicion } from '../../../../properties/finding.ts';
import { addCounters } from '../../../../reports/result/counters.ts';
import type { ScenarioPlan } from '../../../engine/author/scenario.ts';
import type { OwnRun, SeedResult } from '../../../engine/run/run-contract.ts';
import type { RunSteered, SteeredRun } from '../../../engine/run/steerer.ts';
import type { Tried } from './cheap-trials.ts';
import { ID, withFound } from './found.ts';
import { FreshRuns } from './fresh-runs.ts';
import type { Lab } from '../world/lab.ts';
import type { Progress, Searcher, Suspect } from './search.ts';
import { keyOfTrial, progressOf, search } from './search.ts';
import type { TaskOf } from '../task.ts';
import { withTask } from '../task.ts';
import type { Subject } from '../trial.ts';

/** A subject with unfinished cases gets at most this many worlds with restored data. */
const WORLDS_MAX = 3;
/**
 * The most fresh runs for a subject that depends on memory, and for one that restored data has not finished.
 */
const [MEMORY_RUNS_MAX, RESCUE_RUNS_MAX] = [150, 12];

export class SeedJudge {
  readonly #plan: ScenarioPlan;
  readonly #task: TaskOf<'subjects'>;
  readonly #searcher: Searcher;
  readonly #run: RunSteered;
  readonly #fresh: FreshRuns;
  /** By the subjects of their findings. */
  readonly #violations = new Map<string, OwnRun>();
  readonly #warnings = new Map<string, Suspicion>();
  /** As in `Suspect`, of those warnings. */
  readonly #unread = new Set<string>();
  /** The names of the subjects with a verdict for some trial, and of those that have no case left. */
  readonly #judged = new Set<string>();
  readonly #finished = new Set<string>();
  /** The names of the subjects with a suspect that a fresh run has neither confirmed nor cleared. */
  readonly #undecided = new Set<string>();
  #trials = 0;

  constructor(plan: ScenarioPlan, task: TaskOf<'subjects'>, searcher: Searcher, run: RunSteered) {
    this.#plan = plan;
    this.#task = task;
    this.#searcher = searcher;
    this.#run = run;
    this.#fresh = new FreshRuns(plan, task.walk, searcher, run);
  }

  judge(first: SteeredRun): SeedResult {
    const { subjects } = this.#task;
    for (const subject of this.#tryOnRestoredData(first)) this.#searchFreshly(subject, RESCUE_RUNS_MAX);
    for (const subject of subjects.filter(({ usesMemory }) => usesMemory))
      this.#searchFreshly(subject, MEMORY_RUNS_MAX);
    return this.#resultOf(first);
  }

  /** @returns the subjects that only fresh worlds can finish */
  #tryOnRestoredData(first: SteeredRun): readonly Subject[] {
    const unfinished: Subject[] = [];
    let left = this.#task.subjects.filter(({ usesMemory }) => !usesMemory);
    for (
      let [run, worlds] = [first, 0];
      ;
      run = this.#run(withTask(this.#plan, { ...this.#task, subjects: left }))
    ) {
      const tried = (run.steered as Lab<Tried>).result;
      this.#trials += tried?.trials ?? 0;
      left = left.flatMap((subject) =>
        this.#restOf(subject, tried?.progress.get(subject.name) ?? progressOf(subject)),
      );
      // A subject that has ended its world would end the next one, too.
      unfinished.push(...left.filter(({ name }) => name === tried?.current));
      left = left.filter(({ name }) => name !== tried?.current);
      if (tried?.current === undefined) worlds += 1;
      if (left.length === 0 || worlds === WORLDS_MAX) return [...unfinished, ...left];
    }
  }

  #searchFreshly(subject: Subject, runsMax: number): void {
    const progress = progressOf(subject);
    const { failed } = this.#fresh;
    const failures = failed.length;
    this.#fresh.answer(search({ ...subject, usesMemory: true }, this.#searcher, progress), runsMax);
    this.#restOf(
      subject,
      failed.length === failures ? progress : { ...progress, left: new Set(), hasVerdict: true },
    );
  }

  /** Confirms the suspects. @returns nothing if the subject has a violation, or no case is left */
  #restOf(subject: Subject, { suspects, left, hasVerdict }: Progress): Subject[] {
    const ordered = [
      ...suspects.filter(({ isHarmful }) => isHarmful),
      ...suspects.filter((one) => !one.isHarmful && !this.#hasWarnedOf(one)).slice(0, 1),
    ];
    if (hasVerdict) this.#judged.add(subject.name);
    if (ordered.some((suspect) => this.#isViolation(suspect, subject)) || left.size === 0) {
      this.#finished.add(subject.name);
      return [];
    }
    const cleared = [...(subject.cleared ?? []), ...ordered.map(({ trial }) => keyOfTrial(trial, false))];
    return [{ ...subject, cases: [...left], cleared }];
  }

  /**
   * Most pairs of an application may differ in its audit log. One warning says so, unless a rule asks for
   * more.
   */
  #hasWarnedOf({ unread }: Suspect): boolean {
    return unread !== undefined && this.#unread.has(unread) && !this.#searcher.settings.hasRules;
  }

  #isViolation({ trial, unread }: Suspect, { name, usual }: Subject): boolean {
    const { plan, result: plain, verdict } = this.#fresh.tell(trial, usual);
    if (plain.findings.length > 0) return true;
    if (verdict.state === 'undecided' || plain.undecided.length > 0) this.#undecided.add(name);
    if (verdict.state !== 'found' || plain.undecided.length > 0) return false;
    if (verdict.isHarmful) this.#undecided.delete(name);
    const result = withFound(plain, verdict, trial, this.#searcher);
    const [warning] = result.suspicions ?? [];
    if (warning !== undefined && !this.#warnings.has(warning.subject!))
      this.#warnings.set(warning.subject!, warning);
    if (warning !== undefined && unread !== undefined) this.#unread.add(unread);
    this.#keep({ plan, result });
    return verdict.isHarmful;
  }

  /** Keeps the first run of each finding. A crash or a hang has no subject yet. */
  #keep({ plan, result }: OwnRun): void {
    const [first] = result.findings;
    if (first === undefined) return;
    const finding: Finding = { ...first, subject: first.subject ?? first.message.replace(/\d+/g, '') };
    if (!this.#violations.has(finding.subject!))
      this.#violations.set(finding.subject!, { plan, result: { ...result, findings: [finding] } });
  }

  #resultOf({ result }: SteeredRun): SeedResult {
    const { subjects, whyNone } = this.#task;
    // A failure counts only in a world in which no data was put back.
    if (subjects.length === 0) this.#keep({ plan: this.#plan, result });
    for (const run of this.#fresh.failed) this.#keep(run);
    const runs = [...this.#violations.values()];
    const isTried = ({ name }: Subject): boolean =>
      this.#finished.has(name) && this.#judged.has(name) && !this.#undecided.has(name);
    const ones = (isWanted: (subject: Subject) => boolean): { [name: string]: number } =>
      Object.fromEntries(subjects.filter(isWanted).map(({ name }) => [name, 1]));
    const counters = {
      'atomic-pairs': ones((one) => isTried(one) && one.usual === undefined),
      'atomic-singles': ones((one) => isTried(one) && one.usual !== undefined),
      'atomic-unfinished': ones((one) => !isTried(one)),
      judged: { [`${ID} trials`]: this.#trials + this.#fresh.count },
    };
    const warnings = [...this.#warnings].flatMap(([subject, warning]) =>
      this.#violations.has(subject) ? [] : [warning],
    );
    return {
      ...result,
      findings: runs.map((one) => one.result.findings[0]!),
      runs,
      ...(whyNone !== undefined && runs.length === 0 && { undecided: [{ property: ID, message: whyNone }] }),
      ...(warnings.length > 0 && { suspicions: warnings }),
      counters: addCounters(result.counters, counters),
    };
  }
}
