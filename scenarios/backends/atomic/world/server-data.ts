/** Saves the data of all servers at once, lists what has changed, and puts it back. */
import assert from 'node:assert';
import { isRecord } from '../../../../core/text/plain-data.ts';
import type { ChangeFacts, Json } from '../../../../core/observe-requests.ts';
import { areaOfKey, areaOfOutside, areaOfTable } from '../../../../properties/backends/atomic/areas.ts';
import type { DataChange } from '../../../../properties/backends/atomic/outcome.ts';
import { FIRST_SERIAL, SERIALS_APART } from '../../../../properties/backends/atomic/tokens.ts';
import { addAt } from '../../../../properties/map-entries.ts';
import type { ServiceFacts } from '../../../../sim/faults/faults.ts';
import { listData, storeOf } from '../../../../sim/server-data.ts';
import { definitionOf } from '../../../../sim/programs/servers/index.ts';
import type { Change, SavedState, Store, Table, UniqueIndex, SchemaLine } from '../../../../sim/store.ts';
import type { World } from '../../../../sim/world.ts';
import type { Case } from '../plan/trial.ts';
import type { Hosts } from './hosts.ts';

export interface SavedData {
  /** @param nowMs the time from which the life of a key counts */
  changes(nowMs: number): readonly DataChange[];
  /** Why it cannot be put back now. Null: it can. */
  obstacle(): string | null;
  restore(): void;
  /** Lists the changes, and restores. */
  undo(nowMs: number): readonly DataChange[];
  release(): void;
}

interface Server {
  readonly service: ServiceFacts;
  readonly store: Store;
}

/** Four digits fit most padded numbers. Other data may have them too, so only a repeat shows them as ids. */
const SHORT_SERIALS = { first: 1_300, apart: 40 };

export class ServerData {
  readonly #hosts: Hosts;
  readonly #world: () => World;

  constructor(hosts: Hosts, world: () => World) {
    this.#hosts = hosts;
    this.#world = world;
  }

  /** Why the data cannot be saved now, with the name of the server. Null: it can. */
  obstacle(): string | null {
    return firstObstacle(this.#servers().map(({ service, store }) => [service, store]));
  }

  /** There must be no obstacle. */
  save(): SavedData {
    const states = this.#servers().map(({ service, store }) => [service, store.save()] as const);
    const listed = (list: (state: SavedState) => readonly Change[], nowMs: number): readonly DataChange[] =>
      states.flatMap(([service, state]) =>
        this.#withoutReplicaNames(list(state)).map((change) => changeOf(service, change, nowMs)),
      );
    return {
      changes: (nowMs) => listed((state) => state.changes(), nowMs),
      undo: (nowMs) => listed(undo, nowMs),
      obstacle: () => firstObstacle(states),
      restore: () => states.forEach(([, state]) => state.restore()),
      release: () => states.forEach(([, state]) => state.release()),
    };
  }

  /** There must be no obstacle. */
  uniqueKeys(): UniqueKeys {
    const keys = new Map<string, (readonly string[])[]>();
    for (const { service, store } of this.#servers())
      for (const { place, fields } of store.uniqueKeys?.() ?? [])
        addAt(keys, areaOfTable(service.name, place), fields);
    return keys;
  }

  /** There must be no obstacle. `host` is the name of the service. */
  tables(): readonly (Table & { readonly host: string })[] {
    return this.#servers().flatMap(({ service, store }) =>
      (store.tables?.() ?? []).map((table) => ({ ...table, host: service.name })),
    );
  }

  /** There must be no obstacle. The data of a server without a schema counts as its settings. */
  schema(): readonly SchemaLine[] {
    return this.#hosts.services.flatMap(({ hosts: [host = 0] }) => {
      const world = this.#world();
      const ofKeys = (text: string): SchemaLine => ({ place: '', kind: 'setting', text });
      return storeOf(world, host)?.schema?.() ?? listData(world, host)?.map(ofKeys) ?? [];
    });
  }

  /** There must be no obstacle. @returns why it cannot be built; null: it was */
  addUniqueIndex(host: number, index: UniqueIndex): string | null {
    const store = storeOf(this.#world(), host);
    return store?.addUniqueIndex === undefined ? 'its server does not run' : store.addUniqueIndex(index);
  }

  /**
   * Lets sequences go on with numbers that no other data has. A repeat gets other ones.
   * @param share how far towards the next sequence each one begins, from 0 to 1
   */
  moveSequences(
    { hasShortSerials }: Pick<Case, 'hasShortSerials'>,
    isRepeat: boolean,
    share = isRepeat ? 0.5 : 0,
  ): void {
    const { first, apart } =
      hasShortSerials === true ? SHORT_SERIALS : { first: FIRST_SERIAL, apart: SERIALS_APART };
    for (const { store } of this.#servers()) store.moveSequences?.(first + Math.floor(apart * share), apart);
  }

  /** Sets one field of the row or key that a change has left. @returns false if its store refuses */
  set({ area, place = '', kind, name, key, after }: DataChange, path: string, value: number): boolean {
    const isKey = ([, cell]: [string, Json]): boolean => JSON.stringify(cell) === JSON.stringify(key);
    const columns = isRecord(after) ? Object.entries(after).filter(isKey).slice(0, 1) : [];
    const ofRow = columns.length === 0 && isRecord(key) ? key : Object.fromEntries(columns);
    const where = kind === 'key' ? { key: name } : ofRow;
    const server = this.#servers().find(({ service }) => area.startsWith(`${service.name}/`));
    return 'row' in (server?.store.edit?.({ place, where, set: { [path]: value } }) ?? {});
  }

  /** As in `Outcome`. */
  sessions(): readonly number[] {
    return this.#servers().flatMap(({ store }) => store.sessions?.() ?? []);
  }

  #servers(): readonly Server[] {
    return this.#hosts.services.flatMap((service) =>
      service.hosts.flatMap((host) => {
        const store = storeOf(this.#world(), host);
        return store === null || store.isReplica?.() === true ? [] : [{ service, store }];
      }),
    );
  }

  /** It is chance which replica has taken a job. */
  #withoutReplicaNames(changes: readonly Change[]): readonly Change[] {
    const names = this.#hosts.services.filter(({ hosts }) => hosts.length > 1).map(({ name }) => name);
    if (names.length === 0) return changes;
    const text = JSON.stringify(changes);
    const plain = text.replace(new RegExp(String.raw`\b(${names.join('|')})-\d\b`, 'g'), '$1');
    return plain === text ? changes : (JSON.parse(plain) as Change[]);
  }
}

function undo(state: SavedState): readonly Change[] {
  assert(state.undo !== undefined, 'the world gives each saved state this method');
  return state.undo();
}

function firstObstacle(all: readonly (readonly [ServiceFacts, Store | SavedState])[]): string | null {
  for (const [{ name }, state] of all) {
    const obstacle = state.obstacle();
    if (obstacle !== null) return `${name}: ${obstacle}`;
  }
  return null;
}

function changeOf({ name: service, kind: server }: ServiceFacts, change: Change, nowMs: number): DataChange {
  const { place, ...sides } = change;
  const record: ChangeFacts = { kind: 'record', name: place.slice(place.lastIndexOf('.') + 1), ...sides };
  const { expiresAtMs, ...facts } = definitionOf(server)?.describeChange?.(change) ?? record;
  const { kind, name } = facts;
  const area =
    kind === 'key'
      ? areaOfKey(service, name)
      : kind === 'request'
        ? areaOfOutside(service)
        : areaOfTable(service, name);
  return { ...facts, area, place, ...(expiresAtMs !== undefined && { expiresInMs: expiresAtMs - nowMs }) };
}

/** By area: the columns or fields of each unique index. */
export type UniqueKeys = ReadonlyMap<string, readonly (readonly string[])[]>;
