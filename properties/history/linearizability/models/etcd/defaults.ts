/**
 * In etcd's API, a field that has its default value means the same as a missing one: an empty `end` reads one
 * key, the revision 0 is the latest, the limit 0 is none, and so is the lease 0
 * (https://etcd.io/docs/latest/learning/api/). The model sees only the form without these fields.
 */
import type { Operation } from '../../../history.ts';
import { isEtcdRequest } from './check-shape.ts';

interface Fields {
  readonly [name: string]: unknown;
}

/** Whether this field of a request or a step has its default value. */
type IsDefault = (step: Fields, field: string) => boolean;

/** Operations without such a field stay the same objects. Their shapes are checked afterwards. */
export function withoutDefaults(operations: readonly Operation[]): readonly Operation[] {
  // etcd never grants the lease 0, but another store may number its leases from there.
  const granted = new Set(
    operations.map(({ op, outcome }) =>
      outcome === 'ok' && isEtcdRequest(op) && op.f === 'leaseGrant' ? op.lease : null,
    ),
  );
  const isDefault: IsDefault = (step, field) => {
    const value = step[field];
    if (step['f'] === 'put' && field === 'lease')
      return value === 0 || ((value === '0' || value === '') && !granted.has(value));
    if (step['f'] !== 'range') return false;
    if (field === 'end') return value === '';
    return (field === 'revision' || field === 'limit') && typeof value === 'number' && value <= 0;
  };
  return operations.map((operation) => {
    const op = isEtcdRequest(operation.op) ? plainRequest(operation.op, isDefault) : operation.op;
    return op === operation.op ? operation : { ...operation, op };
  });
}

function plainRequest(request: unknown, isDefault: IsDefault): unknown {
  let plain = plainStep(request, isDefault) as Fields;
  for (const branch of ['onSuccess', 'onFailure']) {
    const steps: unknown = plain[branch];
    if (!Array.isArray(steps)) continue;
    const plainSteps = steps.map((step) => plainStep(step, isDefault));
    if (plainSteps.some((step, i) => step !== steps[i])) plain = { ...plain, [branch]: plainSteps };
  }
  return plain;
}

function plainStep(step: unknown, isDefault: IsDefault): unknown {
  if (typeof step !== 'object' || step === null) return step;
  const entries = Object.entries(step);
  const kept = entries.filter(([field]) => !isDefault(step as Fields, field));
  return kept.length === entries.length ? step : Object.fromEntries(kept);
}
