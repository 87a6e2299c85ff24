/** Applies a request to etcd's store, and decides which responses the request can get. */
import { describeKey } from './describe.ts';
import { readRange, type Refusal } from './read-range.ts';
import type { EtcdCondition, EtcdRequest, EtcdResponse, EtcdPutStep } from './requests.ts';
import type { EtcdStepResult, EtcdTransactionRequest, EtcdTransactionStep } from './requests.ts';
import { holdingOf, mayHaveLease, withHolding, type Store } from './store.ts';

/** The stores that a request can leave. There are several only if it depends on a key that is unknown. */
export type Applied = readonly Store[] | Refusal;

/**
 * Applies a request that took effect. Of a range at an older revision, this checks only that the revision was
 * available. The caller compares its keys with the store of that revision.
 */
export function apply(store: Store, request: EtcdRequest, response: EtcdResponse = {}): Applied {
  const stores = applyAtAnyRevision(store, request, response);
  if (typeof stores === 'string' || response.revision === undefined) return stores;
  const fitting = stores.filter(({ revision }) => revision === response.revision);
  if (fitting.length > 0) return fitting;
  return `the request would have left the store at revision ${stores[0]!.revision}, but the response has revision ${response.revision}`;
}

function applyAtAnyRevision(store: Store, request: EtcdRequest, response: EtcdResponse): Applied {
  switch (request.f) {
    case 'range':
      return applyRange(store, request, response);
    case 'transaction':
      return applyTransaction(store, request, response);
    case 'leaseGrant': {
      const { lease } = request;
      if (store.granted.includes(lease)) return `the lease ${lease} existed already, but was granted again`;
      return [{ ...store, granted: [...store.granted, lease].sort() }];
    }
    case 'leaseRevoke':
      return applyRevoke(store, request.lease);
    case 'compact':
      return applyCompact(store, request.revision, response);
    case 'defragment':
      return [store];
  }
}

function applyRange(store: Store, request: EtcdRequest & { f: 'range' }, response: EtcdResponse): Applied {
  const { revision = store.revision } = request;
  if (response.error !== undefined) return whyNotRefused(store, revision, revision + 1, response) ?? [store];
  if (response.kvs === undefined) return [store];
  if (revision > store.revision)
    return `the store had not reached revision ${revision}, but the range was answered`;
  if (revision < store.compacted) {
    return `the store had been compacted at revision ${store.compacted}, but the range was answered`;
  }
  if (revision < store.revision) return [store];
  const next = readRange(store, request, response);
  return typeof next === 'string' ? next : [next];
}

function applyCompact(store: Store, revision: number, response: EtcdResponse): Applied {
  if (response.error !== undefined) return whyNotRefused(store, revision, revision, response) ?? [store];
  if (revision > store.revision)
    return `the store had not reached revision ${revision}, but the compaction succeeded`;
  if (revision <= store.compacted) {
    return `the store had already been compacted at revision ${store.compacted}, but the compaction succeeded`;
  }
  return [{ ...store, compacted: revision }];
}

/** @param compactedFrom the lowest revision of a compaction that makes etcd refuse the request */
function whyNotRefused(
  store: Store,
  revision: number,
  compactedFrom: number,
  { error }: EtcdResponse,
): Refusal | null {
  if (error === 'future') {
    return revision > store.revision ? null : `revision ${revision} was refused as a future one`;
  }
  // The store may have been compacted before the history starts.
  const compacted = store.start === 1 ? store.compacted : Math.max(store.compacted, store.start);
  return compacted >= compactedFrom
    ? null
    : `no compaction had reached revision ${compactedFrom}, but the request was refused as compacted`;
}

function applyRevoke(before: Store, lease: string): Applied {
  const isFromBeforeStart = !before.granted.includes(lease) && mayHaveLease(before, lease);
  let store: Store = {
    ...before,
    granted: before.granted.filter((other) => other !== lease),
    revoked: before.start === 1 ? [] : [...before.revoked, lease],
  };
  let hasDeleted = false;
  for (const { key, holding } of before.slots) {
    if (holding == null) continue;
    if (holding.lease === lease) {
      store = withHolding(store, key, null);
      hasDeleted = true;
    } else if (isFromBeforeStart && holding.lease === undefined) store = withHolding(store, key, undefined);
  }
  return withRevisions(store, hasDeleted, isFromBeforeStart);
}

/** A request creates one revision if it changes any key, however many they are. */
function withRevisions(store: Store, hasChanged: boolean, mayHaveChanged: boolean): readonly Store[] {
  if (!hasChanged && !mayHaveChanged) return [store];
  const next = { ...store, revision: store.revision + 1 };
  return hasChanged ? [next] : [store, next];
}

function applyTransaction(store: Store, request: EtcdTransactionRequest, response: EtcdResponse): Applied {
  const { conditions, onSuccess, onFailure } = request;
  const verdicts = conditions.map((condition) => holds(store, condition));
  const canSucceed = !verdicts.includes(false);
  const canFail = verdicts.some((verdict) => verdict !== true);
  const { succeeded, results } = response;
  if (succeeded === undefined) {
    const branches = [...(canSucceed ? [onSuccess] : []), ...(canFail ? [onFailure] : [])];
    return branches.flatMap((steps) => {
      const stores = applySteps(store, steps, undefined);
      // etcd rejects the whole transaction if it names a lease that does not exist.
      return typeof stores === 'string' ? [store] : stores;
    });
  }
  if (succeeded ? canSucceed : canFail) return applySteps(store, succeeded ? onSuccess : onFailure, results);
  const condition = conditions[succeeded ? verdicts.indexOf(false) : 0];
  if (condition === undefined)
    return 'the transaction has no condition, but the response says that one failed';
  const holding = holdingOf(store, condition.key);
  const found =
    holding == null
      ? `no ${holding === null ? 'key' : `put since revision ${store.start} of the key`} ${condition.key}`
      : describeKey(condition.key, holding, condition.field === 'version');
  return `the store had ${found}, but the response says that the condition ${succeeded ? 'held' : 'failed'}`;
}

/** `undefined`: it depends on something unknown. */
function holds(store: Store, { key, field, equals }: EtcdCondition): boolean | undefined {
  const holding = holdingOf(store, key);
  if (holding === undefined) return field === 'modRevision' && equals > store.start ? false : undefined;
  const actual = holding === null ? 0 : holding[field];
  return actual === undefined ? undefined : actual === equals;
}

function applySteps(
  before: Store,
  steps: readonly EtcdTransactionStep[],
  results: readonly EtcdStepResult[] | undefined,
): Applied {
  if (results !== undefined && results.length !== steps.length) {
    return `the transaction had ${steps.length} steps, but the response has ${results.length} results`;
  }
  let store = before;
  let hasChanged = false;
  let mayHaveChanged = false;
  for (const [i, step] of steps.entries()) {
    const result = results?.[i];
    let next: Store | Refusal;
    if (step.f === 'range') next = result === undefined ? store : readRange(store, step, result);
    else if (step.f === 'put') {
      next = put(store, step);
      hasChanged = true;
    } else {
      const holding = holdingOf(store, step.key);
      const existing = holding === undefined ? undefined : Number(holding !== null);
      const deleted = result === undefined ? existing : result.deleted;
      const isPossible = existing === undefined ? (deleted ?? 0) <= 1 : deleted === existing;
      next = isPossible
        ? withHolding(store, step.key, null)
        : `the store had ${holding === null ? 'no' : 'the'} key ${step.key}, but the response says that ${deleted} were deleted`;
      if (deleted === undefined) mayHaveChanged = true;
      else if (deleted > 0) hasChanged = true;
    }
    if (typeof next === 'string') return next;
    store = next;
  }
  return withRevisions(store, hasChanged, mayHaveChanged);
}

function put(store: Store, { key, value, lease }: EtcdPutStep): Store | Refusal {
  if (lease !== undefined && !mayHaveLease(store, lease))
    return `the lease ${lease} did not exist, but the put succeeded`;
  const holding = holdingOf(store, key);
  const earlierPuts = holding === null ? 0 : holding?.version;
  return withHolding(store, key, {
    value,
    modRevision: store.revision + 1,
    version: earlierPuts === undefined ? undefined : earlierPuts + 1,
    lease: lease ?? null,
  });
}
