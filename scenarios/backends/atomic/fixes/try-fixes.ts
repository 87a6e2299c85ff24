/** `show --try-fixes`: tests each proposed fix of a race, such as a unique index, and words the verdicts. */
import type { Outcome } from '../../../../properties/backends/atomic/outcome.ts';
import type { Fix, Fixes } from '../../../../properties/programs/data/fixes.ts';
import { cut } from '../../../../properties/backends/data/trial-report.ts';
import { withOverrides } from '../../../../sim/programs/servers/index.ts';
import type { FixesToTry } from '../../../programs/runtime/steerer.ts';
import type { Change } from '../kinds/race/fix-candidates.ts';
import { LeftOutLog } from '../plan/caps.ts';
import type { Settings } from '../plan/options.ts';
import { taskOf, withTask, type TaskOf } from '../plan/task.ts';
import { keyOfTrial, requestsIn } from '../plan/trial.ts';
import type { Asking, TrialChecker } from '../search/kind.ts';
import type { PairTrial } from '../search/pairs.ts';
import { hostsOf } from '../world/hosts.ts';
import type { TrialHarness } from '../world/harness.ts';
import { firstDifference } from './effects.ts';
import type { FixResult, Results, Work } from './fix-world.ts';
import { checkFix, observeUnfixed, type FixVerdict, type Unfixed } from './verdict.ts';
import type { Scenario, ScenarioPlan } from '../../../programs/types.ts';

/** A world has no result. */
class Ended extends Error {
  readonly verdict: 'in-vain' | 'undecided';

  constructor(verdict: Ended['verdict'], why: string) {
    super(why);
    this.verdict = verdict;
  }
}

const NO_CHANGE: Change = {};
const CRASH_MAX = 300;

export function tryFixes(scenario: Scenario, asked: FixesToTry, settings: Settings): Fixes {
  const worlds = new Worlds(scenario, asked, settings);
  const candidates = asked.fixes.candidates.map((fix) => {
    const verdict = orEnded(() => worlds.verdictOf(fix.change as Change));
    return withVerdict(
      fix,
      verdict instanceof Ended ? { verdict: verdict.verdict, why: verdict.message } : verdict,
    );
  });
  return { ...asked.fixes, candidates };
}

function withVerdict({ kind, name, rule, statements, change }: Fix, found: FixVerdict): Fix {
  const fix = { kind, name, rule, statements, change, verdict: found.verdict };
  if (found.verdict !== 'helps') {
    const result = found.verdict === 'in-vain' ? 'without success' : 'without a verdict';
    return { ...fix, message: `Tried ${name} ${result}: ${found.why.replace(/\.$/, '')}.` };
  }
  const gone = `With ${name}, the race is gone.`;
  const caution = found.caution === undefined ? '' : ` ${found.caution}`;
  if (found.loser === null) return { ...fix, message: `${gone} Both requests succeed.${caution}` };
  const { request, status, error } = found.loser;
  const ofIndex = (change as Change).index?.error;
  const code = ofIndex !== undefined && error?.includes(ofIndex.text) === true ? ofIndex.code : undefined;
  const advice =
    error === undefined ? '' : `: handle ${code === undefined ? `the error "${error}"` : `error ${code}`}`;
  const loser = { ...found.loser, ...(code !== undefined && { error: code }) };
  return { ...fix, loser, message: `${gone} ${request} then gets ${status}${advice}.${caution}` };
}

function verdictOfWalks(ofRace: FixVerdict, before: Results['walk'], after: Results['walk']): FixVerdict {
  const broken = firstDifference(before.calls, after.calls);
  if (broken !== null) return { verdict: 'in-vain', why: broken };
  const refused = firstDifference(before.duplicates?.tries ?? [], after.duplicates?.tries ?? []);
  if (refused !== null)
    return { verdict: 'in-vain', why: `the application allows such rows. With the index, ${refused}` };
  if (ofRace.verdict !== 'helps' || before.duplicates?.hasTriedLater !== false) return ofRace;
  return {
    ...ofRace,
    caution:
      'Some requests no longer worked after the clocks had moved, so check that time allows no second row.',
  };
}

function orEnded<T>(work: () => T): T | Ended {
  try {
    return work();
  } catch (error) {
    if (error instanceof Ended) return error;
    throw error;
  }
}

class Worlds {
  readonly #scenario: Scenario;
  readonly #asked: FixesToTry;
  readonly #checker: TrialChecker;
  readonly #ofTrial: { readonly roles: TrialChecker['roles']; readonly trial: PairTrial };
  /** Whether the race depends on the memory of a program, so that each trial needs a world. */
  #needsFresh: boolean;
  #unfixed: Unfixed | null | undefined;

  constructor(scenario: Scenario, asked: FixesToTry, settings: Settings) {
    const { roles, trial, hasReferences } = taskOf(asked.plan) as TaskOf<'trial'>;
    this.#scenario = scenario;
    this.#asked = asked;
    this.#checker = {
      roles,
      hosts: hostsOf(scenario, asked.plan),
      settings,
      leftOut: new LeftOutLog(),
      isRestoring: false,
      allowsErrors: true,
    };
    this.#ofTrial = { roles, trial: trial as PairTrial };
    this.#needsFresh = hasReferences !== true;
  }

  /** @throws Ended */
  verdictOf(change: Change): FixVerdict {
    if (this.#unfixed === undefined) this.#unfixed = this.#observe();
    const unfixed = this.#unfixed;
    if (unfixed === null)
      return { verdict: 'undecided', why: 'the race does not show without it. Run the scenario again' };
    const verdict = this.#needsFresh
      ? this.#answerFresh(change, checkFix(this.#ofTrial.trial, unfixed, this.#checker))
      : this.#run(this.#asked.plan, change, { type: 'check', ...this.#ofTrial, unfixed });
    if (verdict.verdict !== 'helps') return verdict;
    // The repro has only the calls that its trial needs. The seed has all.
    const whole = this.#scenario.plan(this.#asked.seed);
    if (whole.trials === undefined)
      return { verdict: 'undecided', why: 'the scenario has changed. Run it again' };
    const { index } = change;
    const { roles: background, trial } = this.#ofTrial;
    const headerRoles = requestsIn(trial.case.parties)[0]?.headerRoles;
    const work = { type: 'walk', duplicates: index && { index, background, headerRoles } } as const;
    return verdictOfWalks(verdict, this.#run(whole, NO_CHANGE, work), this.#run(whole, change, work));
  }

  #observe(): Unfixed | null {
    if (!this.#needsFresh) {
      const unfixed = orEnded(() =>
        this.#run(this.#asked.plan, NO_CHANGE, { type: 'observe', ...this.#ofTrial }),
      );
      if (unfixed !== null && !(unfixed instanceof Ended)) return unfixed;
    }
    this.#needsFresh = true;
    return this.#answerFresh(NO_CHANGE, observeUnfixed(this.#ofTrial.trial, this.#checker));
  }

  #answerFresh<T>(change: Change, asking: Asking<PairTrial, T>): T {
    const known = new Map<string, Outcome>();
    let next = asking.next();
    while (next.done !== true) {
      const work = { ...this.#ofTrial, type: 'fresh', trial: next.value } as const;
      const key = keyOfTrial(work.trial);
      const outcome = known.get(key) ?? this.#run(this.#asked.plan, change, work);
      known.set(key, outcome);
      next = asking.next(outcome);
    }
    return next.value;
  }

  /** @throws Ended */
  #run<W extends Work>(plan: ScenarioPlan, change: Change, work: W): Results[W['type']] {
    const { locks = [], ...rest } = change;
    const own = withTask(plan, { type: 'fix', walk: taskOf(plan).walk, work, ...rest });
    const { result, steered } = withOverrides({ rowLocks: locks }, () => this.#asked.run(own));
    const [failure] = result.findings;
    // A refusal of the simulator may have caused a failure.
    const verdict = change !== NO_CHANGE && result.refusals === undefined ? 'in-vain' : 'undecided';
    if (failure !== undefined)
      throw new Ended(verdict, `a program fails: ${cut(failure.message, CRASH_MAX)}`);
    const ended = (steered as TrialHarness<FixResult>).result;
    if (ended === undefined) throw new Ended('undecided', 'a run ended before its trial');
    if ('whyNone' in ended) throw new Ended(verdict, ended.whyNone);
    return ended.value as Results[W['type']];
  }
}
