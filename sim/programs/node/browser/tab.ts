/**
 * Gives a program the globals by which sync engines tell that they run in a browser, learn whether they are
 * online, and keep their data. It has no DOM.
 */
import { findOptional } from '../../../platform/optional-package.ts';
import { slashed } from '../../../platform/real-paths.ts';
import { supervisorOf } from '../../../supervisor.ts';
import { unsupported } from '../../errors/errors.ts';
import type { Guest } from '../../program/guest.ts';
import { keepAcrossCrashes, type FakeIndexedDb, type SavedDatabases } from './indexed-db.ts';
import { makeStorage } from './storage.ts';

/** What a browser keeps on its disk. Each write is durable at once. */
interface Profile {
  readonly localStorage: Map<string, string>;
  readonly databases: SavedDatabases;
}

/** By the supervisor of a host, which outlives its crashes. */
const profiles = new WeakMap<object, Profile>();

/** A browser, too, needs a moment to notice that the network has come or gone. */
const NOTICE_US = 500_000;
const PACKAGE = 'fake-indexeddb';
const INDEXED_DB_NAMES = [
  ...['indexedDB', 'IDBCursor', 'IDBCursorWithValue', 'IDBDatabase', 'IDBFactory', 'IDBIndex', 'IDBKeyRange'],
  ...['IDBObjectStore', 'IDBOpenDBRequest', 'IDBRequest', 'IDBTransaction', 'IDBVersionChangeEvent'],
];

/**
 * Call it before the program's first module.
 * @param ofNewerNodes the globals of a browser that not every version of Node has
 */
export function openTab(
  guest: Guest,
  ofNewerNodes: { readonly navigator: object; readonly WebSocket: unknown },
): void {
  const window = guest.globals['globalThis'] as object;
  const supervisor = supervisorOf(guest.ports);
  const profile = profileOf(supervisor ?? guest);
  const events = new EventTarget();
  const isOnline = (): boolean => supervisor?.fleet.conditions.isCutOff(guest.ports.node) !== true;
  const navigator = Object.assign(ofNewerNodes.navigator, { onLine: isOnline() });
  const location = new URL('http://localhost/');
  const globals = {
    ...ofNewerNodes,
    window,
    self: window,
    // Dexie reads its descriptor, and other globals of JavaScript are only inherited.
    Promise,
    location,
    document: Object.assign(new EventTarget(), { visibilityState: 'visible', hidden: false, location }),
    localStorage: makeStorage(profile.localStorage),
    sessionStorage: makeStorage(new Map()),
    addEventListener: events.addEventListener.bind(events),
    removeEventListener: events.removeEventListener.bind(events),
    dispatchEvent: events.dispatchEvent.bind(events),
  };
  for (const [name, value] of Object.entries(globals)) define(window, name, value);
  addIndexedDb(guest, window, profile.databases);
  const followNetwork = (): void => {
    guest.timer(NOTICE_US, followNetwork);
    if (navigator.onLine === isOnline()) return;
    navigator.onLine = isOnline();
    events.dispatchEvent(new Event(navigator.onLine ? 'online' : 'offline'));
  };
  followNetwork();
}

function profileOf(host: object): Profile {
  const profile = profiles.get(host) ?? { localStorage: new Map(), databases: new Map() };
  profiles.set(host, profile);
  return profile;
}

function define(window: object, name: string, value: unknown): void {
  Object.defineProperty(window, name, { value, writable: true, configurable: true });
}

/** The package is loaded when the program first looks for IndexedDB, so that others need not install it. */
function addIndexedDb(guest: Guest, window: object, saved: SavedDatabases): void {
  const load = (): { readonly [name: string]: unknown } => {
    const main = findOptional(PACKAGE);
    // Without IndexedDB, many engines keep their edits in memory, and would be accused of losing them.
    if (main === null)
      throw unsupported(
        `IndexedDB without the package ${PACKAGE}`,
        `Install it: npm install --save-dev ${PACKAGE}@6.`,
      );
    const path = guest.machine.project.mounts.shown(slashed(main));
    const exports = guest.requireOf(path)(path) as FakeIndexedDb & { readonly [name: string]: unknown };
    keepAcrossCrashes(exports, saved);
    return exports;
  };
  let loaded: ReturnType<typeof load> | undefined;
  for (const name of INDEXED_DB_NAMES)
    Object.defineProperty(window, name, {
      get: (): unknown => (loaded ??= load())[name],
      // A polyfill would put a database in its place that a crash empties.
      set: () => {},
      configurable: true,
    });
}
