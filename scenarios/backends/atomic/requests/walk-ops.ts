/** Indexes the calls of the set-up sequence (the *walk*), and finds the earlier calls that each one needs. */
import type { Json } from '../../../../core/observe-requests.ts';
import { withNeeded } from '../../../programs/services/clients/references.ts';
import type { PlannedCall } from '../plan/trial.ts';

export type Ops = ReadonlyMap<number, Op>;

export interface Op {
  readonly f?: string;
  readonly headers?: Json;
  readonly body?: Json;
  readonly after?: Json;
}

export function opsOf(calls: readonly PlannedCall[]): Ops {
  return new Map(calls.map(({ op, index }, i) => [index ?? i, Object(op) as Op]));
}

export function neededBy(places: readonly number[], ops: Ops): readonly number[] {
  return withNeeded(places, (place) => ops.get(place));
}
