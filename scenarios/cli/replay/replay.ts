/** `stormglass replay`: runs one seed again, from a repro file or from a scenario and a seed. */
import { existsSync } from 'node:fs';
import { hostsOf } from '../../../properties/run/hosts.ts';
import { goOnCommand, replayCommand, seedCommand, type FailingRun } from '../../../reports/words/commands.ts';
import { columns, wrap } from '../../../reports/words/figures.ts';
import { otherSeedSentence } from '../../../reports/words/shrunk-words.ts';
import { changeOfStormglass, formatReplay, replayAnswer } from '../../../reports/terminal/replay-answer.ts';
import { exitCodes } from '../../../reports/result/exit-codes.ts';
import { formatProtocolFailure, screenLines } from '../../../reports/terminal/protocol-failure.ts';
import { formatWarning } from '../../../reports/terminal/warnings.ts';
import { formatViolation } from '../../../reports/terminal/why.ts';
import { loadConfig } from '../../engine/project/config.ts';
import { acquireWorker } from '../../engine/campaign/worker-thread.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { wholeNumber } from '../../engine/input/whole-number.ts';
import type { PageRequest } from '../../engine/replay/page-of-run.ts';
import { replayOriginal, type OriginalRun } from '../../engine/campaign/replay-original.ts';
import { digestsOf, isEdited, makeRepro } from '../../engine/replay/repro-file.ts';
import { violationOf } from '../../engine/replay/shrunk-repro.ts';
import { reproWithSeed } from '../../engine/replay/with-seed.ts';
import { shownPath } from '../../engine/input/shown-path.ts';
import {
  replayFacts,
  replayRun,
  type ReplayOptions,
  type Replayed,
} from '../../engine/campaign/replay-run.ts';
import type { Repro } from '../../../reports/result/repro.ts';
import type { ScenarioRef } from '../../engine/project/scenario-ref.ts';
import { variedName, type Variation } from '../../engine/project/variation.ts';
import { oneSeed } from '../arguments.ts';
import type { ArgumentsOf } from '../commands.ts';
import { checkedRef } from './checked-ref.ts';
import { replayOtherSeeds } from './replay-other-seeds.ts';
import { reproWithout } from './without.ts';
import { concludeRepro, concludeSeed, formatUncheckedOfRun } from './run-verdict.ts';
import { eventLimitOf } from '../event-limit.ts';
import { exportTargets, writeExports } from './export-file.ts';
import { KnownInReplay } from '../findings/allow-known.ts';
import { historyFile, writeHistoryFile } from './history-file.ts';
import { inspectRun, looksInside } from './inspect.ts';
import { Outlet } from '../../engine/output/outlet.ts';
import { selectScenarios, withIgnored } from '../select.ts';
import { checkSameVariation, variationOf, withVariation } from '../vary.ts';

/** How the command that repeats a run names it. */
type Source = Pick<FailingRun, 'repro' | 'isOtherSeed' | 'without'>;

/** The answer above a failure, and the names of written files below it. */
const linesAround = 8;

export async function replay(args: ArgumentsOf<'replay'>): Promise<number> {
  const outlet = new Outlet(args.color, false);
  const config = await loadConfig(process.cwd());
  const { eventLimitMs } = config.config;
  const variation = variationOf(args);
  const { verbose = false } = args;
  const target = args.history === undefined ? null : historyFile(args.history, args['history-format']);
  const targets = exportTargets(args.export ?? []);
  const pages = args.report === undefined ? null : await import('./page-file.ts');
  const page = pages?.pageTarget(args.report!, args.until) ?? null;
  const known = args['allow-known']
    ? await KnownInReplay.read(outlet, eventLimitOf(args['event-limit'], eventLimitMs))
    : null;
  const perform = async (
    what: ReplayOptions,
    command: string,
    conclude: (replayed: Replayed) => number,
  ): Promise<number> => {
    const keep = async (replayed: Replayed, verdict: number): Promise<number> => {
      const code = (await known?.check(replayed, what, verdict)) ?? verdict;
      if (target !== null) writeHistoryFile(target, replayed, outlet);
      writeExports(targets, replayed, outlet);
      return page === null ? code : pages!.writePage(page, replayed, what, code, outlet);
    };
    const recorded = {
      ...what,
      isAloud: true,
      history: target !== null,
      ...(targets.length > 0 && { exports: targets.map((one) => one.format) }),
      ...(page !== null && { page: pageRequest(what, args.what, command, args['what-if']) }),
    };
    if (looksInside(args)) return inspectRun(recorded, command, args, outlet, conclude, keep);
    pages?.announcePage(what, outlet);
    const replayed = await replayRun(recorded, acquireWorker);
    return keep(replayed, conclude(replayed));
  };
  const without = args.without ?? [];
  const replayRepro = async (
    recorded: Repro,
    ref: ScenarioRef,
    path: string | null,
    watchdogMs: number,
  ): Promise<number> => {
    const otherSeeds = otherSeedsCount(args['other-seeds']);
    const { repro, edit } =
      without.length > 0
        ? reproWithout(recorded, without)
        : { repro: recorded, edit: isEdited(recorded) ? 'The repro was edited' : undefined };
    const isOtherSeed = path !== null && args.seed !== undefined;
    const seed = isOtherSeed ? oneSeed(args.seed) : repro.seed;
    const source = { repro: path, isOtherSeed, without };
    const command = replayCommand({
      ...source,
      scenario: ref.name,
      seed,
      file: fileOf(ref),
      ignore: ref.ignore,
    });
    if (isOtherSeed) {
      const what = { ref, seed, repro: reproWithSeed(repro, seed), isOtherSeed, watchdogMs };
      return perform(what, command, (replayed) => printSeed(replayed, ref, source, outlet, verbose));
    }
    let passed: Replayed | undefined;
    const code = await perform(
      { ref, seed, repro, isEdited: edit !== undefined, watchdogMs },
      command,
      (replayed) => {
        const verdict = printRepro(replayed, { repro, edit }, ref, source, outlet, verbose);
        if (verdict === exitCodes.held) passed = replayed;
        return verdict;
      },
    ).catch((error: unknown) => {
      // An earlier build may have taken this refusal for a violation.
      if (error instanceof InputError && error.problem.code === 'UNSUPPORTED')
        sayIfChanged(repro, ref, outlet);
      throw error;
    });
    if (code !== exitCodes.held || looksInside(args)) return code;
    const tested =
      passed === undefined ? code : await concludeRepro(passed, repro, { ref, watchdogMs }, outlet);
    if (tested !== exitCodes.held || known?.hasAllowed(repro.violation) === true) return tested;
    const original =
      edit === undefined ? await replayOriginal(repro, { ref, watchdogMs }, acquireWorker) : null;
    if (original !== null) {
      const verdict = printOriginal(original, ref, outlet, verbose);
      const allowed =
        (await known?.check(original.replayed, { ref, seed, repro, watchdogMs }, verdict)) ?? verdict;
      if (allowed !== exitCodes.held) return allowed;
    }
    if (otherSeeds === 0 || repro.plan.trials !== undefined) return tested;
    const asked = {
      what: path,
      scenario: args.scenario,
      runs: otherSeeds,
      isEdited: edit !== undefined,
      without,
    };
    return replayOtherSeeds({ ...asked, repro, ref, watchdogMs, known }, outlet);
  };
  if (!isRepro(args)) {
    const seed = neededSeed(args, variation);
    const watchdogMs = eventLimitOf(args['event-limit'], eventLimitMs);
    const selected = await selectScenarios([args.what], args.scenario, config, acquireWorker, watchdogMs);
    const [found] = await withVariation(selected, variation);
    if (found === undefined) throw new Error('a scenario that was selected is not there');
    const { ref } = withIgnored(found, args.ignore, config);
    const what = { ref, seed, repro: null, watchdogMs };
    if (without.length > 0) return replayRepro(await reproOfSeed(what), ref, null, watchdogMs);
    const command = replayCommand({
      scenario: ref.name,
      seed,
      repro: null,
      file: fileOf(ref),
      ignore: ref.ignore,
    });
    return perform(what, command, (replayed) => printSeed(replayed, ref, { repro: null }, outlet, verbose));
  }
  if (args.ignore !== undefined) {
    throw new InputError('BAD_IGNORE', 'a repro ignores what its run ignored, and nothing else.', [
      'try: npx stormglass replay NAME --seed N --ignore TEXT',
    ]);
  }
  const { openRepro } = await import('../../engine/replay/open-repro.ts');
  const repro = openRepro(args.what);
  const watchdogMs = eventLimitOf(args['event-limit'], eventLimitMs, repro);
  const ref = await checkedRef(repro, args, watchdogMs);
  if (variation !== null) await checkSameVariation(repro, ref, variation);
  return replayRepro(repro, ref, args.what, watchdogMs);
}

/** Runs the seed, to learn its violation and where its faults strike. @throws InputError BAD_WITHOUT */
async function reproOfSeed(what: ReplayOptions): Promise<Repro> {
  const { result, drawn, ended } = await replayRun(what, acquireWorker);
  if (result.findings.length > 0 && drawn !== null)
    return makeRepro(what.ref, result, drawn.plan, drawn.seedEpoch, ended);
  throw new InputError(
    'BAD_WITHOUT',
    `seed ${what.seed} of ${what.ref.name} violates nothing, so no fault can be its cause.`,
    [`try: ${seedCommand('run', what.ref.name, fileOf(what.ref))}, to find a seed that fails`],
  );
}

/** Writes the page of a repro, and prints only its name. Returns the exit code. */
export async function writePageOfRepro(path: string, file: string, outlet: Outlet): Promise<number> {
  const { openRepro } = await import('../../engine/replay/open-repro.ts');
  const { announcePage, writePage } = await import('./page-file.ts');
  const repro = openRepro(path);
  const { config } = await loadConfig(process.cwd());
  const watchdogMs = eventLimitOf(undefined, config.eventLimitMs, repro);
  const ref = await checkedRef(repro, { what: path }, watchdogMs);
  const what = { ref, seed: repro.seed, repro, watchdogMs };
  const command = replayCommand({ scenario: ref.name, seed: repro.seed, repro: path, file: null });
  announcePage(what, outlet);
  const replayed = await replayRun({ ...what, page: pageRequest(what, path, command, false) }, acquireWorker);
  return writePage(file, replayed, what, exitCodes.held, outlet);
}

export function pageRequest(
  { ref, seed, repro }: ReplayOptions,
  path: string,
  command: string,
  whatIf: boolean,
): PageRequest {
  const goOn = goOnCommand(
    { scenario: ref.name, seed, repro: path, file: null },
    repro?.explained?.explanation,
  );
  return {
    property: repro?.violation.property ?? null,
    finding: null,
    failingSeeds: null,
    command,
    goOn,
    whatIf,
  };
}

/** @returns undefined for the standard number */
function otherSeedsCount(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const most = 1_000_000;
  return text === '0' ? 0 : wholeNumber(text, '--other-seeds', 'BAD_SEEDS', most, '… --other-seeds 1000');
}

/** The user's file of a scenario, relative to the current folder. */
function fileOf({ from, file }: ScenarioRef): string | null {
  return from === 'file' ? shownPath(file) : null;
}

/**
 * Whether the argument is a repro: it ends in .json, is a page with a repro, or is an existing file and no
 * seed is given.
 */
function isRepro({ what, seed }: ArgumentsOf<'replay'>): boolean {
  return /\.(json|html?)$/i.test(what) || (seed === undefined && existsSync(what));
}

function neededSeed({ what, seed, scenario }: ArgumentsOf<'replay'>, variation: Variation | null): number {
  if (seed !== undefined) return oneSeed(seed);
  throw new InputError('BAD_SEED', `"${what}" is not a file. To replay a scenario, add its seed.`, [
    `try: ${seedCommand('replay', variedName(what, variation ?? {}), scenario ?? null)} --seed 1`,
  ]);
}

/** Prints the result of a run that nothing recorded can be compared with. */
function printSeed(
  replayed: Replayed,
  ref: ScenarioRef,
  source: Source,
  outlet: Outlet,
  verbose: boolean,
): number {
  const { result } = replayed;
  printWarnings(replayed, ref, outlet);
  if (result.findings.length > 0) {
    outlet.say(formatFindings(replayed, ref, source, outlet, verbose));
    return exitCodes.violated;
  }
  return concludeSeed(replayed, outlet);
}

function printWarnings(replayed: Replayed, ref: ScenarioRef, outlet: Outlet): void {
  const { result, suspected = [] } = replayed;
  for (const [i, warning] of (result.warnings ?? []).entries()) {
    const ledTo = suspected[i];
    const lastEvents = ledTo?.lastEvents ?? [];
    const timeline = ledTo ? ledTo.timeline : undefined;
    const { finding } = warning;
    const run = {
      ...hostsOf(replayed),
      scenario: ref.name,
      seed: result.seed,
      file: fileOf(ref),
      repro: null,
    };
    const example = { ...run, finding, timeline, lastEvents, inForce: [] };
    outlet.say([...formatWarning(warning, example, outlet.style), '']);
  }
}

/** Prints whether the replay matches the repro. */
function printRepro(
  replayed: Replayed,
  { repro, edit }: { readonly repro: Repro; readonly edit: string | undefined },
  ref: ScenarioRef,
  source: Source,
  outlet: Outlet,
  verbose: boolean,
): number {
  const [open] = replayed.result.undecided;
  if (open !== undefined && repro.plan.trials !== undefined) {
    sayIfChanged(repro, ref, outlet);
    outlet.say(wrap(`${outlet.style.warn('Undecided:')} ${open.message}.`, columns));
    return exitCodes.undecided;
  }
  if (repro.plan.trials !== undefined) printWarnings(replayed, ref, outlet);
  const facts = replayFacts(repro, ref, replayed, edit);
  const answer = replayAnswer(facts);
  if (answer === 'nondeterministic') {
    outlet.say(
      wrap(formatReplay(facts), columns - 2).map(
        (line, i) => (i === 0 ? outlet.style.bad('✗ ') : '  ') + line,
      ),
    );
    return exitCodes.nondeterministic;
  }
  const { findings, wentPast = [] } = replayed.result;
  const others = `The run also has other findings (${wentPast.join(', ')}). To list them: npx stormglass run`;
  // The seed of a shrunk run draws another plan, so the heading names the seed that was found.
  const { seed } = repro.shrunkFrom ?? repro;
  const origin =
    repro.shrunkFrom?.otherSeed === undefined ? [] : wrap(otherSeedSentence(repro.shrunkFrom), columns);
  const lines =
    findings.length > 0
      ? [...origin, '', ...formatFindings(replayed, ref, { ...source, seed }, outlet, verbose)]
      : wentPast.length > 0
        ? wrap(others, columns)
        : [];
  outlet.say([...wrap(formatReplay(facts), columns), ...lines]);
  if (findings.length === 0) outlet.say(formatUncheckedOfRun(replayed));
  return findings.length === 0 ? exitCodes.held : exitCodes.violated;
}

/** Prints whether the run in which the violation was found passes, as its shrunk run does. */
function printOriginal(
  { replayed, path }: OriginalRun,
  ref: ScenarioRef,
  outlet: Outlet,
  verbose: boolean,
): number {
  const { seed, findings, undecided } = replayed.result;
  const start =
    path === null
      ? `The repro of the whole run is missing or was edited. Seed ${seed}, drawn again from today's scenario,`
      : `The whole run of seed ${seed}, in which the violation was found,`;
  const end = findings.length > 0 ? 'still fails:' : undecided.length > 0 ? 'is undecided.' : 'passes, too.';
  outlet.say(wrap(`${start} ${end}`, columns));
  if (findings.length === 0) return undecided.length > 0 ? exitCodes.undecided : exitCodes.held;
  outlet.say(['', ...formatFindings(replayed, ref, { repro: path }, outlet, verbose)]);
  return exitCodes.violated;
}

/** For a replay that ends without a verdict. */
function sayIfChanged(repro: Repro, ref: ScenarioRef, outlet: Outlet): void {
  const change = changeOfStormglass(repro, digestsOf(ref));
  if (change !== null) outlet.say(wrap(`${change}.`, columns));
}

function formatFindings(
  replayed: Replayed,
  ref: ScenarioRef,
  source: Source & { readonly seed?: number },
  { style }: Outlet,
  verbose: boolean,
): string[] {
  const { result } = replayed;
  const [first, ...rest] = result.findings.map((finding) => ({
    ...violationOf(result, replayed, finding),
    ...source,
    file: fileOf(ref),
    ignore: ref.ignore,
  }));
  if (first === undefined) return [];
  if (verbose || replayed.hostNames !== undefined)
    return [...formatViolation(first, style), ...rest.flatMap((one) => ['', ...formatViolation(one, style)])];
  const others = rest.flatMap(({ finding }) => [
    '',
    ...wrap(`${style.bad('✗')} ${finding.property}: ${finding.message}`, columns),
  ]);
  return [...formatProtocolFailure(first, screenLines - linesAround - others.length, style), ...others];
}
