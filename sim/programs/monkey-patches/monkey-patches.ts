/**
 * Programs monkey-patch classes and settings that all programs of their thread share: `Promise.delay ??= …`,
 * a wrapped `EventEmitter.prototype.emit`. On real machines each would have its own. So a patch is applied
 * only while its program runs, as an operating system switches the registers of a processor.
 *
 * Patches are looked for after a program has loaded modules, because packages make them then. One that is
 * made later stays applied for all programs of the run, and is undone when the run ends.
 */
import { ofWarnings, settings, settleSettings, unsettleSettings } from './settings.ts';

type Key = string | symbol;
type Holder = Record<Key, unknown>;

/** An object that all programs of a thread share. */
export interface SharedObject {
  /** `Array.prototype` */
  readonly name: string;
  readonly object: object;
}

/** How an object was before programs ran. */
interface Snapshot extends SharedObject {
  readonly properties: ReadonlyMap<Key, PropertyDescriptor>;
  readonly size: number;
  /**
   * To find changes fast: how many properties are like those of an assignment, and those that have a value or
   * a getter.
   */
  readonly names: number;
  readonly symbols: number;
  readonly keys: readonly Key[];
  readonly values: readonly unknown[];
  readonly getters: readonly Key[];
}

/** A property that a program has added, replaced or removed. */
export interface MonkeyPatch {
  readonly place: SharedObject;
  readonly key: Key;
  /** For the others; undefined: they have none. Another program may have changed it late. */
  before: PropertyDescriptor | undefined;
  /** For the program. It may change again while the program runs. */
  own: PropertyDescriptor | undefined;
}
export type MonkeyPatches = readonly MonkeyPatch[];

export const noPatches: MonkeyPatches = [];

/** These properties cannot be replaced by an assignment. */
const ofFunctions: readonly Key[] = ['length', 'name', 'prototype'];
/** The kernel restores these after each callback. */
const ofKernel: readonly Key[] = ['prepareStackTrace', 'stackTraceLimit'];

/** Old code may replace them without a declaration: `Promise = require('bluebird')`. */
let classNames: readonly string[] = [];
let snapshots: Snapshot[] = [];
/** Objects in which a program has defined a property, which may have replaced a getter. */
const defined = new Set<object>();
/** The patches that are applied now. */
let applied: MonkeyPatches = noPatches;
/** Patches that programs made after they had loaded their modules. */
let late: MonkeyPatches = noPatches;
/** Whether programs have run since anybody looked for changes. */
let isUnchecked = false;

/** Call it once, when the thread is ready for its first program. */
export function watchSharedObjects(objects: readonly SharedObject[]): void {
  classNames = Object.getOwnPropertyNames(globalThis).filter((name) => {
    const { value } = Object.getOwnPropertyDescriptor(globalThis, name)!;
    return typeof value === 'function' && /^[A-Z]/.test(name);
  });
  const more = [
    { name: 'globalThis', object: globalThis },
    { name: 'settings', object: settings },
  ];
  snapshots = [...objects, ...more].map(snapshotOf);
}

/** A program has defined a property of a shared object. */
export function wasDefined(object: object): void {
  defined.add(object);
}

/**
 * A run begins. Code outside of programs may have changed classes since the last one, and goes on with them.
 */
export function beginRun(): void {
  settleSettings();
  snapshots = snapshots.map((place) => {
    // Only definitions by programs are noted.
    const isSame = Reflect.ownKeys(place.object).length === place.size && !hasChanged(place);
    return isSame ? place : snapshotOf(place);
  });
}

/** A run has ended. */
export function endRun(): void {
  undoLatePatches();
  unsettleSettings();
}

/** Applies the patches of a program, and undoes those of the one before. */
export function switchTo(changes: MonkeyPatches): void {
  if (changes === applied) return;
  for (const change of applied) {
    change.own = stateOf(change.place, change.key);
    write(change, change.before);
  }
  for (const change of changes) {
    change.before = stateOf(change.place, change.key);
    write(change, change.own);
  }
  applied = changes;
}

/** A program has run, and loaded no module. */
export function markPatchesUnchecked(): void {
  isUnchecked = true;
}

/** The current program is about to load modules. What has changed until now is not their doing. */
export function beforeLoading(): void {
  if (!isUnchecked) return;
  isUnchecked = false;
  late = [...late, ...found().filter((one) => !isIn(applied, one) && !isIn(late, one))];
}

/** The patches of the current program, which has loaded modules. */
export function afterLoading(): MonkeyPatches {
  const changes = found().filter((one) => !isIn(late, one));
  applied = changes.length === 0 ? noPatches : changes;
  return applied;
}

/**
 * Undoes what is left of the programs of a world.
 * @returns the names of classes and settings by which one may have disturbed others
 */
export function undoLatePatches(): readonly string[] {
  switchTo(noPatches);
  beforeLoading();
  const names = late
    .filter(({ key }) => key !== ofWarnings)
    .map(({ place, key }) => (place.object === settings ? String(key) : nameIn(place.name, key)));
  for (const change of late) write(change, change.before);
  late = noPatches;
  defined.clear();
  return names;
}

/** Whether a class or a setting is not as it was before programs ran. */
export function isPatched(): boolean {
  return snapshots.some(hasChanged);
}

function snapshotOf({ name, object }: SharedObject): Snapshot {
  const properties = new Map(keysOf(object).map((key) => [key, stateOf({ object }, key)!]));
  const keys = [...properties.keys()].filter(
    (key) => mayGetAnotherValue(properties.get(key)!) && !ofFunctions.includes(key),
  );
  const values = keys.map((key) => properties.get(key)!.value as unknown);
  const getters = [...properties.keys()].filter((key) => {
    const { get, enumerable } = properties.get(key)!;
    return get !== undefined && !enumerable;
  });
  const size = Reflect.ownKeys(object).length;
  const names = Object.keys(object).length;
  const symbols = Object.getOwnPropertySymbols(object).length;
  return { name, object, properties, size, names, symbols, keys, values, getters };
}

/** `arguments` of a function, for one, is final, and to read it takes a walk through the stack. */
function mayGetAnotherValue(property: PropertyDescriptor): boolean {
  const isFinal = property.writable === false && property.configurable === false;
  return 'value' in property && !isFinal;
}

/** All that is not as it was. */
function found(): MonkeyPatch[] {
  return snapshots.filter(hasChanged).flatMap((place) =>
    [...new Set([...place.properties.keys(), ...keysOf(place.object)])].flatMap((key) => {
      const before = place.properties.get(key);
      const own = stateOf(place, key);
      return isSame(before, own) ? [] : [{ place, key, before, own }];
    }),
  );
}

/**
 * Mostly nothing has changed, so this must be fast. A definition is noted (`definitions.ts`), and an
 * assignment makes a property that `Object.keys` lists, if it is no symbol. To list all properties would take
 * thrice as long.
 */
function hasChanged({ object, names, symbols, keys, values, getters }: Snapshot): boolean {
  if (defined.size > 0 && defined.has(object)) return true;
  for (let i = 0; i < keys.length; i += 1)
    if (!Object.is((object as Holder)[keys[i]!], values[i])) return true;
  if (object === globalThis) return false;
  if (Object.keys(object).length !== names || Object.getOwnPropertySymbols(object).length !== symbols)
    return true;
  return getters.some((key) => !Object.hasOwn(object, key));
}

function isSame(a: PropertyDescriptor | undefined, b: PropertyDescriptor | undefined): boolean {
  if (a === undefined || b === undefined) return a === b;
  return Object.is(a.value, b.value) && a.get === b.get && a.set === b.set;
}

function keysOf(object: object): readonly Key[] {
  // New global names are handled elsewhere (`global-object.ts`).
  return object === globalThis
    ? classNames
    : Reflect.ownKeys(object).filter((key) => !ofKernel.includes(key));
}

/** A setting has a value, although functions read and write it. */
function stateOf({ object }: Pick<SharedObject, 'object'>, key: Key): PropertyDescriptor | undefined {
  return object === settings
    ? { value: settings[key as string] }
    : Object.getOwnPropertyDescriptor(object, key);
}

function write({ place: { object }, key }: MonkeyPatch, state: PropertyDescriptor | undefined): void {
  if (object === settings) settings[key as string] = state!.value;
  else if (state === undefined) Reflect.deleteProperty(object, key);
  else Reflect.defineProperty(object, key, state);
}

function isIn(changes: MonkeyPatches, { place, key }: MonkeyPatch): boolean {
  return changes.some((one) => one.place.object === place.object && one.key === key);
}

export function nameIn(holder: string, key: Key): string {
  return typeof key === 'string' ? `${holder}.${key}` : `${holder}[${String(key)}]`;
}
