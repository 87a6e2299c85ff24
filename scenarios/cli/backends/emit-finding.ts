/** `show --emit` and `shrink --emit`: find the trial behind a finding of the last run, or behind a repro. */
import { join } from 'node:path';
import type { ListedFinding } from '../../../reports/result/findings.ts';
import { shellWord } from '../../../reports/words/commands.ts';
import { acquireWorker } from '../../engine/campaign/worker-thread.ts';
import { InputError } from '../../engine/input/input-error.ts';
import type { Outlet } from '../../engine/output/outlet.ts';
import type { LoadedConfig } from '../../engine/project/config.ts';
import { openRepro } from '../../engine/replay/open-repro.ts';
import { pinnedOf } from '../../engine/replay/repro-file.ts';
import { checkedRef } from '../replay/checked-ref.ts';
import { emitTarget } from '../emit-target.ts';
import { emitTrial, type EmittedTrial } from './emit-trial.ts';
import { eventLimitOf } from '../event-limit.ts';
import { selectScenarios } from '../select.ts';
import type { EmitTarget } from '../emit-target.ts';
import type { Repro } from '../../../reports/result/repro.ts';
import type { ScenarioRef } from '../../engine/project/scenario-ref.ts';

/** Returns the exit code. @throws InputError */
export async function emitFinding(
  listed: ListedFinding,
  emit: readonly string[],
  { out, config }: { readonly out: string; readonly config: LoadedConfig },
  outlet: Outlet,
): Promise<number> {
  const targets = emit.map((given) => emitTarget(given, join(out, `finding-${listed.number}`)));
  return emitTrial(targets, await trialOf(listed, config), outlet);
}

export function emitRepro(
  target: EmitTarget,
  repro: Repro,
  ref: ScenarioRef,
  watchdogMs: number,
  outlet: Outlet,
): Promise<number> {
  const { seed, violation: finding } = repro;
  return emitTrial([target], { ref, watchdogMs, seed, finding, plan: pinnedOf(repro).plan }, outlet);
}

async function trialOf(listed: ListedFinding, config: LoadedConfig): Promise<EmittedTrial> {
  const { number, seed, scenario } = listed;
  const { eventLimitMs } = config.config;
  if (listed.status === 'warning') {
    const { finding } = listed;
    if (finding.subject === undefined) throw noTrial(number, null);
    const watchdogMs = eventLimitOf(undefined, eventLimitMs);
    const { name, file } = scenario.about;
    const [found] = await selectScenarios([name], file ?? undefined, config, acquireWorker, watchdogMs);
    return { ref: found!.ref, watchdogMs, seed, finding };
  }
  // Several runs may show one bug. Only a race has a script.
  const trials = listed.kinds
    .map(({ example }) => example)
    .filter(({ finding }) => finding.subject !== undefined);
  const example = trials.find(({ finding }) => finding.rule === 'race') ?? trials[0];
  if (example?.repro == null) throw noTrial(number, listed.kind.example.repro);
  const repro = openRepro(example.repro);
  const watchdogMs = eventLimitOf(undefined, eventLimitMs, repro);
  const ref = await checkedRef(repro, { what: example.repro }, watchdogMs);
  return { ref, watchdogMs, seed, finding: example.finding, plan: pinnedOf(repro).plan };
}

function noTrial(number: number, repro: string | null): InputError {
  return new InputError(
    'BAD_EMIT',
    `finding ${number} is not a finding of atomicCalls() with a repro, so nothing was written.`,
    [
      repro === null
        ? `try: npx stormglass show ${number}`
        : `try: npx stormglass shrink ${shellWord(repro)} --emit vitest`,
    ],
  );
}
