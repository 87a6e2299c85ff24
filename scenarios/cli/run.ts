/** `stormglass run`: runs a campaign. */
import type { CampaignTally, ScenarioTally } from '../../reports/result/tally.ts';
import { formatHeader } from '../../reports/terminal/terminal.ts';
import { paceOf } from '../catalogue/schedule.ts';
import type { CampaignOptions } from '../engine/campaign/campaign-options.ts';
import { runCampaign } from '../engine/campaign/campaign.ts';
import { optimizeLater, tuneEngine } from '../engine/campaign/engine.ts';
import type * as Shrinking from '../engine/campaign/shrink-kinds.ts';
import { shardSeeds } from '../engine/campaign/tasks.ts';
import { emptyCampaign } from '../engine/campaign/totals.ts';
import { usualWorkers } from '../engine/campaign/worker-count.ts';
import { acquireWorker, stopReleasedWorkers, type AcquireWorker } from '../engine/campaign/worker-thread.ts';
import { stopOnSignal } from '../engine/input/stop-on-signal.ts';
import { checkWritable } from '../engine/input/whole-file.ts';
import { standardOut } from '../engine/output/outlet.ts';
import { markUnfinished, withdrawPass } from '../engine/output/unfinished.ts';
import {
  asksForFiles,
  report,
  reportersOf,
  wordsOutlet,
  type ReportPlan,
} from '../engine/output/reporters.ts';
import { isInOtherProject } from '../engine/project/build-identity.ts';
import { loadConfig } from '../engine/project/config.ts';
import { writeRepro } from '../engine/replay/repro-file.ts';
import {
  experimentRuns,
  seedRange,
  shardOf,
  standardSeeds,
  verifyEvery,
  wallTime,
  workerCount,
} from './arguments.ts';
import type { ArgumentsOf } from './commands.ts';
import { eventLimitOf, withEventLimit } from './event-limit.ts';
import { Progress } from './progress.ts';
import { selectScenarios, withIgnored } from './select.ts';
import type { KnownFinding } from '../engine/findings/known-file.ts';
import { keepLastRun, lastRunPath } from '../engine/findings/last-run.ts';
import { locate } from '../engine/findings/locate.ts';
import { AfterViolation } from './findings/after-violation.ts';
import { applyKnown, coversOfKnown, isCutAtKnown, readKnown } from './findings/known.ts';
import { LiveFindings } from './findings/live-findings.ts';
import { Printer } from './findings/printer.ts';
import { checkUntilCovered, isUntilCovered } from './until-covered.ts';
import { thoseThatVary, variationOf, withVariation } from './vary.ts';
import { partOf } from './parts.ts';
import type { Select } from './parts.ts';

/** Runs of programs are long. So long after `--time-limit`, seeds are cut off, and then all other runs. */
const GRACE_MS = { seeds: 25_000, all: 45_000 };

/** Runs a campaign and prints it; returns the exit code. `introduce` makes the lines before the header. */
export async function run(
  written: ArgumentsOf<'run'>,
  introduce: (options: CampaignOptions) => readonly string[] = () => [],
): Promise<number> {
  tuneEngine();
  const args = { ...written, 'until-covered': isUntilCovered(written) };
  const shrinkMs = wallTime(args['shrink-time'], '--shrink-time', 'BAD_SHRINK_TIME');
  const experiments = experimentRuns(args.experiments);
  const { options: given, plan, entries, changed } = await prepare(args);
  if (given.paces !== undefined) optimizeLater();
  const coverage = args.coverage ? (await partOf('run --coverage'))(given) : null;
  const outlet = wordsOutlet(plan);
  const printer = new Printer(outlet, args, given.scenarios, entries.length === 0);
  const header = formatHeader(emptyCampaign(given), given.untilCovered !== undefined, changed !== undefined);
  outlet.say([...introduce(given), header, '']);
  markUnfinished(plan);
  const stop = stopOnSignal();
  const known = await coversOfKnown(entries, given, outlet, stop);
  // V8 counts only the code that it compiles later, and a replay of a known finding has compiled some.
  if (coverage !== null && known.length > 0) stopReleasedWorkers();
  const beganMs = performance.now();
  const selected = changed === undefined ? given : await changed(given, outlet, stop);
  const selectingMs = changed === undefined ? 0 : performance.now() - beganMs;
  const options = { ...selected, known: new Set(known.flatMap(({ covers }) => covers)) };
  const hasDeadline = options.graceMs !== undefined && Number.isFinite(options.timeLimitMs);
  const deadline = hasDeadline ? AbortSignal.timeout(options.timeLimitMs + GRACE_MS.all) : undefined;
  const live = new LiveFindings(outlet, options.scenarios, options.known);
  // Loaded while the campaign runs, so that the search can begin with the workers of the campaign.
  let shrinking: Promise<typeof Shrinking> | undefined;
  const onViolation = (): void => {
    if (args.shrink) shrinking ??= import('../engine/campaign/shrink-kinds.ts');
  };
  // Loaded early for the same reason: the pages of passing runs cost little in a warm worker.
  if (plan.reporters.has('html')) void import('../engine/page/run-pages.ts');
  const attempt = (asked: CampaignOptions): Promise<CampaignTally> =>
    perform(asked, plan.out, { printer, live }, stop, onViolation, coverage?.acquire);
  let tally = await attempt(options);
  if (isCutAtKnown(tally, options)) tally = await attempt({ ...options, failFast: false });
  tally.wallMs += selectingMs;
  await coverage?.collect(stop);
  await applyKnown(
    tally,
    known,
    options,
    outlet,
    deadline === undefined ? stop : AbortSignal.any([stop, deadline]),
  );
  printer.found(tally);
  const after = new AfterViolation(
    { tally, options, plan, printer, stop, deadline },
    { shrinkMs, experiments },
  );
  if (shrinking !== undefined && !tally.interrupted) await after.shrink(await shrinking);
  // `report` refuses a shard without the others.
  printer.end(tally, tally.shard.of === 1 ? [lastRunPath(plan.out)] : []);
  keepLastRun(tally, plan.out);
  const isWritten = (await coverage?.report(plan)) ?? true;
  const code = await report(tally, plan, () => after.makePages(args['what-if']));
  return code === 0 && !isWritten ? 2 : code;
}

interface Prepared {
  readonly options: CampaignOptions;
  readonly plan: ReportPlan;
  readonly entries: readonly KnownFinding[];
  readonly changed: Select | undefined;
}

/** Checks all input before anything runs. */
async function prepare(args: ArgumentsOf<'run'>): Promise<Prepared> {
  if (args['until-covered']) checkUntilCovered(args);
  const reporters = reportersOf(args.reporter);
  const { first, seeds } = seedRange(args, standardSeeds, Math.random);
  const asked = {
    first,
    shard:
      args.shard === undefined
        ? { index: 1, of: 1 }
        : shardOf(args.shard, args['until-covered'] ? Infinity : seeds),
    verifyEvery: args.verify === undefined ? 0 : verifyEvery(args.verify),
    timeLimitMs: wallTime(args['time-limit'], '--time-limit', 'BAD_TIME_LIMIT') ?? Infinity,
    isOneSeed: seeds === 1 && (args.seed ?? args.first ?? 'random') !== 'random',
    failFast: args['fail-fast'],
    willShrink: args.shrink,
  };
  const variation = variationOf(args);
  const givenWorkers = workerCount(args.workers);
  const config = await loadConfig(process.cwd());
  const watchdogMs = eventLimitOf(args['event-limit'], config.config.eventLimitMs);
  const out = args.out ?? config.config.out ?? standardOut;
  checkWritable(out);
  const entries = await readKnown();
  const changed = args.changed === undefined ? undefined : (await partOf('run --changed'))(args.changed, out);
  const { json, color } = args;
  const { index, of } = asked.shard;
  const resultName = of === 1 ? 'result.json' : `result-${index}of${of}.json`;
  const files = asksForFiles(reporters, args.out);
  const plan = { reporters, out, files, json, color, resultName };
  withdrawPass(plan);
  // The header needs the scenarios, and those of a large application take seconds to load.
  const outlet = wordsOutlet(plan);
  outlet.redraw('stormglass · loading the scenarios');
  const selected = await selectScenarios(
    args.names ?? [],
    args.scenario,
    config,
    acquireWorker,
    watchdogMs,
  ).finally(() => outlet.redraw(''));
  for (const file of new Set(selected.flatMap(({ machineFiles = [] }) => machineFiles)))
    (await import('./group/machine-file.ts')).requireServable(file);
  const varied = await (args.names?.length
    ? withVariation(selected, variation)
    : thoseThatVary(selected, variation, outlet));
  const scenarios = varied.map((one) => withIgnored(one, args.ignore, config));
  const isLarge = scenarios.some(({ traits }) => traits.isLarge);
  const workers = givenWorkers ?? config.config.workers ?? usualWorkers(isLarge);
  // Without --seeds, a scenario that knows how many it needs gets those.
  const isUsual = args.seeds === undefined && args.seed === undefined;
  const hasOwnCounts = isUsual && scenarios.some(({ traits }) => traits.hasOwnSeedCount);
  // Each shard needs a seed. The first ones run before the campaign knows how many it needs.
  const least = Math.max(args.seeds === undefined ? 1 : seeds, of);
  const range = args['until-covered']
    ? { seeds: least, untilCovered: { seedsWithoutPairs: seeds } }
    : hasOwnCounts
      ? { seeds: least, untilCovered: { seedsWithoutPairs: seeds, onlyOwnCounts: true } as const }
      : { seeds };
  const graceMs = isLarge ? GRACE_MS.seeds : undefined;
  // A bug often shows in the first seed of the right scenario. A worker that changes between scenarios of
  // programs, however, has to keep all their programs and databases in memory.
  const isBySeed = !isLarge;
  const isCatalogue = !args.names?.length && scenarios.every(({ ref }) => ref.from === 'catalogue');
  const paces = isCatalogue ? scenarios.map(({ name }) => paceOf(name)) : undefined;
  const isFallback = isCatalogue && isInOtherProject();
  return {
    options: { ...asked, ...range, isFallback, isBySeed, paces, graceMs, workers, watchdogMs, scenarios },
    plan,
    entries,
    changed,
  };
}

async function perform(
  options: CampaignOptions,
  out: string,
  { printer, live }: { readonly printer: Printer; readonly live: LiveFindings },
  stop: AbortSignal,
  onViolation: () => void,
  acquire: AcquireWorker = acquireWorker,
): Promise<CampaignTally> {
  const { count } = shardSeeds(options.first, options.seeds, options.shard);
  const progress = new Progress(
    printer.outlet,
    options.scenarios,
    options.untilCovered === undefined ? count : Infinity,
    options.timeLimitMs,
  );
  const reported = new Set<ScenarioTally>();
  const print = (tally: ScenarioTally): void => {
    reported.add(tally);
    printer.scenarioEnded(tally);
  };
  try {
    const tally = await runCampaign(
      options,
      acquire,
      {
        onSeed: (scenario, violated) => {
          progress.seedDone(scenario, violated);
          if (violated) onViolation();
        },
        onStatus: (scenario, status) => progress.hear(scenario, status),
        onFinding: (...found) => {
          live.add(...found);
          progress.setFindings(live.printed);
        },
        onSeedCount: (seeds) => progress.setSeeds(seeds),
        onFirstTimeline: (kind) => printer.firstViolation(kind),
        onScenario: print,
        keep: (repro, subject) => writeRepro(out, withEventLimit(repro, options.watchdogMs), subject),
      },
      stop,
    );
    // Scenarios that were cut short have no line yet. With a time limit, some may not have started.
    const timed = Number.isFinite(options.timeLimitMs);
    for (const cut of tally.scenarios) if (!reported.has(cut) && (timed || cut.seeds > 0)) print(cut);
    locate(tally, options.scenarios);
    return tally;
  } finally {
    progress.end();
  }
}
