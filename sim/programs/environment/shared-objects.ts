/**
 * Lists the objects of JavaScript and Node that all programs of a thread share, and that programs may change:
 * classes, prototypes, modules.
 */
import { SourceMap } from 'node:module';
import { createHistogram, constants as ofPerformance } from 'node:perf_hooks';
import { osConstants } from '../linux/numbers.ts';
import type { SharedObject } from '../monkey-patches/monkey-patches.ts';
import { nameIn } from '../monkey-patches/monkey-patches.ts';
import { verdictOf } from '../names/verdicts.ts';
import { SendWrap, UDP } from '../node/dgram/datagrams.ts';
import { GetAddrInfoReqWrap } from '../node/dns/queries.ts';
import { WebAssembly } from '../node/language/language.ts';
import { TCP } from '../node/net/sockets.ts';
import { fetchClasses } from './fetch-client.ts';
import { realModule } from '../engine/real-module.ts';

/** Modules of Node that programs get as they are, or whose classes they get. */
const modules = [
  ...['assert', 'assert/strict', 'async_hooks', 'buffer', 'crypto', 'diagnostics_channel', 'events'],
  ...['querystring', 'stream'],
  ...['stream/consumers', 'stream/promises', 'stream/web', 'string_decoder', 'url', 'util', 'zlib'],
];
/** Parts of simulated modules that are Node's own. */
const parts = {
  'module.SourceMap': SourceMap,
  'os.constants': osConstants,
  'perf_hooks.constants': ofPerformance,
  WebAssembly,
};
/** Each program has its own, or they are above. */
const own = ['globalThis', 'global', 'process', 'console', 'performance', 'crypto', 'Atomics', 'WebAssembly'];
/** A function without more than these properties is no class. */
const ofFunctions = ['length', 'name', 'prototype', 'arguments', 'caller'];

export function sharedObjects(): readonly SharedObject[] {
  const found: SharedObject[] = [];
  const seen = new Set<unknown>();
  const visit = (name: string, object: unknown): void => {
    if ((typeof object !== 'object' && typeof object !== 'function') || object === null) return;
    if (seen.has(object) || Object.isFrozen(object)) return;
    seen.add(object);
    const keys = Reflect.ownKeys(object);
    if (typeof object === 'function') {
      const { prototype } = object as { prototype?: { readonly constructor?: unknown } };
      const isClass = prototype !== undefined && Reflect.ownKeys(prototype).length > 1;
      if (!isClass && keys.every((key) => ofFunctions.includes(key as string))) return;
      // The class behind a proxy.
      seen.add(prototype?.constructor);
    }
    found.push({ name, object });
    visit(`Object.getPrototypeOf(${name})`, Object.getPrototypeOf(object));
    for (const key of keys) {
      const property = Object.getOwnPropertyDescriptor(object, key)!;
      if ('value' in property && key !== 'constructor') visit(nameIn(name, key), property.value);
    }
  };
  const global = globalThis as unknown as Record<string, unknown>;
  for (const name of Object.getOwnPropertyNames(global))
    if (!own.includes(name) && isChecked(name)) visit(name, global[name]);
  for (const module of modules) {
    const exports = realModule(`node:${module}`);
    // Node creates some of them when they are first read. That would look like a change.
    Object.values(exports);
    visit(module, exports);
  }
  for (const [name, part] of Object.entries(parts)) visit(name, part);
  // A program finds these through its sockets and its lookups of names.
  const ofNetwork = { TCP, UDP, SendWrap, GetAddrInfoReqWrap, ...fetchClasses() };
  for (const [name, part] of Object.entries(ofNetwork)) visit(name, part);
  for (const [name, one] of Object.entries(nameless)) visit(name, Object.getPrototypeOf(one));
  return found;
}

/** Programs find no other global. Node warns when `localStorage` is read. */
function isChecked(name: string): boolean {
  return (verdictOf('globalThis', name)?.kind ?? 'absent') !== 'absent';
}

/** Objects whose prototypes no global names. */
const nameless = {
  'the prototype of array iterators': [].values(),
  'the prototype of map iterators': new Map().values(),
  'the prototype of generators': (function* () {})(),
  'the prototype of asynchronous generators': (async function* () {})(),
  'the prototype of asynchronous functions': async () => {},
  'the prototype of histograms': createHistogram(),
};
