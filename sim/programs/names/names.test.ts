import { execFileSync } from 'node:child_process';
import { builtinModules, createRequire } from 'node:module';
import { expect, test } from 'vitest';
import { checkedObjects, membersOf, nameless, sharedModules } from './hide.ts';
import { refusedModules } from './modules.ts';
import { isCheckedModule, verdictOf } from './verdicts.ts';

const real = createRequire(import.meta.url);

/**
 * What a new process has, without the additions of the test runner. Node lists some modules with `node:`
 * only, and older versions not at all.
 */
const { globals, exports } = JSON.parse(
  execFileSync(process.execPath, ['--no-warnings', '--input-type=module'], {
    encoding: 'utf8',
    input: `
      const globals = Object.getOwnPropertyNames(globalThis);
      const modules = ${JSON.stringify([...builtinModules.map((name) => name.replace('node:', '')), 'sea', 'test', 'test/reporters'])};
      const exports = modules.map((name) => [name, Object.getOwnPropertyNames(process.getBuiltinModule('node:' + name))]);
      console.log(JSON.stringify({ globals, exports }));`,
  }),
) as { globals: string[]; exports: [string, string[]][] };

// If one of these fails on a new version of Node, read what each name does, and give it a verdict in this
// folder.

test('every global of this Node has a verdict', () => {
  // A script without a file has all modules as globals.
  const names = globals.filter((name) => name === 'crypto' || !builtinModules.includes(name));
  expect(names.length).toBeGreaterThan(100);
  expect(names.filter((name) => verdictOf('globalThis', name) === undefined)).toEqual([]);
});

test('every module of this Node has a verdict, and so has each of its exports', () => {
  const ofFunctions = ['length', 'name', 'prototype', 'arguments', 'caller'];
  const unchecked = exports.flatMap(([module, names]) => {
    if (!isCheckedModule(module)) return [module];
    // The private modules of streams are classes, which the next test visits.
    if (module in refusedModules || /^_stream_(?!wrap)/.test(module)) return [];
    return names
      .filter((name) => !ofFunctions.includes(name) && verdictOf(module, name) === undefined)
      .map((name) => `${module}.${name}`);
  });
  expect(unchecked).toEqual([]);
});

test('every member of the objects that programs share has a verdict', () => {
  // Programs have their own of these, on simulated bindings or written here.
  const own =
    /^(global|process|console|crypto|fetch|[pP]erformance(?!Res|Ent)|[nN]avigator|WebSocket|set[TI]|Message[CP]|Broadcast|WeakRef|Finalization|subtle|webcrypto)/;
  const isShared = (holder: string, name: string) =>
    !own.test(name) && /^(pure|simulated)$/.test(verdictOf(holder, name)?.kind ?? '');
  const modules = [...sharedModules, 'async_hooks', 'crypto', 'diagnostics_channel', 'util', 'zlib'];
  const queue: [string, unknown][] = [
    ...globals
      .filter((name) => isShared('globalThis', name))
      .map((name): [string, unknown] => [name, Reflect.get(globalThis, name)]),
    ...modules.flatMap((module) =>
      Object.getOwnPropertyNames(real(module))
        .filter((name) => isShared(module, name))
        .map((name): [string, unknown] => [`node:${module}.${name}`, real(module)[name]]),
    ),
    ...Object.entries(nameless),
  ];
  const checked = checkedObjects();
  const { inspect } = real('util');
  // Tables of colours.
  const seen = new Set<unknown>([inspect.colors, inspect.styles]);
  const unchecked: string[] = [];
  for (const [path, object] of queue) {
    if (Object(object) !== object || seen.has(object)) continue;
    seen.add(object);
    const holder = object as object;
    const names = membersOf(holder);
    unchecked.push(
      ...names.filter((name) => checked.get(holder)?.(name) !== true).map((name) => `${path}.${name}`),
    );
    for (const name of [...names, 'prototype'])
      queue.push([`${path}.${name}`, Object.getOwnPropertyDescriptor(holder, name)?.value]);
    queue.push([`${path}.__proto__`, Object.getPrototypeOf(holder)]);
  }
  expect(seen.size).toBeGreaterThan(1_000);
  expect(unchecked).toEqual([]);
});
