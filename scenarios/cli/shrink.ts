/** `stormglass shrink`: makes a failing run as small as its violation allows. */
import { basename, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { Repro } from '../../reports/result/repro.ts';
import { exitCodes } from '../../reports/result/exit-codes.ts';
import type { Explained } from '../../reports/timeline/explanation.ts';
import { noFix } from '../../reports/terminal/replay-answer.ts';
import { formatViolation } from '../../reports/terminal/why.ts';
import { shellWord } from '../../reports/words/commands.ts';
import { columns, duration, wrap } from '../../reports/words/figures.ts';
import { interruptedSearch, shrinkingWords } from '../../reports/words/shrunk-words.ts';
import { shrinkViolation, type ShrinkOutcome } from '../engine/campaign/shrink-violation.ts';
import { acquireWorker, type WorkerLost } from '../engine/campaign/worker-thread.ts';
import { InputError } from '../engine/input/input-error.ts';
import { shownPath } from '../engine/input/shown-path.ts';
import { stopOnSignal } from '../engine/input/stop-on-signal.ts';
import { checkWritable, writeWhole } from '../engine/input/whole-file.ts';
import { Outlet, sayProblem, standardOut } from '../engine/output/outlet.ts';
import { loadConfig } from '../engine/project/config.ts';
import type { ScenarioRef } from '../engine/project/scenario-ref.ts';
import { openRepro } from '../engine/replay/open-repro.ts';
import { digestsOf, pinnedOf, reproName, reproText } from '../engine/replay/repro-file.ts';
import { shrunkRepro, shrunkViolation, type ShrunkRun } from '../engine/replay/shrunk-repro.ts';
import { thoroughEventsMax } from '../engine/shrink/limits.ts';
import { experimentRuns, wallTime } from './arguments.ts';
import { checkedRef } from './replay/checked-ref.ts';
import type { ArgumentsOf } from './commands.ts';
import { emitTarget } from './emit-target.ts';
import { emitTest } from './emit-test.ts';
import { eventLimitOf, withEventLimit } from './event-limit.ts';
import { partOf, partIfAny } from './parts.ts';

/** Processor time of the search, unless the user gives a limit. */
const standardCpuMs = 90_000;

export async function shrink(args: ArgumentsOf<'shrink'>): Promise<number> {
  const { repro: what, scenario } = args;
  const outlet = new Outlet(args.color, false);
  const { config } = await loadConfig(process.cwd());
  const timeMs = wallTime(args['time-limit'], '--time-limit', 'BAD_TIME_LIMIT');
  const givenCpuMs = wallTime(args['shrink-time'], '--shrink-time', 'BAD_SHRINK_TIME');
  const cpuMs = givenCpuMs ?? (timeMs === undefined ? standardCpuMs : undefined);
  const experiments = experimentRuns(args.experiments);
  const out = args.out ?? config.out ?? standardOut;
  const repro = openRepro(what);
  const isTrial = repro.plan.trials !== undefined;
  if (isTrial && args.emit === undefined)
    throw new InputError(
      'BAD_REPRO',
      `${what} is a finding of atomicCalls(). It has only one or two requests, so there is nothing to shrink.`,
      [`try: npx stormglass replay ${shellWord(what)}; or add --emit vitest to get it as a test`],
    );
  const watchdogMs = eventLimitOf(undefined, config.eventLimitMs, repro);
  const name = basename(what).replace(/(\.shrunk)?\.(json|html?)$/i, '');
  const target = args.emit === undefined ? null : emitTarget(args.emit, join(out, name));
  if (target?.format === 'script' && !isTrial)
    throw new InputError('BAD_EMIT', `${what} is no race of atomicCalls(), so a script cannot force it.`, [
      'try: … --emit vitest',
    ]);
  checkWritable(out);
  const ref = await checkedRef(repro, { what, scenario }, watchdogMs);
  if (isTrial && target !== null)
    return (await partOf('shrink --emit'))(target, repro, ref, watchdogMs, outlet);
  const stop = stopOnSignal();
  const beganMs = performance.now();
  const outcome = await shrinkViolation(
    {
      ref,
      pinned: pinnedOf(repro),
      found: repro.violation,
      spent: timeMs === undefined ? undefined : AbortSignal.timeout(timeMs),
      cpuMs,
      watchdogMs,
      eventsMax: thoroughEventsMax,
      onProgress: (progress) => outlet.redraw(`  ▸ ${shrinkingWords(progress)}`),
    },
    acquireWorker,
    stop,
  );
  outlet.redraw('');
  if (outcome.answer !== 'shrunk') {
    const code = printNotShrunk(outcome, repro, ref, what, watchdogMs, outlet);
    return stop.aborted ? exitCodes.interrupted : code;
  }
  const onKnown = ({ explanation }: Explained): void =>
    outlet.redraw(`  ▸ experiment ${explanation.runs + 1}`);
  // A limit of wall time is meant for the whole command.
  const leftMs = timeMs === undefined ? null : Math.ceil(timeMs - (performance.now() - beganMs));
  const end =
    leftMs === null
      ? stop
      : AbortSignal.any([stop, leftMs > 0 ? AbortSignal.timeout(leftMs) : AbortSignal.abort()]);
  const task = { ref, runsMax: experiments, watchdogMs, onKnown };
  const explained = (await (await partIfAny('explain'))?.(outcome, task, acquireWorker, end)) ?? outcome;
  outlet.redraw('');
  if (stop.aborted) outlet.say([...wrap(interruptedSearch(String(stop.reason)), columns), '']);
  printShrunk(explained, repro, ref, what, out, watchdogMs, outlet);
  if (target !== null && !stop.aborted) {
    const written = await emitTest(target.path, ref, outcome, watchdogMs);
    outlet.say(['', ...wrap(written, columns)]);
  }
  return stop.aborted ? exitCodes.interrupted : exitCodes.violated;
}

function printShrunk(
  outcome: ShrunkRun,
  repro: Repro,
  ref: ScenarioRef,
  what: string,
  out: string,
  limitMs: number,
  outlet: Outlet,
): void {
  // A repro that was shrunk before still belongs to the run in which its violation was found.
  const { shrunkFrom: first } = repro;
  const found = first ?? { seed: repro.seed, repro: shownPath(what) };
  const { before, otherSeed: latest } = outcome.smallest;
  const otherSeed =
    latest === undefined ? first?.otherSeed : { ...latest, ...first?.otherSeed, seed: latest.seed };
  const shrunk = {
    ...outcome,
    smallest: { ...outcome.smallest, before: first?.before ?? before, otherSeed },
  };
  const path = isSameRun(outcome, repro)
    ? shownPath(what)
    : written(out, shrunkName(what, repro), withEventLimit(shrunkRepro(ref, shrunk, found), limitMs));
  const file = ref.from === 'file' ? shownPath(ref.file) : null;
  outlet.say(
    formatViolation(shrunkViolation({ scenario: ref.name, file }, shrunk, found, path), outlet.style),
  );
}

/** Whether a repro that was shrunk before cannot be made smaller, and has the same explanation. */
function isSameRun({ smallest, explained }: ShrunkRun, repro: Repro): boolean {
  if (explained !== undefined && !isDeepStrictEqual(JSON.parse(JSON.stringify(explained)), repro.explained))
    return false;
  return repro.shrunkFrom !== undefined && JSON.stringify(smallest.run) === JSON.stringify(pinnedOf(repro));
}

/** Named after the given repro file, or after the run that a page shows. */
function shrunkName(what: string, repro: Repro): string {
  const name = /\.html?$/i.test(what) ? reproName(repro.scenario.name, repro.seed) : basename(what);
  return `${name.replace(/\.json$/i, '')}.shrunk.json`;
}

/** Null if the file cannot be written: the error is printed, and the violation is still reported. */
function written(folder: string, name: string, repro: Repro): string | null {
  try {
    return writeWhole(folder, name, reproText(repro));
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    sayProblem(error.problem);
    return null;
  }
}

function printNotShrunk(
  outcome: Exclude<ShrinkOutcome, { answer: 'shrunk' }>,
  repro: Repro,
  ref: ScenarioRef,
  what: string,
  watchdogMs: number,
  outlet: Outlet,
): number {
  const { property } = repro.violation;
  const say = (text: string): void => outlet.say(wrap(text, columns));
  switch (outcome.answer) {
    case 'nondeterministic':
      say(
        `Not deterministic: ${outcome.message.replace(/\.$/, '')}. Shrinking needs a run that repeats exactly.`,
      );
      return exitCodes.nondeterministic;
    case 'not-shown': {
      const [other] = outcome.result.findings;
      if (other === undefined) {
        say(
          `Nothing to shrink: ${what} passes now.${noFix(repro, digestsOf(ref))} To check that ${property} is fixed, use replay, which also tries other runs.`,
        );
        return exitCodes.held;
      }
      say(
        `Nothing to shrink: ${what} now violates ${other.property}, not ${property} as recorded: ${other.message}`,
      );
      return exitCodes.violated;
    }
    case 'none':
      say(
        outcome.reason === 'interrupted'
          ? 'Interrupted before a smaller run was found.'
          : outcome.reason === 'time'
            ? `No smaller run was found in this time. Allow more with --time-limit.`
            : whyLost(outcome.lost, watchdogMs),
      );
      return outcome.reason === 'interrupted' ? exitCodes.interrupted : exitCodes.violated;
  }
}

function whyLost(lost: WorkerLost | undefined, watchdogMs: number): string {
  if (lost?.reason === 'died') return `The search ended with its worker: ${lost.message.replace(/\.$/, '')}.`;
  return `The search ended, because an event did not end within ${duration(watchdogMs * 1_000)} of CPU time. If it only needs longer, raise eventLimitMs in the configuration.`;
}
