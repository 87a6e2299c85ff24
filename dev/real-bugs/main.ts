/**
 * `npm run real-bugs`: runs public bugs of npm packages in their bad and their mended version, and prints the
 * table. `--help` has the options and exit codes.
 */
import { exitCodes } from '../../reports/result/exit-codes.ts';
import { formatBadInput } from '../../reports/terminal/bad-input.ts';
import { style } from '../../reports/words/style.ts';
import { InputError } from '../../scenarios/engine/input/input-error.ts';
import { stopOnSignal } from '../../scenarios/engine/input/stop-on-signal.ts';
import { fixes } from './fixes.ts';
import { install, isInstalled } from './folders.ts';
import type { RealBug } from './list.ts';
import { namedLine } from './named-line.ts';
import { help, type Options, optionsOf } from './options.ts';
import { foundAt, type Row, surprises } from './outcome.ts';
import { explainSeed, runVersion } from './run-version.ts';
import { table, total } from './table.ts';
import type { UnaidedBug } from './unaided/list.ts';
import { type UnaidedRow, unaidedSurprises, unaidedTable } from './unaided/outcome.ts';
import { searchBad, searchMended } from './unaided/search.ts';

async function main(): Promise<number> {
  const options = optionsOf(process.argv.slice(2));
  if (options.wantsHelp) {
    console.log(help);
    return 0;
  }
  if (!isInstalled()) {
    console.error('Installing the packages in real-bugs-out/ …');
    if (!install()) return exitCodes.interrupted;
  }
  const stop = stopOnSignal();
  const count = options.bugs.length + options.unaided.length;
  let done = 0;
  /** A bug that a signal has interrupted gets no row. */
  async function rowsOf<Bug extends RealBug | UnaidedBug, R>(
    bugs: readonly Bug[],
    run: (bug: Bug, options: Options, stop: AbortSignal) => Promise<R>,
  ): Promise<R[]> {
    const rows: R[] = [];
    for (const bug of bugs) {
      if (stop.aborted) break;
      console.error(`${done + 1}/${count} ${bug.name}: ${bug.summary}`);
      const row = await run(bug, options, stop);
      if (stop.aborted) break;
      rows.push(row);
      done += 1;
    }
    return rows;
  }
  const own = await rowsOf(options.bugs, withOwnChecks);
  const unaided = await rowsOf(options.unaided, withProduction);
  if (own.length > 0)
    console.log(
      ['', ...table(own), '', total(own), 'Timelines: real-bugs-out/NAME-VERSION/timeline.txt'].join('\n'),
    );
  if (unaided.length > 0)
    console.log(
      ['', ...unaidedTable(unaided), 'All findings: real-bugs-out/NAME-production-bad/output.txt'].join('\n'),
    );
  const unexpected = [...own.flatMap(surprises), ...unaided.flatMap(unaidedSurprises)];
  for (const line of unexpected) console.log(`Unexpected: ${line}`);
  if (!stop.aborted) return unexpected.length > 0 ? 1 : 0;
  console.log(`Interrupted after ${done} of ${count}.`);
  return exitCodes.interrupted;
}

async function withOwnChecks(bug: RealBug, { seeds, isOnlyBad }: Options, stop: AbortSignal): Promise<Row> {
  const bad = await runVersion(bug, bug.bad, seeds, stop);
  const seed = foundAt({ bug, seeds, bad });
  const named =
    seed === undefined ? undefined : namedLine(await explainSeed(bug, seed, stop), fixes[bug.name] ?? {});
  const mended =
    bug.mended === undefined || isOnlyBad ? undefined : await runVersion(bug, bug.mended, seeds, stop);
  return { bug, seeds, bad, mended, named };
}

async function withProduction(
  bug: UnaidedBug,
  { seeds, isOnlyBad }: Options,
  stop: AbortSignal,
): Promise<UnaidedRow> {
  const bad = await searchBad(bug, seeds, stop);
  return { bug, bad, mended: isOnlyBad ? undefined : await searchMended(bug, bad, stop) };
}

try {
  process.exitCode = await main();
} catch (error) {
  if (!(error instanceof InputError)) throw error;
  console.error(formatBadInput(error.problem, style(false)).join('\n'));
  process.exitCode = 2;
}
