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
  /** The path of the repro. Null: it is that of a seed, and has no file. */
  readonly what: string | null;
  readonly scenario: string | undefined;
  /** Undefined: the standard number. */
  readonly runs: number | undefined;
  readonly watchdogMs: number;
  /** Null: known findings fail, too. */
  readonly known: KnownInReplay | null;
  /** The plan has changed, so a pass says what the violation needs, and not that it is fixed. */
  readonly isEdited: boolean;
  /** The values of `--without`. */
  readonly without: readonly string[];
}

export async function replayOtherSeeds(
  { repro, ref, what, scenario, runs, watchdogMs, known, isEdited, without }: OtherSeedsArguments,
  outlet: Outlet,
): Promise<number> {
  const { violation: found, otherSeeds: before = null } = repro;
  const interrupt = stopOnSignal();
  const stop =
    runs === undefined ? AbortSignal.any([interrupt, AbortSignal.timeout(standardTimeMs)]) : interrupt;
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
  outlet.say(wrap(formatOtherSeeds({ property: found.property, before, now: tried, isEdited }), columns));
  const endless = stop.aborted ? null : unfinished;
  if (endless !== null) outlet.say([`With seed ${endless}, an event did not end.`]);
  const failing = [...(tried.examples ?? []), ...(endless === null ? [] : [endless])];
  const example =
    known === null
      ? (tried.example ?? endless)
      : await known.firstNewSeed(failing, { ref, repro, watchdogMs }, interrupt);
  if (example !== null && what !== null) {
    const run = { scenario: ref.name, seed: example, repro: what, file: null, isOtherSeed: true, without };
    const from = scenario === undefined ? '' : ` --scenario ${shellWord(scenario)}`;
    outlet.say(['', `  See one:     ${replayCommand(run)}${from}`]);
  }
  if (interrupt.aborted) return exitCodes.interrupted;
  return example === null ? exitCodes.held : exitCodes.violated;
}
