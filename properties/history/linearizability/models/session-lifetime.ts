/** The models of locks and barriers must know how soon a session can expire. A run shows that. */
import type { AnyModel } from '../model.ts';

/** @param shortestUs the shortest time to live of the run's sessions; Infinity if none was observed */
export function withObservedSessions(model: AnyModel, shortestUs: number): AnyModel {
  const { prepare } = model;
  if (prepare === undefined || shortestUs === Infinity) return model;
  const shortened = bySessionTtl.get(prepare)?.(shortestUs);
  return shortened === undefined ? model : { ...model, prepare: shortened };
}

type Prepare = NonNullable<AnyModel['prepare']>;

/** The key is the function, so that a copy of a model with its own `prepare` keeps that one. */
const bySessionTtl = new WeakMap<Prepare, (shortestUs: number) => Prepare>();

/** The `prepare` of a model whose sessions live for `ttlUs`, unless a run shows shorter ones. */
export function preparingFor(
  ttlUs: number,
  prepare: (operations: Parameters<Prepare>[0], ttlUs: number) => ReturnType<Prepare>,
): Prepare {
  const upTo =
    (shortestUs: number): Prepare =>
    (operations) =>
      prepare(operations, Math.min(ttlUs, shortestUs));
  const usual = upTo(Infinity);
  bySessionTtl.set(usual, upTo);
  return usual;
}
