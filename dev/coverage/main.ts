/** `npm run coverage`: measures which functions and branches of the simulated core the catalogue runs. */
import { parseArgs } from 'node:util';
import { catalogue } from '../../scenarios/catalogue/index.ts';
import { forgetCounts, measure, storedCounts, sumOf } from './measure.ts';
import { countedPlaces } from './places.ts';
import { readReasons, unreachedOf } from './reasons.ts';
import { complaints, formatTable, formatUnreached, percent } from './report.ts';
import { instrument, simulatedFiles, type Instrumented } from './sources.ts';

/** So many seeds of the catalogue take up to ten CPU minutes. With a fixed number, the result repeats. */
const usualSeeds = 15;

const usage = `Usage: npm run coverage -- [scenario ...] [flags]

Runs \`stormglass run\` on a core with Istanbul's counters, and lists the functions and branches that never ran.

  --first N    the first seed (default 1)
  --seeds N    seeds of each scenario (default ${usualSeeds})
  --workers N  worker threads (default: as for run)
  --add        add the counts to those of earlier measurements, of the files that have not changed since
  --report     run nothing, and report the counts of earlier measurements
  --help       print this text

Exit code 0: few enough places never ran, and each has a reason. 1: not so, or a seed failed. 2: bad input.`;

/** @returns why the measurement fails */
function report(core: readonly Instrumented[]): readonly string[] {
  const stored = storedCounts();
  const places = core.flatMap((file) => countedPlaces(file, sumOf(file, stored)));
  const unreached = unreachedOf(places, readReasons());
  for (const place of unreached) console.log(formatUnreached(place));
  console.log(`\n${formatTable(places)}\n`);
  const branches = core.flatMap((file) => Object.values(sumOf(file, stored).b).flat());
  const ran = branches.filter((runs) => runs > 0).length;
  console.log(
    'Istanbul also counts as a branch each operand of &&, || and ??, each default argument, each missing ' +
      `else, and what only throws. Of its ${branches.length} branches, ${percent(ran, branches.length)} ran.`,
  );
  return complaints(places.length, unreached);
}

/** @returns the exit code */
async function main(): Promise<number> {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      first: { type: 'string', default: '1' },
      seeds: { type: 'string', default: String(usualSeeds) },
      workers: { type: 'string' },
      add: { type: 'boolean', default: false },
      report: { type: 'boolean', default: false },
      help: { type: 'boolean', short: 'h', default: false },
    },
  });
  if (values.help) {
    console.log(usage);
    return 0;
  }
  const core = simulatedFiles().map((file) => instrument(file));
  const failures: string[] = [];
  if (!values.report) {
    if (!values.add) forgetCounts();
    const workers = values.workers === undefined ? [] : ['--workers', values.workers];
    const code = await measure(core, [
      // The programs of the public client load a copy of the core from a file, which has no counters.
      ...(positionals.length > 0 ? positionals : catalogue.map(({ name }) => name)),
      '--first',
      values.first,
      '--seeds',
      values.seeds,
      ...workers,
    ]);
    if (code === 2) return 2;
    if (code !== 0) failures.push(`stormglass run did not pass: its exit code was ${code}.`);
  }
  failures.push(...report(core));
  for (const failure of failures) console.error(failure);
  return failures.length === 0 ? 0 : 1;
}

try {
  process.exitCode = await main();
} catch (error) {
  console.error(
    `${error instanceof Error ? error.message : String(error)}\nHelp: npm run coverage -- --help`,
  );
  process.exitCode = 2;
}
