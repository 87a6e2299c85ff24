/** A naive etcd that shares no code with the model, and random histories of its clients. */
import type { Relation } from '../../brute-force.test-support.ts';
import type { Draws } from '../../random-history.test-support.ts';
import type { EtcdOperation, EtcdRequest, EtcdResponse } from './requests.ts';
import type { EtcdValue, EtcdRangeStep, EtcdStepResult, EtcdTransactionStep } from './requests.ts';

interface Keys {
  [key: string]: { value: EtcdValue; modRevision: number; version: number; lease: string | undefined };
}

export interface NaiveEtcd {
  /** The keys at each revision; index 0 is unused. */
  readonly revisions: readonly Keys[];
  readonly leases: readonly string[];
  readonly compacted: number;
}

export const emptyEtcd: NaiveEtcd = { revisions: [{}, {}], leases: [], compacted: -1 };

function list(keys: Keys, { key, end, limit }: EtcdRangeStep): EtcdStepResult {
  const names = Object.keys(keys).filter((one) =>
    end === undefined ? one === key : one >= key && one < end,
  );
  const kvs = names.sort().map((one) => {
    const { value, modRevision, version } = keys[one]!;
    return { key: one, value, modRevision, version };
  });
  return { kvs: kvs.slice(0, limit), count: kvs.length };
}

/** The response is `null` if etcd rejects the request with an error that a report records as unknown. */
function perform(etcd: NaiveEtcd, request: EtcdRequest): readonly [NaiveEtcd, EtcdResponse | null] {
  const { revisions, leases, compacted } = etcd;
  const revision = revisions.length - 1;
  const keys = { ...revisions[revision]! };
  let hasChanged = false;
  const done = (next: NaiveEtcd, response: EtcdResponse): readonly [NaiveEtcd, EtcdResponse] =>
    hasChanged
      ? [
          { ...next, revisions: [...revisions, keys] },
          { revision: revision + 1, ...response },
        ]
      : [next, { revision, ...response }];
  const remove = (key: string): number => {
    if (!(key in keys)) return 0;
    hasChanged = Reflect.deleteProperty(keys, key);
    return 1;
  };
  switch (request.f) {
    case 'defragment':
      return [etcd, {}];
    case 'compact':
      if (request.revision > revision) return [etcd, { error: 'future' }];
      if (request.revision <= compacted) return [etcd, { error: 'compacted' }];
      return [{ ...etcd, compacted: request.revision }, {}];
    case 'range': {
      const at = request.revision ?? revision;
      if (at > revision || at < compacted) return [etcd, { error: at > revision ? 'future' : 'compacted' }];
      return done(etcd, list(revisions[at]!, request));
    }
    case 'leaseGrant':
      if (leases.includes(request.lease)) return [etcd, null];
      return done({ ...etcd, leases: [...leases, request.lease] }, {});
    case 'leaseRevoke':
      for (const key of Object.keys(keys)) if (keys[key]!.lease === request.lease) remove(key);
      return done({ ...etcd, leases: leases.filter((one) => one !== request.lease) }, {});
    case 'transaction': {
      const succeeded = request.conditions.every(
        ({ key, field, equals }) => (keys[key]?.[field] ?? 0) === equals,
      );
      const steps = succeeded ? request.onSuccess : request.onFailure;
      if (steps.some((s) => s.f === 'put' && s.lease !== undefined && !leases.includes(s.lease)))
        return [etcd, null];
      const results = steps.map((step) => {
        if (step.f === 'range') return list(keys, step);
        if (step.f === 'delete') return { deleted: remove(step.key) };
        const version = (keys[step.key]?.version ?? 0) + 1;
        keys[step.key] = { value: step.value, modRevision: revision + 1, version, lease: step.lease };
        hasChanged = true;
        return {};
      });
      return done(etcd, { succeeded, results });
    }
  }
}

/** For the brute-force checker. A response to a transaction that has no results only has to agree in part. */
export function naiveRelation(init: NaiveEtcd): Relation<NaiveEtcd> {
  return {
    init,
    next(state, op, value) {
      const request = op as EtcdRequest;
      const response = value as EtcdResponse | undefined;
      const [next, actual] = perform(state, request);
      if (response === undefined) return [next];
      const revision = next.revisions.length - 1;
      const fits =
        request.f === 'transaction' && response.results === undefined
          ? (response.revision ?? revision) === revision
          : JSON.stringify(actual) === JSON.stringify(response);
      return fits ? [next] : [];
    },
  };
}

export interface EtcdHistoryShape {
  readonly operations: number;
  readonly clients: number;
  readonly keys: number;
  /** The number of different values; Infinity: each put has its own. */
  readonly values: number;
  readonly unknownPercent: number;
  /** The number of requests that the store has performed before the history. */
  readonly before: number;
}

function randomRequest(draws: Draws, shape: EtcdHistoryShape, etcd: NaiveEtcd, id: number): EtcdRequest {
  const revision = etcd.revisions.length - 1;
  const someKey = (): string => `k${draws.below(shape.keys)}`;
  const recent = (): number => Math.max(1, revision + 1 - draws.below(4));
  const lease = etcd.leases[draws.below(etcd.leases.length)] ?? 'none';
  const range = (): EtcdRangeStep =>
    draws.chance(60)
      ? { f: 'range', key: someKey() }
      : { f: 'range', key: 'k', end: 'l', ...(draws.chance(30) && { limit: 1 }) };
  const step = (key: string): EtcdTransactionStep => {
    if (draws.chance(25)) return { f: 'delete', key };
    const value = `${shape.values === Infinity ? id : draws.below(shape.values)}`;
    return { f: 'put', key, value, ...(draws.chance(etcd.leases.length > 0 ? 25 : 2) && { lease }) };
  };
  const kind = draws.below(100);
  if (kind < 32) return { ...range(), ...(draws.chance(35) && { revision: recent() }) };
  if (kind < 38) return { f: 'leaseGrant', lease: `lease ${id}` };
  if (kind < 44) return { f: 'leaseRevoke', lease };
  if (kind < 51) return { f: 'compact', revision: recent() };
  const key = someKey();
  const plain = { f: 'transaction', conditions: [], onSuccess: [step(key)], onFailure: [] } as const;
  if (kind < 78) return plain;
  if (kind < 88) {
    const keys = [...new Set([key, someKey(), someKey()])];
    return { ...plain, onSuccess: keys.map((one) => (draws.chance(30) ? range() : step(one))) };
  }
  const field = draws.chance(50) ? 'modRevision' : 'version';
  const conditions = [{ key, field, equals: etcd.revisions[revision]![key]?.[field] ?? 0 }] as const;
  return { ...plain, conditions, onFailure: draws.chance(50) ? [range()] : [] };
}

type Recorded = { -readonly [K in keyof EtcdOperation]: EtcdOperation[K] };

/** A linearizable history. A request of unknown outcome takes effect in time, later, or never. */
export function correctEtcdHistory(
  draws: Draws,
  shape: EtcdHistoryShape,
): { readonly operations: EtcdOperation[]; readonly first: NaiveEtcd } {
  let etcd = emptyEtcd;
  for (let i = 1; i <= shape.before; i += 1) [etcd] = perform(etcd, randomRequest(draws, shape, etcd, -i));
  const first = etcd;
  const operations: Recorded[] = [];
  const pending = new Map<number, { operation: Recorded; response?: EtcdResponse | null }>();
  const late: EtcdRequest[] = [];
  for (let time = 1; operations.length < shape.operations || pending.size > 0; time += 1) {
    if (late.length > 0 && draws.chance(5))
      [etcd] = perform(etcd, late.splice(draws.below(late.length), 1)[0]!);
    const process = draws.below(shape.clients);
    const mine = pending.get(process);
    if (mine === undefined) {
      const id = operations.length;
      if (id === shape.operations) continue;
      const op = randomRequest(draws, shape, etcd, id);
      const operation: Recorded = {
        id,
        process,
        op,
        invokedAt: time,
        completedAt: Infinity,
        outcome: 'info',
        value: undefined,
        place: 0,
      };
      operations.push(operation);
      if (!draws.chance(shape.unknownPercent)) pending.set(process, { operation });
      else if (draws.chance(50)) late.push(op);
    } else if (mine.response === undefined) [etcd, mine.response] = perform(etcd, mine.operation.op);
    else {
      pending.delete(process);
      if (mine.response !== null)
        Object.assign(mine.operation, { outcome: 'ok', value: mine.response, completedAt: time });
    }
  }
  return { operations, first };
}

/** Changes one response, or forgets one operation. The result may still be linearizable. */
export function damaged(draws: Draws, operations: readonly EtcdOperation[]): readonly EtcdOperation[] {
  const victim = operations[draws.below(operations.length)]!;
  if (victim.value === undefined || draws.chance(15)) return operations.filter((one) => one !== victim);
  const replaced = (value: EtcdResponse): readonly EtcdOperation[] =>
    operations.map((one) => (one === victim ? { ...one, value } : one));
  const { op, value } = victim;
  if (op.f === 'compact')
    return replaced(([{}, { error: 'compacted' }, { error: 'future' }] as const)[draws.below(3)]!);
  if (op.f === 'range' && op.revision !== undefined && draws.chance(20))
    return replaced({ error: 'compacted' });
  const text = JSON.stringify(value);
  const numbers = [...text.matchAll(/-?\d+/g)];
  const number = numbers[draws.below(numbers.length)];
  if (number === undefined) return operations;
  const other = Math.abs(Number(number[0]) + (draws.chance(50) ? 1 : -1));
  const changed = `${text.slice(0, number.index)}${other}${text.slice(number.index + number[0].length)}`;
  return replaced(JSON.parse(changed) as EtcdResponse);
}

/** Replaces the responses to some transactions by the mere fact that they took effect. */
export function withPartialResponses(
  draws: Draws,
  operations: readonly EtcdOperation[],
): readonly EtcdOperation[] {
  return operations.map((one) => {
    const revision = one.value?.revision;
    if (one.op.f !== 'transaction' || revision === undefined || !draws.chance(10)) return one;
    return { ...one, value: draws.chance(50) ? { revision } : {} };
  });
}
