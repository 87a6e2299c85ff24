/** `replay --report FILE`: writes the report page of the replayed run. */
import { existsSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { exact } from '../../../reports/words/figures.ts';
import { embeddedRepro } from '../../../reports/page/embedded-repro.ts';
import type { Repro } from '../../../reports/result/repro.ts';
import { exitCodes } from '../../../reports/result/exit-codes.ts';
import { acquireWorker } from '../../engine/campaign/worker-thread.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { withWhatIf } from '../../engine/campaign/what-if-runs.ts';
import { withShrunkRun } from '../../engine/page/shrunk-page.ts';
import { writeRunPage } from '../../engine/page/write-page.ts';
import type { Replayed, ReplayOptions } from '../../engine/campaign/replay-run.ts';
import { withDecisions } from '../../engine/author/plan-parts.ts';
import { makeRepro, pinnedOf } from '../../engine/replay/repro-file.ts';
import { checkWritable } from '../../engine/input/whole-file.ts';
import { usualWorkers } from '../../engine/campaign/worker-count.ts';
import { sayProblem, type Outlet } from '../../engine/output/outlet.ts';

/** Exit code if the run held but its page could not be written. */
const notWritten = 2;

/**
 * Checks `--report FILE` before anything runs: the what-if takes some hundred runs, which a bad file name
 * would waste.
 * @throws InputError BAD_REPORT_FILE, OUT_NOT_WRITABLE
 */
export function pageTarget(file: string, until: string | undefined): string {
  const wrong = (what: string, next: string): InputError =>
    new InputError('BAD_REPORT_FILE', what, [`try: … ${next}`]);
  if (!/\.html?$/i.test(file)) {
    throw wrong(`--report takes a file that ends in .html; got "${file}".`, '--report report.html');
  }
  if (until !== undefined) {
    throw wrong(
      '--report needs the whole run, so it cannot be combined with --until.',
      `--report ${file}, without --until`,
    );
  }
  if (existsSync(file) && statSync(file).isDirectory()) {
    throw wrong(`--report takes a file; ${file} is a folder.`, `--report ${join(file, 'report.html')}`);
  }
  try {
    checkWritable(dirname(file));
  } catch (error) {
    throw ofReport(error);
  }
  return file;
}

/** The page of a run of programs may take many seconds, so its command says what it is doing. */
export function announcePage({ repro }: ReplayOptions, outlet: Outlet): void {
  const line = '  … repeating the run for its page';
  if (outlet.live) outlet.redraw(line);
  else if (repro?.plan.world.hostNames !== undefined) outlet.say([line]);
}

/** Adds the option of this command as the next step of an error. */
function ofReport(error: unknown): unknown {
  if (!(error instanceof InputError) || error.problem.code !== 'OUT_NOT_WRITABLE') return error;
  const { code, message } = error.problem;
  return new InputError(code, message, ['try: … --report FILE.html, in a folder of your own']);
}

/**
 * Writes the page and prints its name. If that fails, an older file stays, and the reason goes to standard
 * error.
 * @param code exit code for the result of the run
 * @returns 2 if the run held and its page could not be written, else `code`
 */
export async function writePage(
  file: string,
  replayed: Replayed,
  what: ReplayOptions,
  code: number,
  outlet: Outlet,
): Promise<number> {
  try {
    await makeAndWrite(file, replayed, what, outlet);
    return code;
  } catch (error) {
    const reported = ofReport(error);
    if (!(reported instanceof InputError)) throw reported;
    outlet.redraw('');
    sayProblem(reported.problem);
    return code === exitCodes.held ? notWritten : code;
  }
}

/** @throws InputError PAGE_NOT_MADE if the run left no record, OUT_NOT_WRITABLE */
async function makeAndWrite(
  file: string,
  replayed: Replayed,
  what: ReplayOptions,
  outlet: Outlet,
): Promise<void> {
  if (replayed.page === undefined) {
    throw new InputError(
      'PAGE_NOT_MADE',
      replayed.ended
        ? 'the run ended, but its worker had no time to make the page.'
        : 'the worker ended before the first event was over, so there is no record.',
      [
        replayed.ended
          ? 'try: … --event-limit 5m, if the machine is slow'
          : 'try: … --trace, to print the events that ran',
      ],
    );
  }
  const { ref, watchdogMs } = what;
  const workers = usualWorkers(true);
  const onRun = (done: number, of: number): void =>
    outlet.redraw(`  ▸ what if: ${exact(done)} of ${exact(of)} runs`);
  const recorded = what.isOtherSeed === true || what.isEdited === true ? null : what.repro;
  if (recorded?.shrunkFrom !== undefined) outlet.redraw('  … writing the test for the page');
  const made = await withShrunkRun(replayed.page, recorded, { ref, watchdogMs }, acquireWorker);
  const page = await withWhatIf(made, replayed, { ref, workers, watchdogMs, onRun }, acquireWorker);
  outlet.redraw('');
  const repro = recorded ?? ownRepro(replayed, what);
  writeRunPage(dirname(file), basename(file), page, {
    repro: repro === null ? null : embeddedRepro(repro),
    campaign: null,
  });
  outlet.say(['', `Written: ${file} (open this report page in a browser)`]);
}

function ownRepro({ result, drawn, ended }: Replayed, { ref, repro }: ReplayOptions): Repro | null {
  if (result.findings.length === 0 || drawn === null) return null;
  const plan = withDecisions(drawn.plan, repro === null ? [] : pinnedOf(repro).decisions);
  return makeRepro(ref, result, plan, drawn.seedEpoch, ended);
}
