/** Opens the trials of `atomicCalls()` that release 0.5.0 stored. It knew only races and partial writes. */
import { changedAt, isFields, renamedAt, type Fields } from './json-paths.ts';

/** Gives the trial of a repro its kind, and today's names of its parts. */
export function withKindOfTrial(repro: Fields): unknown {
  const { plan } = repro;
  const task = isFields(plan) ? plan['trials'] : undefined;
  if (!isFields(task) || !isFields(task['trial']) || Object.hasOwn(task['trial'], 'kind')) return repro;
  const reshaped = changedAt(repro, ['plan', 'trials'], reshapeTask);
  // A mask names its text by a JSON pointer, which must move with the text.
  return changedAt(reshaped, ['masks'], (masks) =>
    Object.fromEntries(Object.entries(masks).map(([pointer, mask]) => [movedPointer(pointer), mask])),
  );
}

function reshapeTask({ usual, ...task }: Fields): Fields {
  const renamed = renamedAt(task, ['trial', 'case'], { requests: 'parties' });
  if (usual === undefined)
    return changedAt(renamed, ['trial'], (trial) => ({ ...trial, kind: 'race' })) as Fields;
  let moved = changedAt(renamed, ['trial'], (trial) => ({ ...trial, kind: 'half-done' }));
  moved = changedAt(moved, ['trial', 'case'], (given) => ({ ...given, usual }));
  // A crash in the run without a fault has a repro, too.
  return changedAt(moved, ['trial', 'schedule'], (schedule) =>
    schedule['type'] === 'order' ? { ...schedule, type: 'whole' } : schedule,
  ) as Fields;
}

function movedPointer(pointer: string): string {
  return pointer
    .replace(/^\/plan\/trials\/trial\/case\/requests\//, '/plan/trials/trial/case/parties/')
    .replace(/^\/plan\/trials\/usual\//, '/plan/trials/trial/case/usual/');
}
