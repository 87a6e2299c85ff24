/** Finds the scenario that a repro names, before it runs. */
import { existsSync } from 'node:fs';
import { describeSources } from '../../engine/campaign/describe-sources.ts';
import { acquireWorker } from '../../engine/campaign/worker-thread.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { shownPath } from '../../engine/input/shown-path.ts';
import { refOf } from '../../engine/replay/repro-file.ts';
import type { Repro } from '../../../reports/result/repro.ts';
import { sourceOf } from '../../engine/project/scenario-ref.ts';
import type { ScenarioRef } from '../../engine/project/scenario-ref.ts';
import { pick } from '../select.ts';

/** Returns the scenario of a repro. @throws InputError if it no longer exists, with the nearest names */
export async function checkedRef(
  repro: Repro,
  args: { readonly what: string; readonly scenario?: string | undefined },
  watchdogMs: number,
): Promise<ScenarioRef> {
  const ref = refOf(repro, args.scenario ?? null);
  if (ref.from === 'file' && !existsSync(ref.file)) {
    throw new InputError(
      'SCENARIO_GONE',
      `there is no ${shownPath(ref.file)}, which holds the scenario "${ref.name}" of ${args.what}.`,
      [`try: npx stormglass replay ${args.what} --scenario FILE, from the folder that it was recorded in`],
    );
  }
  const known = await describeSources([sourceOf(ref)], acquireWorker, watchdogMs);
  const exact = known.find((s) => s.name === ref.name && s.ref.exportName === ref.exportName);
  if (exact !== undefined) return exact.ref;
  if (ref.from === 'file' && known.every((s) => s.name !== ref.name)) {
    throw new InputError(
      'SCENARIO_GONE',
      `there is no scenario "${ref.name}" in ${shownPath(ref.file)} any more.`,
      [`it holds: ${known.map((s) => s.name).join(', ')}        try: … --scenario FILE`],
    );
  }
  return pick([ref.name], known)[0]?.ref ?? ref;
}
