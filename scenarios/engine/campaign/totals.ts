/** Adds the results of a campaign's tasks to its tally, and keeps the repros of their violations. */
import assert from 'node:assert';
import { kindOfViolation, type Finding } from '../../../properties/finding.ts';
import { isSameLimit } from '../../../reports/result/tally.ts';
import { thrownAt } from '../../../reports/result/places.ts';
import type { Repro } from '../../../reports/result/repro.ts';
import {
  addSeed,
  addSkippedSeeds,
  emptyTally,
  type CampaignTally,
  type ScenarioTally,
} from '../../../reports/result/tally.ts';
import { InputError } from '../input/input-error.ts';
import { shownPath } from '../input/shown-path.ts';
import { buildIdentity } from '../project/build-identity.ts';
import { definitionLine } from '../project/definition-line.ts';
import { digestOf, makeRepro } from '../replay/repro-file.ts';
import { withoutNewsOfKnown } from '../run/headline-first.ts';
import type { OwnRun, SeedResult } from '../run/run-contract.ts';
import { idOf } from '../sources/identity.ts';
import { SourceFiles } from '../sources/source-files.ts';
import type { CampaignOptions, CampaignWatch } from './campaign-options.ts';
import { defaultWatchdogMs, type Failure } from './replies.ts';
import type { Arrival } from './task-runner.ts';
import { shardSeeds, type Task } from './tasks.ts';
import { treatmentOf } from '../../../reports/layer.ts';

/** Repro files kept a scenario; later violations are counted only. */
const maxReprosPerScenario = 100;

export class Totals {
  readonly tally: CampaignTally;
  readonly #known: ReadonlySet<string>;
  readonly #watch: CampaignWatch;

  constructor(options: CampaignOptions, watch: CampaignWatch) {
    this.tally = emptyCampaign(options);
    this.#known = options.known ?? new Set();
    this.#watch = watch;
  }

  of(scenario: number): ScenarioTally {
    const tally = this.tally.scenarios[scenario];
    assert(tally !== undefined, 'each scenario has its tally');
    return tally;
  }

  /**
   * All findings of a rule that have no id are one kind. So a finding gets its id if that tells more, such
   * as the line that throws or the command of a machine. A known one gets it too, for `--fail-fast`.
   */
  findingsOf({ description: { name, folders } }: Task, { findings }: SeedResult): readonly Finding[] {
    const named = findings.map((finding) => {
      const tellsMore = finding.topic !== undefined || thrownAt(finding).length > 0;
      if (!tellsMore && this.#known.size === 0) return finding;
      const id = finding.id ?? idOf(name, finding, new SourceFiles(folders));
      return tellsMore || this.#known.has(id) ? { ...finding, id } : finding;
    });
    return withoutNewsOfKnown(named, ({ id = '' }) => this.#known.has(id));
  }

  /** @returns the result as it was added, if its run has ended and so can be repeated */
  add(task: Task, arrival: Arrival): SeedResult | undefined {
    const {
      scenario,
      seed,
      description: { ref },
    } = task;
    const tally = this.of(scenario);
    if (arrival.type === 'skipped') addSkippedSeeds(tally, 1);
    if (arrival.type === 'failed') this.fail(scenario, seed, arrival);
    if (arrival.type !== 'ran') return undefined;
    const { plan, seedEpoch, difference } = arrival.reply;
    const result = { ...arrival.reply.result, findings: this.findingsOf(task, arrival.reply.result) };
    if (arrival.laterFailure !== undefined) this.fail(scenario, seed, arrival.laterFailure);
    if (arrival.verified) tally.verified += 1;
    if (arrival.reply.busiest !== undefined) tally.busiest = arrival.reply.busiest;
    if (difference !== null) {
      tally.troubled += 1;
      const trouble = { scenario: ref.name, file: tally.about.file, seed };
      this.tally.nondeterminism.push({ ...trouble, message: difference, trace: null });
    }
    const hasRepro = plan !== null && result.findings.length > 0;
    const keep = (run: OwnRun, i: number): string | null => {
      const ended = arrival.ended && run.isEndless !== true;
      const finding = result.findings[i];
      assert(finding !== undefined, 'each run that is kept has a finding');
      // The finding has got its id since its second run.
      const own = result.secondRun === undefined ? run.result : { ...run.result, findings: [finding] };
      const repro = (): Repro => makeRepro(ref, own, run.plan, seedEpoch, ended);
      // The first repro of a seed needs nothing in its name to tell it from others.
      const subject = finding.subject ?? (i === 0 ? undefined : (finding.id ?? finding.property));
      return needsRepro(tally, finding) ? this.#keep(repro, subject) : null;
    };
    const path = result.runs?.map(keep) ?? (hasRepro ? keep({ plan, result }, 0) : null);
    addSeed(tally, arrival.ended ? result : { ...result, hash: null }, plan?.world ?? { servers: 0 }, path);
    for (const run of result.limits ?? []) {
      const [finding] = run.result.findings;
      const limit = finding && treatmentOf(finding).limit;
      if (limit === undefined || tally.limits?.some((one) => isSameLimit(one, limit)) === true) continue;
      const repro = (): Repro => makeRepro(ref, run.result, run.plan, seedEpoch, arrival.ended);
      const path = this.#keep(repro, `limit ${limit.column} ${limit.cause}`);
      tally.limits = [...(tally.limits ?? []), { ...limit, seed, repro: path }];
    }
    return arrival.ended ? result : undefined;
  }

  fail(scenario: number, seed: number, { message, trace }: Failure): void {
    const tally = this.of(scenario);
    tally.troubled += 1;
    this.tally.failures.push({ scenario: tally.about.name, file: tally.about.file, seed, message, trace });
  }

  #keep(repro: () => Repro, subject: string | undefined): string | null {
    try {
      return this.#watch.keep?.(repro(), subject) ?? null;
    } catch (error) {
      // Without the file the verdict still stands.
      if (!(error instanceof InputError)) throw error;
      this.tally.reproLost ??= error.message;
      return null;
    }
  }
}

/** The first finding of a kind always gets one. */
function needsRepro({ violations, kinds }: ScenarioTally, finding: Finding): boolean {
  const isNew = !kinds.some(({ example }) => kindOfViolation(example.finding) === kindOfViolation(finding));
  return isNew || new Set(violations.map(({ seed }) => seed)).size < maxReprosPerScenario;
}

export function emptyCampaign(options: CampaignOptions): CampaignTally {
  const { count, seed } = shardSeeds(options.first, options.seeds, options.shard);
  const part = options.shard.of > 1 ? 'shard' : options.isOneSeed === true ? 'one-seed' : undefined;
  return {
    ...buildIdentity(),
    workers: options.workers,
    first: options.first,
    seeds: options.seeds,
    shard: options.shard,
    ...(options.watchdogMs > defaultWatchdogMs && { eventLimitMs: options.watchdogMs }),
    scenarios: options.scenarios.map((scenario, i) => ({
      ...emptyTally(
        {
          ...scenario,
          file: scenario.ref.from === 'file' ? shownPath(scenario.ref.file) : null,
          line: scenario.ref.from === 'file' ? definitionLine(scenario.ref) : null,
          digest: digestOf(scenario.ref),
          goals: scenario.goals.map((goal) => goal.name),
          goalSentences: scenario.goals.map(({ name, sentence }) => ({ name, sentence })),
        },
        seed(0),
        count,
      ),
      ...(part !== undefined && { part }),
      ...(options.selections && { changed: options.selections[i] }),
    })),
    ...(options.isFallback === true && { isFallback: true }),
    complete: false,
    interrupted: false,
    nondeterminism: [],
    failures: [],
    reproLost: null,
    wallMs: 0,
  };
}
