/** `npm run mutants`: measures how many mechanical mistakes in the core the catalogue catches. */
import { tryInClientPrograms } from './client-trial.ts';
import { parseFlags, usage, type Flags } from './flags.ts';
import { formatMutant, formatOutcome } from './format.ts';
import { draw, isIn, startsAt, type Mutant, type Place } from './mutant.ts';
import { mutantsOf, mutatedFiles, mutatedFolders } from './mutations.ts';
import { survey, tryMutant } from './trial.ts';

/** @throws Error if a place has no mutant */
async function mutantsAt(places: readonly Place[]): Promise<readonly Mutant[]> {
  const files = mutatedFiles();
  if (places.length === 0) return mutantsOf(files);
  const mutants = await mutantsOf(files.filter((file) => places.some((place) => isIn(file, place))));
  for (const place of places) {
    if (!files.some((file) => isIn(file, place))) {
      const folders = mutatedFolders.join(', ');
      throw new Error(
        `--only needs a source file or a folder in one of ${folders}, but got "${place.file}".`,
      );
    }
    if (!mutants.some((mutant) => startsAt(mutant, place)))
      throw new Error(
        `No mutant starts in ${place.file}${place.line === undefined ? '' : `:${place.line}`}.`,
      );
  }
  return mutants.filter((mutant) => places.some((place) => startsAt(mutant, place)));
}

/** @returns the exit code */
async function measure({ seed, count, seeds, cpuSeconds, only, list }: Flags): Promise<number> {
  const all = await mutantsAt(only);
  const drawn = draw(all, seed, count);
  console.log(`Seed ${seed} draws ${drawn.length} of ${all.length} mutants.`);
  if (list) {
    for (const mutant of drawn) console.log(formatMutant(mutant));
    return 0;
  }
  console.log(
    `Running seeds 1 to ${seeds} of every scenario without a mutant, to see which runs reach each one.\n`,
  );
  const survivors: string[] = [];
  for (const [mutant, runs] of await survey(drawn, seeds)) {
    const title = `${String(drawn.indexOf(mutant) + 1).padStart(3)}  ${formatMutant(mutant)}`;
    console.log(title);
    const outcome = await tryMutant(mutant, runs, cpuSeconds);
    const hasSurvived = outcome.ending.kind === 'survived';
    const isOfClient = mutant.file.startsWith('core/client/');
    const inPrograms = hasSurvived && isOfClient ? await tryInClientPrograms(mutant, seeds) : null;
    const verdict = `     ${inPrograms === null ? formatOutcome(outcome) : `caught ${inPrograms}`}`;
    console.log(verdict);
    if (hasSurvived && inPrograms === null) survivors.push(title, verdict);
  }
  const caught = drawn.length - survivors.length / 2;
  console.log(`\n${caught} of ${drawn.length} mutants were caught.`);
  if (survivors.length === 0) return 0;
  console.log(['These survived:', ...survivors].join('\n'));
  return 1;
}

try {
  const flags = parseFlags(process.argv.slice(2));
  if (flags.help) console.log(usage);
  else process.exitCode = await measure(flags);
} catch (error) {
  console.error(`${error instanceof Error ? error.message : String(error)}\nHelp: npm run mutants -- --help`);
  process.exitCode = 2;
}
