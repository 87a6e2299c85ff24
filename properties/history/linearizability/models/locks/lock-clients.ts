/** In a run, the model of a lock calls a holder by its host, as the other checkers do. */
import type { Operation } from '../../../history.ts';
import type { AnyModel } from '../../model.ts';
import { lock, type LockOp } from './lock.ts';

/** Any other model stays as it is. */
export function namingClients(model: AnyModel, nameOf: (host: number) => string): AnyModel {
  if (model.step !== lock.step || model.prepare === undefined) return model;
  const named = (o: Operation & { readonly node?: number }): Operation =>
    o.node === undefined || lock.handles?.(o.op as LockOp) !== true
      ? o
      : { ...o, op: { ...(o.op as LockOp), client: nameOf(o.node) } };
  return { ...model, prepare: (operations) => model.prepare!(operations).map(named) };
}
