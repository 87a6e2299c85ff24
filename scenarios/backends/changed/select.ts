/** For `run --changed`: selects the race and fault tests to run. It makes runs, so a worker calls it. */
import { heartbeat, ownWork } from '../../../sim/heartbeat.ts';
import { realPath } from '../../../sim/platform/real-paths.ts';
import type { Reason, Selection } from '../../../reports/result/selection.ts';
import { unrecorded } from '../../../sim/platform/real-reads.ts';
import { readSourceText } from '../../../sim/platform/source-map.ts';
import type { Only, Usage } from '../../programs/schedule/selection.ts';
import { importedFiles } from '../../engine/project/build-identity.ts';
import type { ScenarioRef } from '../../engine/project/scenario-ref.ts';
import { filesRead } from '../../programs/schedule/learning.ts';
import { editOf, type Edit } from './edits.ts';
import { effectsOf, selectsAll, type Effect, type Facts } from './effects.ts';
import { SQL, type Changes } from './git.ts';
import { namedBy } from './imports.ts';
import { Marker } from './marker.ts';
import type { OldSchema } from './old-schema.ts';
import { compareSchemas, type SchemaChange } from './tables.ts';
import type { Scenario } from '../../programs/types.ts';

export interface Selected {
  readonly selection: Omit<Selection, 'since' | 'skippedSeeds'>;
  /** Null: all is selected. */
  readonly only: Only | null;
}

export interface Asked {
  readonly ref: ScenarioRef;
  readonly changes: Changes;
  /** Null: it was not made, or it is not to be had. */
  readonly oldSchema: OldSchema | null;
  /** As in `Only`. */
  readonly isWhole: boolean;
}

export function select(scenario: Scenario, asked: Asked): Selected {
  const { changes, isWhole } = asked;
  const edits = changes.files.flatMap((file) => {
    heartbeat();
    return ownWork(() => editOf(file)) ?? [];
  });
  const effects = effectsIn(scenario, edits, asked);
  const reasonsOf = (type: 'all' | 'stale'): readonly Reason[] =>
    effects.flatMap((effect) => (effect.type === type ? [{ change: effect.change, why: effect.why }] : []));
  const stale = reasonsOf('stale');
  if (stale.length > 0)
    return {
      selection: { isAll: false, isStale: true, reasons: stale, unreached: [] },
      only: { actors: [], isEmpty: true, isWhole },
    };
  const unreached = effects.flatMap(({ type, change }) => (type === 'unreached' ? [change] : []));
  const ofAll = reasonsOf('all');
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

function effectsIn(scenario: Scenario, edits: readonly Edit[], asked: Asked): readonly Effect[] {
  const { ref, changes } = asked;
  const named = ref.from === 'file' ? importedFiles(ref.file).map(realPath) : [];
  const obvious = edits.flatMap((edit) => {
    if (edit.file === named[0]) return [selectsAll(edit.file, 'it is the scenario')];
    return edit.type === 'other' ? [selectsAll(edit.file, edit.why)] : [];
  });
  const ofCode = edits.filter((edit) => edit.type === 'code').filter(({ file }) => file !== named[0]);
  // Even if all is selected, only a run shows whether the build has the changed code.
  if (edits.length === 0 || (obvious.length > 0 && ofCode.length === 0)) return obvious;
  const marker = new Marker(ofCode, changes.ignored);
  const usages = scenario.selecting?.usages(marker) ?? [];
  ownWork(() => marker.finish(scenario.system.filesOfSetUp?.() ?? []));
  const facts = { loads: marker, usages, named: new Set(named), ...lazyFactsOf(scenario, marker, asked) };
  const effects = edits.flatMap((edit) => effectsOf(edit, facts));
  const why = whyUnknown(usages, marker);
  const unknown = why === null ? [] : edits.map(({ file }) => selectsAll(file, why));
  const ofAll = obvious.length > 0 ? obvious : unknown;
  return ofAll.length === 0 ? effects : [...ofAll, ...effects.filter(({ type }) => type === 'stale')];
}

function whyUnknown(usages: readonly Usage[], { byServices }: Marker): string | null {
  if (usages.length === 0)
    return 'without atomicCalls() or production(), Stormglass does not record which code each test runs';
  if (usages.some(({ hasWorked }) => !hasWorked)) return 'the system fails even without faults';
  // The programs are packages, or another installation of Stormglass has loaded them.
  return byServices.size === 0 ? 'Stormglass could not record which files of the programs ran' : null;
}

/** Most changes need none of these, and each takes a while. */
function lazyFactsOf(
  scenario: Scenario,
  marker: Marker,
  { changes, oldSchema }: Asked,
): Pick<Facts, 'isNamedByServices' | 'isSchema' | 'isServerInSetUp' | 'schemaChange'> {
  let named: ReadonlySet<string> | undefined;
  let change: SchemaChange | null | undefined;
  const ofSchema = [...filesRead(), ...(scenario.system.filesOfSetUp?.() ?? []), ...(oldSchema?.files ?? [])];
  const isDeleted = (file: string): boolean =>
    changes.files.some((own) => own.file === file && own.after === null);
  // Nothing has shown who read a deleted file.
  const isSchema = (file: string): boolean =>
    SQL.test(file) && (ofSchema.includes(file) || (oldSchema === null && isDeleted(file)));
  function compare(): SchemaChange | null {
    const lines = oldSchema && scenario.selecting?.schema?.();
    if (oldSchema === null || lines == null) return null;
    const files = changes.files.filter(({ file }) => isSchema(file) || marker.bySetUp.has(file));
    return ownWork(() => compareSchemas(oldSchema.lines, lines, files));
  }
  const findNamed = (): ReadonlySet<string> =>
    ownWork(() => unrecorded(() => namedBy(marker.byServices, changes.sources, readSourceText)));
  return {
    isNamedByServices: (file) => (named ??= findNamed()).has(file),
    isSchema,
    isServerInSetUp: scenario.system.services?.some(({ isInSetUp }) => isInSetUp) === true,
    schemaChange: () => (change ??= compare()),
  };
}
