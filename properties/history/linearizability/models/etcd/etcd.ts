/**
 * The model `etcd`: a key-value store in which one revision orders the writes of all keys. Each request that
 * changes a key adds 1 to the revision, and each response shows the revision. The keys are therefore not
 * independent, and a history is checked as a whole. `etcd-monitor.ts` decides histories, because the general
 * search cannot handle hundreds of writes of unknown outcome on one object.
 */
import type { Model } from '../../model.ts';
import { apply } from './apply.ts';
import { checkShape, isEtcdRequest } from './check-shape.ts';
import { withoutDefaults } from './defaults.ts';
import { describeEtcd, describeStore } from './describe.ts';
import { readRange } from './read-range.ts';
import { createsRevision, isReadOnly, revisionBefore } from './requests.ts';
import type { EtcdRequest, EtcdResponse } from './requests.ts';
import { storeAt, type Store } from './store.ts';

/** A store, linked to the stores of the earlier revisions, which ranges can still read. */
export interface StoreWithPast {
  readonly store: Store;
  readonly earlier: StoreWithPast | null;
  readonly past: Past;
}

/** Numbers a sequence of earlier stores, so that `identity` need not list them. The empty one has 0. */
interface Past {
  readonly number: number;
  /** The sequences that are longer by one store, by the JSON of that store. */
  readonly longer: Map<string, Past>;
}

let pastsNumbered = 0;

function extended({ longer }: Past, store: Store): Past {
  return longer.getOrInsertComputed(JSON.stringify(store), () => {
    pastsNumbered += 1;
    return { number: pastsNumbered, longer: new Map() };
  });
}

/**
 * The stores that are possible. `null` stands for a store that was not empty at the start, as long as no
 * response has shown its revision.
 */
type EtcdState = readonly (StoreWithPast | null)[];

const model: Model<EtcdState, EtcdRequest, EtcdResponse> = {
  name: 'etcd',
  needsWhole: true,
  handles: isEtcdRequest,
  prepare(operations) {
    const plain = withoutDefaults(operations);
    plain.forEach(checkShape);
    return plain;
  },
  init: () => [withoutPast(1), null],
  step(state, request, response = {}) {
    const next = state.flatMap((one) =>
      one === null ? stepFirst(request, response) : step(one, request, response),
    );
    if (next.length < 2) return next.length === 0 ? null : next;
    return [...new Map(next.map((one) => [identityOf(one), one])).values()];
  },
  identity: (state) => state.map(identityOf).join(),
  readOnly: isReadOnly,
  rank: (_request, response) => response?.revision,
  describe: describeEtcd,
  describeState: ([first]) => (first == null ? 'an unknown revision' : describeStore(first.store)),
};

/** The store of etcd, in which one revision orders the writes of all keys. Its state is not public. */
export const etcd: Model<unknown, EtcdRequest, EtcdResponse> = model;

function withoutPast(start: number): StoreWithPast {
  return { store: storeAt(start), earlier: null, past: { number: 0, longer: new Map() } };
}

function identityOf(one: StoreWithPast | null): string {
  return JSON.stringify([one?.store, one?.past.number]);
}

function stepFirst(request: EtcdRequest, response: EtcdResponse): EtcdState {
  const { revision } = response;
  if (revision === undefined) return [null];
  const start = revisionBefore(request, { ...response, revision });
  if (start <= 1) return [];
  const first = withoutPast(start);
  return createsRevision(request, response) === 'maybe' ? [first] : step(first, request, response);
}

function step(now: StoreWithPast, request: EtcdRequest, response: EtcdResponse): EtcdState {
  const stores = apply(now.store, request, response);
  if (typeof stores === 'string' || !agreesWithPast(now, request, response)) return [];
  return stores.map((store) =>
    store.revision === now.store.revision
      ? { ...now, store }
      : { store, earlier: now, past: extended(now.past, now.store) },
  );
}

/**
 * Whether a range at an older revision shows the keys of that revision, if the history reaches back so far.
 */
function agreesWithPast(now: StoreWithPast, request: EtcdRequest, response: EtcdResponse): boolean {
  if (request.f !== 'range' || request.revision === undefined || response.kvs === undefined) return true;
  let then: StoreWithPast | null = now;
  while (then !== null && then.store.revision > request.revision) then = then.earlier;
  return then === null || typeof readRange(then.store, request, response) !== 'string';
}
