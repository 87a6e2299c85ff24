/** After a replay that holds: whether the violation is gone, or only hidden from this run. */
import { formatOtherSeeds } from '../../../reports/terminal/other-seeds.ts';
import { exitCodes } from '../../../reports/result/exit-codes.ts';
import type { Repro } from '../../../reports/result/repro.ts';
import { replayCommand, shellWord } from '../../../reports/words/commands.ts';
import { columns, exact, wrap } from '../../../reports/words/figures.ts';
import { standardRuns, tryOtherSeedsUntil } from '../../engine/campaign/other-seeds.ts';
import { acquireWorker } from '../../engine/campaign/worker-thread.ts';
import { stopOnSignal } from '../../engine/input/stop-on-signal.ts';
import type { Outlet } from '../../engine/output/outlet.ts';
import type { ScenarioRef } from '../../engine/project/scenario-ref.ts';
import { pinnedOf } from '../../engine/replay/repro-file.ts';
import type { KnownInReplay } from '../findings/allow-known.ts';

/**
 * Wall time, for processes that take very long for each event. A number of runs that was asked for has no
 * limit.
 */
const standardTimeMs = 30_000;

export interface OtherSeedsArguments {
  readonly repro: Repro;
  readonly ref: ScenarioRef;
  readonly what: string;
  readonly scenario: string | undefined;
  /** Undefined: as many as when the repro was made, or the standard number. */
  readonly runs: number | undefined;
  readonly watchdogMs: number;
  /** Null: known findings fail, too. */
  readonly known: KnownInReplay | null;
}

export async function replayOtherSeeds(
  { repro, ref, what, scenario, runs: asked, watchdogMs, known }: OtherSeedsArguments,
  outlet: Outlet,
): Promise<number> {
  const { violation: found, otherSeeds: before = null } = repro;
  const runs = asked ?? before?.runs;
  const interrupt = stopOnSignal();
  const stop =
    asked === undefined ? AbortSignal.any([interrupt, AbortSignal.timeout(standardTimeMs)]) : interrupt;
  const { tried, unfinished } = await tryOtherSeedsUntil(
    stop,
    {
      ref,
      pinned: pinnedOf(repro),
      found,
      watchdogMs,
      runs,
      onTried: (soFar) =>
        outlet.redraw(
          `  ▸ other random choices: ${exact(soFar.runs)} of ${exact(runs ?? standardRuns)} runs, ${exact(soFar.violated)} violated`,
        ),
    },
    acquireWorker,
  );
  outlet.redraw('');
  outlet.say(wrap(formatOtherSeeds({ property: found.property, before, now: tried }), columns));
  const endless = stop.aborted ? null : unfinished;
  if (endless !== null) outlet.say([`With seed ${endless}, an event did not end.`]);
  const failing = [...(tried.examples ?? []), ...(endless === null ? [] : [endless])];
  const example =
    known === null
      ? (tried.example ?? endless)
      : await known.firstNewSeed(failing, { ref, repro, watchdogMs }, interrupt);
  if (example !== null) {
    const run = { scenario: ref.name, seed: example, repro: what, file: null, isOtherSeed: true };
    const from = scenario === undefined ? '' : ` --scenario ${shellWord(scenario)}`;
    outlet.say(['', `  See one:     ${replayCommand(run)}${from}`]);
  }
  if (interrupt.aborted) return exitCodes.interrupted;
  return example === null ? exitCodes.held : exitCodes.violated;
}
