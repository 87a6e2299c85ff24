/** The commands that reports tell people to type, quoted for a shell. */
import { escapeRegExp } from '../../core/text/plain-text.ts';

/** A word as a shell reads it back unchanged. */
export function shellWord(word: string): string {
  return /^[A-Za-z0-9_./:@%+=,-]+$/.test(word) ? word : quoted(word);
}

/**
 * The shells of Windows share only double quotes with those of POSIX. So single quotes are for the few words
 * that double quotes would change.
 */
function quoted(word: string): string {
  return /["$`!\n]|\\(\\|$)/.test(word) ? `'${word.replaceAll("'", `'\\''`)}'` : `"${word}"`;
}

/**
 * A test that runs a scenario: its file as people type it, and its own name, without those of the suites
 * around it; empty where that is not known.
 */
export interface ScenarioTest {
  readonly file: string;
  readonly name: string;
  /** Default: Vitest. Jest knows a test only by its full name, with the suites around it. */
  readonly runner?: 'jest';
}

/** Runs one test; null: all tests of an unknown runner. */
export function commandOfTest(test: ScenarioTest | null): string {
  if (test === null) return 'npm test';
  const command = test.runner === 'jest' ? 'npx jest' : 'npx vitest run';
  if (test.name === '') return `${command} ${shellWord(test.file)}`;
  return `${command} ${shellWord(test.file)} -t ${quoted(escapeRegExp(test.name))}`;
}

export function testCommand(test: ScenarioTest | null, seed: number): string {
  return `STORMGLASS_SEED=${seed} ${commandOfTest(test)}`;
}

export interface FailingRun {
  readonly scenario: string;
  readonly seed: number;
  readonly repro: string | null;
  /** The user's file that holds the scenario; null for the catalogue's. */
  readonly file: string | null;
  readonly test?: ScenarioTest | undefined;
  /** The texts of findings that the run went on past. */
  readonly ignore?: readonly string[] | undefined;
  /** The seed is not the one of the repro. */
  readonly isOtherSeed?: boolean | undefined;
  /** The faults that the run leaves out, as `--without` takes them. */
  readonly without?: readonly string[] | undefined;
}

/**
 * The commands that replay a violation, with their labels: the run that is shown, and the whole run if that
 * one was shrunk. Without a repro, a shrunk run cannot be replayed, because no seed draws it.
 */
export function replayCommands(
  run: FailingRun & { readonly shrunkFrom?: Pick<FailingRun, 'seed' | 'repro'> },
): readonly (readonly ['Replay' | 'Whole run', string])[] {
  const { shrunkFrom: from, repro } = run;
  if (from === undefined) return [['Replay', replayCommand(run)]];
  const whole = ['Whole run', replayCommand({ ...run, seed: from.seed, repro: from.repro })] as const;
  return repro === null ? [whole] : [['Replay', replayCommand({ ...run, test: undefined })], whole];
}

/** @param repro the path of its file */
export function reproCommand(repro: string): string {
  return `npx stormglass replay ${shellWord(repro)}`;
}

/**
 * Replays a violation: by its test where one ran it, from its repro, or from scenario and seed where there is
 * none.
 */
export function replayCommand(run: FailingRun): string {
  if (run.test !== undefined) return testCommand(run.test, run.seed);
  const without = (run.without ?? []).map((fault) => ` --without ${shellWord(fault)}`).join('');
  if (run.repro === null)
    return `${seedCommand('replay', run.scenario, run.file)} --seed ${run.seed}${ignoreOptions(run)}${without}`;
  return `${reproCommand(run.repro)}${run.isOtherSeed === true ? ` --seed ${run.seed}` : ''}${without}`;
}

/**
 * Finds a violation again in any checkout: by its test or its seed, without a repro. Of a shrunk run, the
 * whole one.
 */
export function rerunCommand(
  run: FailingRun & { readonly shrunkFrom?: Pick<FailingRun, 'seed'> },
  eventLimitMs?: number,
): string {
  const { seed } = run.shrunkFrom ?? run;
  if (run.test !== undefined) return testCommand(run.test, seed);
  const limit = eventLimitMs === undefined ? '' : ` --event-limit ${eventLimitMs}ms`;
  return `${seedCommand('run', run.scenario, run.file)} --seed ${seed}${limit}${ignoreOptions(run)}`;
}

function ignoreOptions({ ignore = [] }: FailingRun): string {
  return ignore.map((text) => ` --ignore${text.startsWith('-') ? '=' : ' '}${shellWord(text)}`).join('');
}

/** Runs the seed of a test again, with more time for shrinking and experiments than the `spentMs` it had. */
export function longerTestCommand(test: ScenarioTest | null, seed: number, spentMs = 0): string {
  const seconds = Math.max(300, 4 * Math.ceil(spentMs / 1000));
  return `STORMGLASS_SHRINK=${seconds}s ${testCommand(test, seed)}`;
}

/**
 * Goes on with experiments whose budget ended; null if they are complete, or there were none. Runs are
 * deterministic, so a greater budget repeats the experiments so far.
 */
export function goOnCommand(
  run: Parameters<typeof rerunCommand>[0],
  explanation: { readonly isComplete: boolean; readonly runs: number } | undefined,
  eventLimitMs?: number,
): string | null {
  if (explanation === undefined || explanation.isComplete) return null;
  if (run.test !== undefined) return longerTestCommand(run.test, (run.shrunkFrom ?? run).seed);
  const command =
    run.repro === null ? rerunCommand(run, eventLimitMs) : `npx stormglass shrink ${shellWord(run.repro)}`;
  return `${command} --experiments ${Math.max(200, 4 * explanation.runs)}`;
}

/** A command on a scenario, still without its seed; of a user's it names the file as well. */
export function seedCommand(
  command: 'run' | 'replay' | 'list',
  scenario: string,
  file: string | null,
): string {
  // The name of a built-in scenario may end with options: `lock-storm --nodes 5`.
  const words = file === null && scenario.includes(' --') ? scenario.split(' ') : [scenario];
  return `npx stormglass ${command} ${words.map(shellWord).join(' ')}${file === null ? '' : ` --scenario ${shellWord(file)}`}`;
}
