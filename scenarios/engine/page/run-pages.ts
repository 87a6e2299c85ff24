/**
 * Makes pages for the violations of a campaign. Each kind of violation that the campaign's page shows gets
 * one page: its smallest run, or else its lowest seed, runs again with a recorder, in a worker with the same
 * time limits as in the campaign. If a page cannot be made, the reason is reported and the others are still
 * made. A scenario without a violation gets the page of a passing run.
 */
import { join } from 'node:path';
import { passingRunOf } from '../../../reports/result/sample-run.ts';
import { goOnCommand, replayCommand, seedCommand } from '../../../reports/words/commands.ts';
import { kindsOf } from '../../../reports/page/campaign/campaign-kinds.ts';
import type { ShownKind } from '../../../reports/page/campaign/campaign-page.ts';
import { embeddedRepro } from '../../../reports/page/embedded-repro.ts';
import type { Repro } from '../../../reports/result/repro.ts';
import { smallestOf, violationAt, type CampaignTally } from '../../../reports/result/tally.ts';
import type { RunWorker, AcquireWorker } from '../campaign/worker-thread.ts';
import { replayRun } from '../campaign/replay-run.ts';
import { openRepro } from '../replay/open-repro.ts';
import { makeRepro } from '../replay/repro-file.ts';
import type { ScenarioRef } from '../project/scenario-ref.ts';
import { pagedOf, reportName, runPageName, runPagesFolder, type PagedViolation } from './page-names.ts';
import { withWhatIf } from '../campaign/what-if-runs.ts';
import { writePassingPage } from './passing-pages.ts';
import { withShrunkRun } from './shrunk-page.ts';
import { writeRunPage } from './write-page.ts';

/** Only this many pages get a what-if, because each costs some hundred runs. */
const whatIfsMax = 3;

export interface RunPagesPlan {
  /** The scenarios of the campaign by name. */
  readonly refs: ReadonlyMap<string, ScenarioRef>;
  readonly out: string;
  readonly workers: number;
  readonly watchdogMs: number;
  readonly whatIf: boolean;
  /** From then on, a page lacks the parts that need further runs. */
  readonly spent?: AbortSignal;
  /** @param doing `page 1 of 3` */
  readonly onProgress?: (run: PagedViolation, doing: string) => void;
}

export interface LinkedPage extends PagedViolation {
  /** Relative to the folder of the campaign's page, with slashes. */
  readonly href: string;
}

export interface MissingPage extends PagedViolation {
  readonly problem: string;
}

export interface RunPages {
  readonly links: readonly LinkedPage[];
  readonly missing: readonly MissingPage[];
  readonly interrupted: boolean;
}

/** Makes the pages. The signal stops it after the current run. */
export async function writeRunPages(
  tally: CampaignTally,
  plan: RunPagesPlan,
  acquire: AcquireWorker,
  signal: AbortSignal,
): Promise<RunPages> {
  const asked = [...violationTasks(tally, plan), ...passingTasks(tally, plan)];
  const done = new Map<PageTask, LinkedPage | MissingPage>();
  const acquired = new Set<RunWorker>();
  const watched: AcquireWorker = () => {
    // After an interruption no new worker may examine the lost run.
    if (signal.aborted) throw new Error('interrupted');
    const worker = acquire();
    acquired.add(worker);
    return worker;
  };
  const leave = (): void => {
    for (const worker of acquired) void worker.stop();
  };
  signal.addEventListener('abort', leave, { once: true });
  const lanes = Math.min(plan.workers, asked.length);
  // The lanes share one iterator, so each page goes to one of them.
  const queue = asked.entries();
  const work = async (): Promise<void> => {
    for (const [i, task] of queue) {
      if (signal.aborted) return;
      plan.onProgress?.(task.paged, `page ${i + 1} of ${asked.length}`);
      const page = await makePage(task, watched);
      if (!signal.aborted) done.set(task, page);
    }
  };
  try {
    await Promise.all(Array.from({ length: lanes }, work));
  } finally {
    signal.removeEventListener('abort', leave);
  }
  const all = asked.flatMap((task) => done.get(task) ?? []);
  return {
    links: all.filter((page) => 'href' in page),
    missing: all.filter((page) => 'problem' in page),
    interrupted: signal.aborted,
  };
}

interface PageTask {
  readonly paged: PagedViolation;
  /** Returns the link to the page. */
  readonly write: (acquire: AcquireWorker) => Promise<string>;
}

function violationTasks(tally: CampaignTally, plan: RunPagesPlan): readonly PageTask[] {
  const kinds = kindsOf(tally, new Map()).violations;
  return kinds.map((kind, i) => {
    const workers = Math.max(1, Math.floor(plan.workers / kinds.length));
    const own = { ...plan, workers, whatIf: plan.whatIf && i < whatIfsMax };
    return {
      paged: pagedOf(kind),
      write: (acquire) => makeAndWrite(kind, foundIn(tally, kind), own, acquire),
    };
  });
}

function passingTasks({ scenarios }: CampaignTally, plan: RunPagesPlan): readonly PageTask[] {
  return scenarios.flatMap((tally): PageTask[] => {
    const paged = passingRunOf(tally);
    return paged === null
      ? []
      : [{ paged, write: (acquire) => writePassingPage(paged, tally, plan, acquire) }];
  });
}

/** The campaign knows these facts about a violation. */
interface Found {
  /** The user's file that holds the scenario; null for the catalogue's. */
  readonly file: string | null;
  /** Path of the repro of the smallest run; null if the violation was not shrunk. */
  readonly smallest: string | null;
  /** Path of the repro of the seed; null if it was not kept. */
  readonly repro: string | null;
}

function foundIn({ scenarios }: CampaignTally, kind: ShownKind): Found {
  const tally = scenarios.find(({ about }) => about.name === kind.scenario);
  const found = tally && violationAt(tally, kind);
  const smallest = found && smallestOf(tally, found);
  return {
    file: tally?.about.file ?? null,
    smallest: smallest?.repro ?? null,
    repro: found?.repro ?? null,
  };
}

async function makePage(
  { paged, write }: PageTask,
  acquire: AcquireWorker,
): Promise<LinkedPage | MissingPage> {
  try {
    return { ...paged, href: await write(acquire) };
  } catch (error) {
    // The scenario no longer loads, the disk is full, or the worker died: the campaign's page lists the
    // violation without a link.
    return { ...paged, problem: error instanceof Error ? error.message : String(error) };
  }
}

async function makeAndWrite(
  kind: ShownKind,
  { file, smallest, repro: path }: Found,
  { refs, out, watchdogMs, whatIf, workers, spent, onProgress }: RunPagesPlan,
  acquire: AcquireWorker,
): Promise<string> {
  const { property, scenario, seed, scenarios } = kind;
  // One kind of violation may occur in several scenarios, but a seed belongs to one.
  const alike = scenarios.find((one) => one.scenario === scenario)?.count ?? 0;
  const ref = refs.get(scenario);
  if (ref === undefined) throw new Error(`no scenario "${scenario}" is known`);
  const shrunk = smallest === null ? null : openRepro(smallest);
  const whole = shrunk !== null || path === null ? null : openRepro(path);
  // Only its repro knows a run that is not the plain run of a seed.
  const own = smallest ?? (kind.subject !== undefined || whole?.plan.seeks !== undefined ? path : null);
  if (kind.subject !== undefined && own === null) throw new Error('its repro was not kept');
  const known = shrunk ?? (own !== null || isEndlessRun(whole) ? whole : null);
  const page = {
    property,
    whatIf,
    finding: null,
    failingSeeds: alike > 1 ? alike : null,
    command:
      own === null
        ? `${seedCommand('replay', scenario, file)} --seed ${seed}`
        : replayCommand({ scenario, seed, repro: own, file }),
    goOn: goOnCommand({ scenario, seed, repro: smallest, file }, shrunk?.explained?.explanation),
  };
  const isEndless = known?.hash === null;
  const what = { ref, seed: known?.seed ?? seed, repro: known, isEndless, watchdogMs, page };
  const replayed = await replayRun(what, acquire);
  const { result, ended, drawn } = replayed;
  const finding = result.findings.find((one) => one.property === property);
  if (finding === undefined || drawn === null)
    throw new Error('the seed passed when it ran again for its page');
  if (replayed.page === undefined)
    throw new Error(
      ended ? 'its worker had no time to make it' : 'the run left no record: its event never ended',
    );
  const repro =
    known ?? makeRepro(ref, { ...result, findings: [finding] }, drawn.plan, drawn.seedEpoch, ended);
  const onRun = (done: number, of: number): void => onProgress?.(kind, `what if: ${done} of ${of} runs`);
  const answered = await withWhatIf(
    replayed.page,
    replayed,
    { ref, workers, watchdogMs, spent, onRun },
    acquire,
  );
  if (shrunk !== null) onProgress?.(kind, 'writing the test for its page');
  const made = await withShrunkRun(answered, repro, { ref, watchdogMs, spent }, acquire);
  const name = runPageName(kind);
  const extras = { repro: embeddedRepro(repro), campaign: `../${reportName}` };
  writeRunPage(join(out, runPagesFolder), name, made, extras);
  return `${runPagesFolder}/${name}`;
}

/** The campaign knows the event that never ends, and need not wait for it again. */
function isEndlessRun(repro: Repro | null): boolean {
  return repro?.hash === null && repro.event > 0;
}
