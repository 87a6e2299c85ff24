import type { ObservationOf } from '../../core/observe.ts';

/** Whether a request has changed the key, the document or the file that it used. */
export function hasChangedData(
  use: Pick<ObservationOf<'dataUsed'>, 'before' | 'after' | 'hasHiddenChange'>,
): boolean {
  return use.before !== use.after || use.hasHiddenChange === true;
}
