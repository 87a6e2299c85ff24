/** `stormglass explore`: systematically tries orders of messages, timeouts and crashes in a small world. */
import { availableParallelism } from 'node:os';
import { exitCodes } from '../../reports/result/exit-codes.ts';
import { decide, type Verdict } from '../../reports/result/verdict.ts';
import {
  formatDeviations,
  formatEndless,
  formatExploration,
  formatSearching,
  notTriedWithin,
} from '../../reports/terminal/exploration.ts';
import { formatViolation } from '../../reports/terminal/why.ts';
import { defaultWatchdogMs, unexpected } from '../engine/campaign/replies.ts';
import { maxWorkers } from '../engine/campaign/worker-count.ts';
import type { Reply, Request } from '../engine/campaign/worker-messages.ts';
import { acquireWorker, WorkerLost } from '../engine/campaign/worker-thread.ts';
import type { Bounds } from '../engine/explore/bounds.ts';
import type { Violating } from '../engine/explore/explorer.ts';
import { search, type Ask, type SearchResult } from '../engine/explore/search.ts';
import { shownPath } from '../engine/input/shown-path.ts';
import { stopOnSignal } from '../engine/input/stop-on-signal.ts';
import { checkWritable, writeWhole } from '../engine/input/whole-file.ts';
import { Outlet, standardOut } from '../engine/output/outlet.ts';
import { loadConfig } from '../engine/project/config.ts';
import type { ScenarioRef } from '../engine/project/scenario-ref.ts';
import { makeRepro, reproText } from '../engine/replay/repro-file.ts';
import { violationOf } from '../engine/replay/shrunk-repro.ts';
import { wallTime, workerCount } from './arguments.ts';
import type { ArgumentsOf } from './commands.ts';
import { selectScenarios } from './select.ts';
import { storedFinding } from '../../reports/result/stored-finding.ts';

const redrawEveryMs = 200;
const plainEveryMs = 60_000;
/** Factor for the time limit of an event that seemed not to end. */
const patience = 3;

/** Values that are no numbers stay as they are, so that the error can show them. */
function boundsOf(args: ArgumentsOf<'explore'>): Partial<Bounds> {
  const { servers, operations, crashes, deviations, hold, events, seed } = args;
  const typed = { servers, operations, crashes, deviations, hold, events, seed };
  const given = Object.entries(typed).filter(([, text]) => text !== undefined);
  return Object.fromEntries(given.map(([name, text]) => [name, /^\d+$/.test(text!) ? Number(text) : text]));
}

export async function explore(args: ArgumentsOf<'explore'>): Promise<number> {
  const limitMs = wallTime(args.time, '--time', 'BAD_TIME_LIMIT') ?? Infinity;
  const { config, files } = await loadConfig(process.cwd());
  const watchdogMs = config.eventLimitMs ?? defaultWatchdogMs;
  const given = workerCount(args.workers) ?? config.workers;
  const out = args.out ?? config.out ?? standardOut;
  checkWritable(out);
  const loaded = { config, files };
  const [selected] = await selectScenarios(
    [args['scenario-name']],
    args.scenario,
    loaded,
    acquireWorker,
    watchdogMs,
  );
  const { ref } = selected!;
  const bounds = boundsOf(args);
  const outlet = new Outlet(args.color, args.json);
  const stop = stopOnSignal();
  const count = given ?? Math.min(maxWorkers, availableParallelism());
  const asks = Array.from({ length: count }, () => askOf(ref, bounds, watchdogMs));
  const progress = new Searching(outlet);
  try {
    const whole = await asks[0]!.complete();
    const endsAt = performance.now() + limitMs;
    const found = await search(whole, {
      workers: asks.map(({ ask }) => ask),
      isOver: () => stop.aborted || performance.now() > endsAt,
      onProgress: (now) => progress.show(now),
    });
    progress.end();
    const reported = found.violation === null ? null : await asks[0]!.explain(found.violation);
    const repro = reported === null ? null : writeExplored(out, ref, reported);
    const verdict = verdictOf(found, stop.aborted);
    const facts = { ...found, bounds: whole, violated: reported !== null, openEnded: found.switchedOff };
    if (args.json) {
      const violation = reported && {
        deviations: reported.deviations,
        finding: reported.result.findings.map(storedFinding)[0],
        repro,
      };
      const { runs, same, complete, difference, switchedOff } = found;
      outlet.document({
        schema: 1,
        scenario: ref.name,
        verdict,
        bounds: whole,
        runs,
        same,
        complete,
        difference,
        switchedOff,
        notTried: notTriedWithin(whole),
        violation,
      });
    }
    if (reported !== null) outlet.say([...formatFound(reported, ref, repro!, outlet), '']);
    outlet.say(formatExploration(facts, outlet.style));
    return exitCodes[verdict];
  } catch (error) {
    if (!(error instanceof WorkerLost) || error.reason !== 'silent') throw error;
    progress.end();
    outlet.say(formatEndless(patience * watchdogMs, error.frames, outlet.style));
    return exitCodes.violated;
  } finally {
    progress.end();
    await Promise.all(asks.map(({ stop: end }) => end()));
  }
}

function verdictOf({ complete, difference, violation, idle }: SearchResult, isInterrupted: boolean): Verdict {
  const isCutShort = !complete && difference === null && violation === null;
  return decide({
    interrupted: isCutShort && isInterrupted,
    nondeterministic: difference !== null,
    violated: violation !== null,
    undecided: isCutShort,
    untested: idle,
  });
}

interface Asks {
  readonly ask: Ask;
  complete(): Promise<Required<Bounds>>;
  explain(
    violation: NonNullable<SearchResult['violation']>,
  ): Promise<Violating & { readonly seedEpoch: number }>;
  stop(): Promise<void>;
}

/**
 * Asks a worker. If it is lost, another one tries again with more patience, because the machine may only be
 * slow.
 */
function askOf(ref: ScenarioRef, bounds: Partial<Bounds>, watchdogMs: number): Asks {
  let worker = acquireWorker();
  const ask = async (request: Request): Promise<Reply> => {
    try {
      return await worker.ask(request, watchdogMs);
    } catch (error) {
      if (!(error instanceof WorkerLost)) throw error;
      worker = acquireWorker();
      return worker.ask(request, patience * watchdogMs);
    }
  };
  const explored = async (schedules: Parameters<Ask>[0]) => {
    const reply = await ask({ type: 'explore', ref, bounds, schedules });
    if (reply.type !== 'explored') throw unexpected(reply);
    return reply;
  };
  return {
    ask: async (schedules) => (await explored(schedules)).runs,
    complete: async () => (await explored([])).bounds,
    explain: async (violation) => {
      const reply = await ask({ type: 'explain', ref, bounds, violation });
      if (reply.type !== 'explained-order') throw unexpected(reply);
      return { ...reply.violation, seedEpoch: reply.seedEpoch };
    },
    stop: () => worker.stop(),
  };
}

/** Writes a repro, which `stormglass replay` runs like any other. @returns its path */
function writeExplored(
  out: string,
  ref: ScenarioRef,
  { result, plan, seedEpoch }: Violating & { readonly seedEpoch: number },
): string {
  const name = `${ref.name.replaceAll(/[^A-Za-z0-9._-]+/g, '-')}-explored.json`;
  return writeWhole(out, name, reproText(makeRepro(ref, result, plan, seedEpoch, true)));
}

function formatFound(
  { deviations, plan, result }: Violating,
  ref: ScenarioRef,
  repro: string,
  outlet: Outlet,
): string[] {
  const file = ref.from === 'file' ? shownPath(ref.file) : null;
  const reported = { ...violationOf(result, plan.world), repro, file };
  return [...formatViolation(reported, outlet.style), '', ...formatDeviations(deviations)];
}

/** Shows how far the search is: a line that is redrawn on a terminal, a plain line now and then elsewhere. */
class Searching {
  readonly #outlet: Outlet;
  readonly #began = performance.now();
  #shownAt = performance.now();

  constructor(outlet: Outlet) {
    this.#outlet = outlet;
  }

  show(found: SearchResult): void {
    const now = performance.now();
    if (now - this.#shownAt < (this.#outlet.live ? redrawEveryMs : plainEveryMs)) return;
    this.#shownAt = now;
    const line = formatSearching({ ...found, seconds: (now - this.#began) / 1_000 });
    if (this.#outlet.live) this.#outlet.redraw(line);
    else this.#outlet.say([line]);
  }

  end(): void {
    this.#outlet.redraw('');
  }
}
