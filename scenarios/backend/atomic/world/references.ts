/** Lets a planned call use a value from the response to an earlier one. */
import type { Json } from '../../../../core/observe-requests.ts';
import { fillIn, valueAt } from '../../services/response-values.ts';

export interface Reference {
  /** The place of the earlier call in the walk. */
  readonly $from: number;
  /** The fields that lead to the value. */
  readonly at: readonly string[];
}

/** Puts values in place of each `Reference`. @param responses by the places of their calls */
export function withValues(planned: unknown, responses: readonly Json[]): unknown {
  return fillIn<Reference>(planned, '$from', ({ $from, at }) => valueAt(responses[$from], at) ?? null);
}
