/** Examines the failing seed of a test, and makes its message and its page. */
import type { ExplainedViolation, ScenarioTally } from '../../reports/result/tally.ts';
import { formatBody, formatViolation } from '../../reports/terminal/why.ts';
import { longerTestCommand, testCommand, type ScenarioTest } from '../../reports/words/commands.ts';
import { counted, hanging, label } from '../../reports/words/figures.ts';
import { headingOf } from '../../reports/words/heading.ts';
import { style } from '../../reports/words/style.ts';
import { logLines } from '../../reports/words/visible-text.ts';
import { traitsOf } from '../engine/author/system-kind.ts';
import type { Scenario } from '../engine/author/scenario.ts';
import { shrunkViolation, type ShrunkRun } from '../engine/replay/shrunk-repro.ts';
import type { SeedResult } from '../engine/run/run-contract.ts';
import { masked } from '../engine/secrets/mask.ts';
import { shrinkTime } from './shrink-time.ts';
import type { CallEnd } from './vitest-hand-over.ts';
import { testPage } from './vitest-page.ts';
import { shrinkInTest } from './vitest-shrink.ts';

export interface FailedCall {
  readonly scenario: Scenario;
  /** The tally has the failing seed. */
  readonly tally: ScenarioTally;
  readonly first: number;
  readonly test: ScenarioTest | null;
  /** See `testDeadline`. */
  readonly deadline: number | null;
  readonly shrinkMs: number | undefined;
  readonly wantsPage: boolean;
}

/** Adds the smallest run to the tally. Call it outside of any promise. */
export function failureOf(result: SeedResult, call: FailedCall): CallEnd & { readonly failure: string } {
  const { scenario, tally, first, test, wantsPage } = call;
  const { seed } = result;
  // The reporter replays the run that has failed, and compares its hash.
  const { hash } = result.secondRun ?? result;
  const [kind] = tally.kinds;
  const { shrunk, notes } =
    kind === undefined || kind.example.finding.subject !== undefined
      ? unexamined
      : examine(kind.example, call);
  if (kind !== undefined && shrunk !== null)
    kind.smallest = shrunkViolation(kind.example, shrunk, { seed, repro: null }, null);
  // Each finding of `atomicCalls()` has a run of its own, so a seed may have several.
  const others = tally.kinds.slice(1).filter(({ example }) => example.finding.subject !== undefined);
  const further = others.flatMap(({ example }) => formatBody(example, [], []));
  const failure = formatFailure(result, first, test, kind?.smallest ?? kind?.example, [...notes, ...further]);
  if (!wantsPage || test === null) return { failure, hash, page: null, pageProblem: null };
  // Only the smallest run has a condition. Without one, the page shows the whole run.
  const explained = shrunk?.explained === undefined ? undefined : shrunk;
  return { failure, hash, shrunk: explained, ...pageOf(scenario, result, test, explained) };
}

interface Examined {
  readonly shrunk: ShrunkRun | null;
  /** Last lines of the message: why the search ended early, and how to go on. */
  readonly notes: readonly string[];
}

const unexamined: Examined = { shrunk: null, notes: [] };

function examine(
  violation: ExplainedViolation,
  { scenario, test, deadline, shrinkMs }: FailedCall,
): Examined {
  const { isSlow = false, tracesRequests } = traitsOf(scenario.system);
  const began = performance.now();
  const leftMs = deadline === null ? null : deadline - began;
  const time = shrinkTime({ shrinkMs, environment: process.env, leftMs, isSlow });
  if (time === null) return unexamined;
  const { shrunk, problem } = masked(shrinkInTest(scenario, violation, time));
  if (problem !== null) return { shrunk, notes: hanging(label('search'), `ended with an error: ${problem}`) };
  if (!tracesRequests || shrunk?.explained?.explanation.isComplete === true) return { shrunk, notes: [] };
  const command = longerTestCommand(test, violation.seed, performance.now() - began);
  return { shrunk, notes: [`${label('Find cause:')}${command}`] };
}

/** A page that cannot be made must not hide what the test found. */
function pageOf(...run: Parameters<typeof testPage>): Pick<CallEnd, 'page' | 'pageProblem'> {
  try {
    const page = testPage(...run);
    return { page, pageProblem: page === null ? 'the run passed when it was run again for its page' : null };
  } catch (error) {
    return { page: null, pageProblem: masked(error instanceof Error ? error.message : String(error)) };
  }
}

/**
 * The message of a failing seed: what the terminal tells of it, with the command that runs the test again.
 * @param violation the run to tell; undefined: a property was left undecided
 */
function formatFailure(
  { seed, hash, scenario, undecided }: SeedResult,
  first: number,
  test: ScenarioTest | null,
  violation: ExplainedViolation | undefined,
  notes: readonly string[],
): string {
  const [open] = undecided;
  const after = `after ${counted(seed - first + 1, 'seed')}`;
  const run = `{ seed: ${seed}, first: ${first}, hash: "${hash}" }`;
  const command = testCommand(test, seed);
  if (violation === undefined) {
    const what = `Property undecided ${after}: ${open?.property ?? ''} in ${scenario}`;
    return logLines([what, run, open?.message ?? '', `Replay:  ${command}`].join('\n'));
  }
  const next = `${label(violation.shrunkFrom === undefined ? 'Replay:' : 'Whole run:')}${command}`;
  const [, ...lines] = formatViolation(violation, style(false), () => [next, ...notes]);
  const what = `Property failed ${after}: ${headingOf(violation.finding)} in ${scenario}`;
  return logLines([what, run, ...lines].join('\n'));
}
