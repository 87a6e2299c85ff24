/** Runs sections of the benchmark, and prints medians with their spread. */
import { availableParallelism, cpus } from 'node:os';
import { nearest } from '../../core/text/nearest.ts';
import { exitCodes } from '../../reports/result/exit-codes.ts';
import { counted } from '../../reports/words/figures.ts';
import { InputError } from '../../scenarios/engine/input/input-error.ts';
import { stopOnSignal } from '../../scenarios/engine/input/stop-on-signal.ts';
import { wholeNumber } from '../../scenarios/engine/input/whole-number.ts';
import { Outlet } from '../../scenarios/engine/output/outlet.ts';
import { buildIdentity } from '../../scenarios/engine/project/build-identity.ts';
import { toBenchDocument } from './document.ts';
import type { RunFacts } from './document.ts';
import { measureInOwnProcess } from './own-process.ts';
import { Interrupted, usualSettings } from './section.ts';
import type { Measured, Section, Settings } from './section.ts';
import { formatSection } from './table.ts';
import { makeTemporaryFolder } from './temporary-folder.ts';

const repeatsMax = 100;
const seedsMax = 100_000;
const usualRepeats = 5;

export interface BenchArguments {
  /** Names of sections, separated by commas. */
  readonly only?: string | undefined;
  readonly repeats?: string | undefined;
  readonly seeds?: string | undefined;
  readonly json?: boolean | undefined;
  readonly color?: boolean | undefined;
}

/** Returns the named sections, in the usual order. @throws InputError UNKNOWN_SECTION */
export function sectionsNamed(sections: readonly Section[], only: string | undefined): readonly Section[] {
  if (only === undefined) return sections;
  const known = sections.map(({ name }) => name);
  const wanted = only.split(',').map((name) => name.trim());
  const unknown = wanted.find((name) => !known.includes(name));
  if (unknown !== undefined) {
    const near = nearest(unknown, known);
    throw new InputError('UNKNOWN_SECTION', `there is no section "${unknown}" of the benchmark.`, [
      ...(near.length > 0 ? [`nearest: ${near.join(', ')}`] : []),
      `all: ${known.join(', ')}`,
    ]);
  }
  return sections.filter(({ name }) => wanted.includes(name));
}

/**
 * Measures the sections and prints each when it is done; with `json`, all of them at the end.
 * @param command how users call it, for errors
 * @returns 0; 1 if a condition was violated, so that the figures are void; 130 after an interruption
 * @throws InputError `UNKNOWN_SECTION` | `BAD_REPEATS` | `BAD_SEEDS` | `TEMP_NOT_WRITABLE`
 */
export async function runSections(
  sections: readonly Section[],
  { only, json = false, color, ...given }: BenchArguments,
  command: string,
  settings: Settings = usualSettings,
): Promise<number> {
  const wanted = sectionsNamed(sections, only);
  const numberOf = (option: 'repeats' | 'seeds', max: number, usual: number): number =>
    wholeNumber(
      given[option] ?? String(usual),
      `--${option}`,
      `BAD_${option.toUpperCase()}`,
      max,
      `${command} --${option} ${usual}`,
    );
  const repeats = numberOf('repeats', repeatsMax, usualRepeats);
  const seeds = numberOf('seeds', seedsMax, settings.seeds);
  // Before the folder is made, so that no signal leaves it behind.
  const stop = stopOnSignal();
  const temporary = wanted.some(({ needsFolder }) => needsFolder === true) ? makeTemporaryFolder() : null;
  const outlet = new Outlet(color, false);
  const progress = new Outlet(color, true);
  const cpu = cpus()[0]?.model.trim() ?? 'unknown';
  const facts: RunFacts = { identity: buildIdentity(), cpu, cores: availableParallelism(), repeats, seeds };
  if (!json) outlet.say([...headOf(facts), '']);
  const results = new Map<Section, Measured>();
  try {
    for (const section of wanted) {
      const { name, nodeFlags } = section;
      const onProgress = (text: string): void => progress.redraw(`  ▸ ${name}: ${text}`);
      const input = { ...settings, repeats, seeds, work: 1, folder: temporary?.folder ?? '' };
      const options = { nodeFlags, stop, onProgress };
      const measured = await measureInOwnProcess<Measured>(`sections/${name}`, input, options);
      progress.redraw('');
      results.set(section, measured);
      if (!json) outlet.say(formatSection(section, measured, outlet.style));
    }
  } catch (error) {
    if (!(error instanceof Interrupted)) throw error;
    progress.say(['Interrupted.']);
    return exitCodes.interrupted;
  } finally {
    progress.redraw('');
    temporary?.remove();
  }
  if (json) outlet.document(toBenchDocument(facts, results));
  const isVoid = [...results.values()].some(({ violations = [] }) => violations.length > 0);
  return isVoid ? exitCodes.violated : exitCodes.held;
}

function headOf({ identity, cpu, cores, repeats, seeds }: RunFacts): readonly string[] {
  const { version, commit, node } = identity;
  return [
    `stormglass ${version} (${commit}) · node ${node} · ${counted(cores, 'core')}, ${cpu}`,
    `Medians of ${counted(repeats, 'measurement')} after a warm-up; elections: ${counted(seeds, 'seed')}.`,
    'Each section runs in its own process, so that earlier ones do not affect it.',
  ];
}
