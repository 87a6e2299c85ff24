/**
 * Hides the members of shared objects that nobody has checked. A new version of Node may add one that reads
 * the real clock.
 */
import { createHistogram } from 'node:perf_hooks';
import { unsupported } from '../errors/errors.ts';
import { currentGuest } from '../program/current.ts';
import type { Holder } from '../program/intercept.ts';
import { intercept } from '../program/intercept.ts';
import { allowedMembers, refusedMembers } from './members.ts';
import { verdictOf, wordsIn } from './verdicts.ts';
import { realModule } from '../engine/real-module.ts';

/** Modules whose own objects programs can reach, not only copies. */
export const sharedModules = [
  ...['assert', 'assert/strict', 'buffer', 'events', 'path/posix', 'path/win32', 'querystring'],
  ...['stream', 'stream/consumers', 'stream/promises', 'stream/web', 'string_decoder', 'url', 'util/types'],
];

/** Prototypes that no global names. */
export const nameless: { readonly [name: string]: object } = Object.fromEntries(
  Object.entries({
    '%arrayIterator%': [].values(),
    '%mapIterator%': new Map().values(),
    '%setIterator%': new Set().values(),
    '%stringIterator%': ''[Symbol.iterator](),
    '%generator%': function* () {}.prototype as object,
    '%asyncGenerator%': async function* () {}.prototype as object,
    '%histogram%': createHistogram(),
  }).map(([name, sample]) => [name, Object.getPrototypeOf(sample) as object]),
);

/** Every class or function has them. */
const usual = ['constructor', 'prototype', 'arguments', 'caller'];

/** Once for each thread. */
export function hideMembers(): void {
  for (const [object, isChecked] of checkedObjects())
    for (const name of membersOf(object)) if (!isChecked(name)) hide(object, name);
  for (const [path, object, names] of entriesOf(refusedMembers))
    for (const name of names.filter((one) => one in object))
      intercept(object as Holder, name, () => () => {
        throw unsupported(`${path}.${name}`, 'Leave it out in simulated runs.');
      });
}

/** The shared objects that this Node has, each with whether a member has a verdict. */
export function checkedObjects(): ReadonlyMap<object, (name: string) => boolean> {
  const checked = new Map<object, (name: string) => boolean>();
  const add = (object: object, has: (name: string) => boolean): void => {
    const other = checked.get(object);
    checked.set(object, other === undefined ? has : (name) => other(name) || has(name));
  };
  for (const [, object, names] of entriesOf(allowedMembers + refusedMembers))
    add(object, (name) => names.includes(name));
  for (const module of sharedModules)
    add(realModule(`node:${module}`) as object, (name) => verdictOf(module, name) !== undefined);
  return checked;
}

/** The names of an object that need a verdict. */
export function membersOf(object: object): readonly string[] {
  return Object.getOwnPropertyNames(object).filter((name) => {
    const property = Object.getOwnPropertyDescriptor(object, name)!;
    return !usual.includes(name) && (!('value' in property) || isObject(property.value));
  });
}

function entriesOf(
  table: string,
): readonly (readonly [path: string, object: object, names: readonly string[]])[] {
  return table.split(/\n(?=\S)/).flatMap((entry) => {
    const [head, ...names] = wordsIn(entry);
    const object = head === undefined ? undefined : objectAt(head.slice(0, -1));
    return isObject(object) ? [[head!.slice(0, -1), object, names] as const] : [];
  });
}

/** @param path `Array.prototype`, `node:stream.Readable` or `%histogram%.__proto__` */
function objectAt(path: string): unknown {
  const [root = '', ...steps] = path.split('.');
  let object: unknown = root.startsWith('node:')
    ? realModule(root)
    : (nameless[root] ?? (globalThis as unknown as Holder)[root]);
  for (const step of steps)
    if (isObject(object))
      object = step === '__proto__' ? Object.getPrototypeOf(object) : (object as Holder)[step];
  return object;
}

function isObject(value: unknown): value is object {
  return Object(value) === value;
}

function hide(holder: object, name: string): void {
  const before = Object.getOwnPropertyDescriptor(holder, name)!;
  if (before.configurable !== true) return;
  const store = Object.defineProperty({}, name, before);
  const isHidden = (accessor: (value: unknown) => unknown): boolean =>
    currentGuest() !== null && !isCalledByNode(accessor);
  function get(this: unknown): unknown {
    return isHidden(get) ? undefined : Reflect.get(store, name, this);
  }
  function set(this: object, value: unknown): void {
    if (isHidden(set))
      Object.defineProperty(this, name, { value, writable: true, enumerable: true, configurable: true });
    else Reflect.set(store, name, value, this === holder && 'value' in before ? store : this);
  }
  Object.defineProperty(holder, name, {
    get,
    set,
    enumerable: before.enumerable === true,
    configurable: true,
  });
}

/** Node's own code needs its new members, also while it works for a program. */
function isCalledByNode(called: (value: unknown) => unknown): boolean {
  const { prepareStackTrace, stackTraceLimit } = Error;
  const holder: { stack?: boolean } = {};
  try {
    Error.stackTraceLimit = 1;
    Error.prepareStackTrace = (_, [frame]) => frame?.getFileName()?.startsWith('node:') === true;
    Error.captureStackTrace(holder, called);
    return holder.stack === true;
  } finally {
    Error.prepareStackTrace = prepareStackTrace!;
    Error.stackTraceLimit = stackTraceLimit;
  }
}
