/** Lets a planned call use a value from the response to an earlier one. */
import type { Json } from '../../../../core/observe-requests.ts';

export interface Reference {
  /** The place of the earlier call in the walk. */
  readonly $from: number;
  /** The fields that lead to the value. */
  readonly at: readonly string[];
}

/** Puts values in place of each `Reference`. @param responses by the places of their calls */
export function withValues(planned: unknown, responses: readonly Json[]): unknown {
  if (typeof planned !== 'object' || planned === null) return planned;
  if (Array.isArray(planned)) return planned.map((one) => withValues(one, responses));
  if ('$from' in planned) {
    const { $from, at } = planned as Reference;
    return (
      at.reduce<unknown>(
        (value, name) => (value as Record<string, unknown> | null)?.[name],
        responses[$from],
      ) ?? null
    );
  }
  return Object.fromEntries(Object.entries(planned).map(([name, one]) => [name, withValues(one, responses)]));
}
