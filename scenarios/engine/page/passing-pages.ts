/** Makes the page of one run for each scenario without a violation. */
import { join } from 'node:path';
import type { RunPage } from '../../../reports/page/run-page.ts';
import type { ScenarioTally } from '../../../reports/result/tally.ts';
import { replayCommand } from '../../../reports/words/commands.ts';
import { unexpected } from '../campaign/replies.ts';
import type { AcquireWorker } from '../campaign/worker-thread.ts';
import type { ScenarioRef } from '../project/scenario-ref.ts';
import { reportName, runPageName, runPagesFolder, type PagedViolation } from './page-names.ts';
import type { RunPagesPlan } from './run-pages.ts';
import { writeRunPage } from './write-page.ts';

/** @returns the link to the page */
export async function writePassingPage(
  paged: PagedViolation,
  { about }: ScenarioTally,
  { refs, out, watchdogMs }: RunPagesPlan,
  acquire: AcquireWorker,
): Promise<string> {
  const { scenario, seed } = paged;
  const ref = refs.get(scenario);
  if (ref === undefined) throw new Error(`no scenario "${scenario}" is known`);
  const command = replayCommand({ scenario, seed, repro: null, file: about.file, ignore: ref.ignore });
  const page = await passingPage({ ref, seed, command, watchdogMs }, acquire);
  const name = runPageName(paged);
  writeRunPage(join(out, runPagesFolder), name, page, { repro: null, campaign: `../${reportName}` });
  return `${runPagesFolder}/${name}`;
}

interface PassingRun {
  readonly ref: ScenarioRef;
  readonly seed: number;
  readonly command: string;
  readonly watchdogMs: number;
}

/** Leaves its worker to the next page: a new one takes several times as long. */
export async function passingPage(
  { ref, seed, command, watchdogMs }: PassingRun,
  acquire: AcquireWorker,
): Promise<RunPage> {
  const page = { property: null, whatIf: false, finding: null, failingSeeds: null, command };
  const worker = acquire();
  try {
    const reply = await worker.ask(
      { type: 'replay', ref, seed, pinned: null, trace: false, page },
      watchdogMs,
    );
    if (reply.type !== 'ran') throw unexpected(reply);
    if (reply.page?.verdict.state !== 'held')
      throw new Error('the seed did not pass when it ran again for its page');
    worker.release();
    return reply.page;
  } catch (error) {
    await worker.stop();
    throw error;
  }
}
