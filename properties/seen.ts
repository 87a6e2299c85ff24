import type { Envelope, KnownObservation, ObservationOf } from '../core/observe.ts';

/** An observation that a property keeps, because it may prove a violation later. */
export interface Seen<O> {
  readonly o: O;
  readonly at: number;
  readonly node: number;
}

export type SeenKind<K extends KnownObservation['kind']> = Seen<ObservationOf<K>>;

/** The envelope is reused between observations, so its fields are copied. */
export function seen<O>(o: O, { at, node }: Envelope): Seen<O> {
  return { o, at, node };
}
