/**
 * The page of a shrunk run says how much of the whole run is left, how to replay that one, and has a test of
 * what is left.
 */
import { replayCommand } from '../../../reports/words/commands.ts';
import { shareOf, shrunkSentence } from '../../../reports/words/shrunk-words.ts';
import type { RunPage } from '../../../reports/page/run-page.ts';
import type { Repro } from '../../../reports/result/repro.ts';
import { orLost } from '../campaign/replies.ts';
import { WorkerLost, type AcquireWorker } from '../campaign/worker-thread.ts';
import { writeTest } from '../campaign/write-test.ts';
import { shownPath } from '../input/shown-path.ts';
import type { ScenarioRef } from '../project/scenario-ref.ts';
import { pinnedOf } from '../replay/repro-file.ts';
import { vitestText } from '../replay/vitest-text.ts';

/** For the test on the page: some hundred short runs. */
const usualEventsMax = 200_000;
/** An event of a slow system, such as a program, takes about a hundred times as long. */
const slowEventsMax = 20_000;

interface Limits {
  readonly ref: ScenarioRef;
  readonly watchdogMs: number;
  /** From then on, the page gets the test of the whole seed, which needs no runs. */
  readonly spent?: AbortSignal | undefined;
}

/** Returns the page unchanged if its run was not shrunk. */
export async function withShrunkRun(
  page: RunPage,
  repro: Repro | null,
  { ref, watchdogMs, spent }: Limits,
  acquire: AcquireWorker,
): Promise<RunPage> {
  const from = repro?.shrunkFrom;
  if (repro === null || from === undefined) return page;
  const { seed } = from;
  const file = ref.from === 'file' ? shownPath(ref.file) : null;
  const command = replayCommand({ scenario: ref.name, seed, repro: from.repro, file });
  const eventsMax = page.about.traits?.isSlow === true ? slowEventsMax : usualEventsMax;
  const run = { ref, pinned: pinnedOf(repro), found: repro.violation, eventsMax, share: shareOf(from) };
  const test =
    spent?.aborted === true ? null : await orLost(writeTest(run, process.cwd(), watchdogMs, acquire, spent));
  // The seed of the shrunk run draws another plan, so the page and its test name the seed in which the
  // violation was found.
  const vitestTest = test === null || test instanceof WorkerLost ? vitestText(ref, seed, true) : test;
  const about = { ...page.about, seed, vitestTest };
  return { ...page, about: { ...about, shrunk: { sentence: shrunkSentence(from), command } } };
}
