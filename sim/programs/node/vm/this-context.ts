/**
 * Code that a program runs in its own context. All programs of a thread share the real one, where a
 * declaration would outlast the run. So the code runs inside a function, as the program's files do.
 */
import vm from 'node:vm';
import { globalNames } from '../../load/global-parameters.ts';
import type { Guest } from '../../program/guest.ts';
import type { AnyFunction, Holder } from '../../program/intercept.ts';

const KEEP = '$stormglassKeep';
const CODE = '$stormglassCode';
const evaluate = vm.compileFunction(`return eval(${CODE})`, [CODE, KEEP, ...globalNames]) as AnyFunction;

export function ownGlobals({ globals }: Guest): Holder {
  const global = globals['globalThis'] as Holder;
  return Object.fromEntries(globalNames.map((name) => [name, global[name]]));
}

/** The code's variables and functions become globals of the program when it has run. */
export function runAsProgram(guest: Guest, code: string): unknown {
  const global = guest.globals['globalThis'] as Holder;
  const keep = (declared: Holder): void => {
    for (const [name, value] of Object.entries(declared))
      if (value !== undefined || !(name in global)) global[name] = value;
  };
  // A declaration does not change the result of the code.
  const text = `${code}\n;var ${CODE} = ${KEEP}({ ${declaredIn(code).join(', ')} });`;
  return evaluate.call(global, text, keep, ...Object.values(ownGlobals(guest)));
}

/** The engine declares them before the first statement runs. */
function declaredIn(code: string): readonly string[] {
  // Loaders run thousands of modules in this form.
  if (/^\s*\(/.test(code) || !/\b(var|function)\b/.test(code)) return [];
  const names = 'throw Object.keys(this);';
  try {
    return vm.runInNewContext(names + code.replace(/^#!/, '//'), {}, { displayErrors: false }) as never;
  } catch (thrown) {
    return Array.isArray(thrown) ? (thrown as string[]) : [];
  }
}
