/**
 * New contexts of `node:vm`. The engine gives each its own `Date`, `Math` and so on, which would reach the
 * real machine. So a context gets those of its program.
 */
import vm from 'node:vm';
import type { Guest } from '../../program/guest.ts';
import type { Holder } from '../../program/intercept.ts';

const ofProgram = ['Date', 'Atomics', 'WebAssembly', 'WeakRef', 'FinalizationRegistry'];
/** During an event, they act for the current program. */
const ofThread = ['Intl', 'Temporal'];

/** The script uses no global name, because the program's object may hide any. */
const inside = new vm.Script(`({
  set: (name, value) => { if (name in this) this[name] = value; },
  prototypes: ['', 0, 0n, []].map((sample) => sample.__proto__),
})`);
const prototypes = [String, Number, BigInt, Array].map(({ prototype }) => prototype as unknown as Holder);
const withLocale = ['localeCompare', 'toLocaleString', 'toLocaleLowerCase', 'toLocaleUpperCase'];

interface Inside {
  set(name: string, value: unknown): void;
  readonly prototypes: readonly Holder[];
}

export function createContext(
  guest: Guest,
  given: unknown = {},
  options?: vm.CreateContextOptions,
): vm.Context {
  if (typeof given === 'object' && given !== null && vm.isContext(given)) return given;
  // Node's own loader would answer `import()`.
  const context = vm.createContext(given as vm.Context, { ...options, importModuleDynamically: undefined! });
  const own = inside.runInContext(context) as Inside;
  for (const [name, value] of Object.entries(globalsFor(guest)))
    if (context === given) keeping(context, name, () => own.set(name, value));
    else own.set(name, value);
  for (const [i, prototype] of own.prototypes.entries())
    for (const name of withLocale) if (Object.hasOwn(prototype, name)) prototype[name] = prototypes[i]![name];
  return context;
}

function globalsFor({ globals }: Guest): Holder {
  return Object.fromEntries([
    ...ofProgram.map((name) => [name, globals[name]]),
    ...ofThread.map((name) => [name, (globalThis as unknown as Holder)[name]]),
    ['Math', Object.create(Object.prototype, Object.getOwnPropertyDescriptors(globals['Math']))],
  ]) as Holder;
}

/** A global that is set in a context also lands in the program's object, which must stay as it was. */
function keeping(object: object, name: string, change: () => void): void {
  const before = Object.getOwnPropertyDescriptor(object, name);
  if (before?.configurable === false) return;
  if (name in object)
    Reflect.defineProperty(object, name, { value: undefined, writable: true, configurable: true });
  change();
  if (before === undefined) Reflect.deleteProperty(object, name);
  else Object.defineProperty(object, name, before);
}
