/** Finds out which experiments of a scenario the changes select. It makes runs, so a worker calls it. */
import { heartbeat, ownWork } from '../../../sim/heartbeat.ts';
import { realPath } from '../../../sim/platform/real-paths.ts';
import type { Selection } from '../../../reports/result/selection.ts';
import type { Scenario } from '../author/scenario.ts';
import type { Only } from '../author/selection.ts';
import { importedFiles } from '../project/build-identity.ts';
import type { ScenarioRef } from '../project/scenario-ref.ts';
import { editOf, type Edit } from './edits.ts';
import { effectsOf, selectsAll, type Effect } from './effects.ts';
import type { Changes } from './git.ts';
import { Marker } from './marker.ts';

export interface Selected {
  readonly selection: Omit<Selection, 'since' | 'skippedSeeds'>;
  /** Null: all is selected. */
  readonly only: Only | null;
}

/** @param isWhole as in `Only` */
export function select(scenario: Scenario, ref: ScenarioRef, changes: Changes, isWhole: boolean): Selected {
  const edits = changes.files.flatMap((file) => {
    heartbeat();
    return ownWork(() => editOf(file)) ?? [];
  });
  const effects = effectsIn(scenario, ref, edits, changes.ignored);
  const unreached = effects.flatMap(({ type, change }) => (type === 'unreached' ? [change] : []));
  const ofAll = effects.flatMap((one) => (one.type === 'all' ? [{ change: one.change, why: one.why }] : []));
  if (ofAll.length > 0) return { selection: { isAll: true, reasons: ofAll, unreached }, only: null };
  const reasons = effects.flatMap((one) =>
    one.type === 'some' ? [{ change: one.change, why: one.why, operations: one.actors }] : [],
  );
  const actors = [...new Set(reasons.flatMap(({ operations }) => operations))];
  const isEmpty = effects.every((one) => one.type === 'unreached' && !one.isLoaded);
  const only = { actors, isEmpty, isWhole };
  const listed = isEmpty ? [] : [...(scenario.selecting?.pairs(only).values() ?? [])];
  const pairs = listed.length > 0 && {
    pairs: { selected: listed.filter(Boolean).length, all: listed.length },
  };
  return { selection: { isAll: false, reasons, unreached, ...pairs }, only };
}

function effectsIn(
  scenario: Scenario,
  ref: ScenarioRef,
  edits: readonly Edit[],
  ignored: readonly string[],
): readonly Effect[] {
  const named = ref.from === 'file' ? importedFiles(ref.file).map(realPath) : [];
  const obvious = edits.flatMap((edit) => {
    if (edit.file === named[0]) return [selectsAll(edit.file, 'it is the scenario')];
    return edit.type === 'other' ? [selectsAll(edit.file, edit.why)] : [];
  });
  if (obvious.length > 0 || edits.length === 0) return obvious;
  const all = (why: string): readonly Effect[] => edits.map(({ file }) => selectsAll(file, why));
  const marker = new Marker(
    edits.filter((edit) => edit.type === 'code'),
    ignored,
  );
  const usages = scenario.selecting?.usages(marker) ?? [];
  if (usages.length === 0)
    return all('only atomicCalls() and the fault sweep can tell what a change affects');
  if (usages.some(({ hasWorked }) => !hasWorked)) return all('the system fails even without faults');
  // The programs are packages, or another installation of Stormglass has loaded them.
  if (marker.byServices.size === 0) return all('no file of the programs could be watched');
  ownWork(() => marker.finish(scenario.system.filesOfSetUp?.() ?? []));
  return edits.flatMap((edit) => effectsOf(edit, { loads: marker, usages, named: new Set(named) }));
}
