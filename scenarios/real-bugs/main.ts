/**
 * `npm run real-bugs`: runs public bugs of npm packages in their bad and their mended version, and prints the
 * table. `--help` has the options and exit codes.
 */
import { exitCodes } from '../../reports/result/verdict.ts';
import { formatBadInput } from '../../reports/terminal/terminal.ts';
import { style } from '../../reports/words/style.ts';
import { InputError } from '../input/input-error.ts';
import { stopOnSignal } from '../input/stop-on-signal.ts';
import { fixes } from './fixes.ts';
import { install, isInstalled } from './folders.ts';
import { namedLine } from './named-line.ts';
import { help, optionsOf } from './options.ts';
import { foundAt, type Row, surprises } from './outcome.ts';
import { explainSeed, runVersion } from './run-version.ts';
import { table, total } from './table.ts';

async function main(): Promise<number> {
  const { bugs, seeds, isOnlyBad, wantsHelp } = optionsOf(process.argv.slice(2));
  if (wantsHelp) {
    console.log(help);
    return 0;
  }
  if (!isInstalled()) {
    console.error('Installing the packages in real-bugs-out/ …');
    if (!install()) return exitCodes.interrupted;
  }
  const stop = stopOnSignal();
  const rows: Row[] = [];
  for (const bug of bugs) {
    console.error(`${rows.length + 1}/${bugs.length} ${bug.name}: ${bug.summary}`);
    const bad = await runVersion(bug, bug.bad, seeds, stop);
    if (stop.aborted) break;
    const seed = foundAt({ bug, seeds, bad });
    const named =
      seed === undefined ? undefined : namedLine(await explainSeed(bug, seed, stop), fixes[bug.name] ?? {});
    if (stop.aborted) break;
    const mended =
      bug.mended === undefined || isOnlyBad ? undefined : await runVersion(bug, bug.mended, seeds, stop);
    if (stop.aborted) break;
    rows.push({ bug, seeds, bad, mended, named });
  }
  const unexpected = rows.flatMap(surprises);
  if (rows.length > 0)
    console.log(
      ['', ...table(rows), '', total(rows), 'Stories: real-bugs-out/NAME-VERSION/story.txt'].join('\n'),
    );
  for (const line of unexpected) console.log(`Unexpected: ${line}`);
  if (!stop.aborted) return unexpected.length > 0 ? 1 : 0;
  console.log(`Interrupted after ${rows.length} of ${bugs.length}.`);
  return exitCodes.interrupted;
}

try {
  process.exitCode = await main();
} catch (error) {
  if (!(error instanceof InputError)) throw error;
  console.error(formatBadInput(error.problem, style(false)).join('\n'));
  process.exitCode = 2;
}
