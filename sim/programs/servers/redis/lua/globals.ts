/** The global names of a script. All scripts of a server share them, so none can change them. */
import { simulator } from '../../simulator.ts';
import { baseLibrary, mathLibrary, tableLibrary } from './base-library.ts';
import { bitLibrary, structLibrary } from './bits.ts';
import { jsonLibrary } from './json.ts';
import { messagePackLibrary } from './message-pack.ts';
import { fail, operations, running, strings } from './operations.ts';
import { randomLibrary } from './random.ts';
import { tableOf } from './replies.ts';
import { stringLibrary, text } from './string-library.ts';
import type { Table, Value } from './values.ts';

interface Library {
  readonly [name: string]: Value;
}

function locked(library: Library): Table {
  return Object.assign(tableOf(library), { isReadonly: true });
}

/** Functions that the Lua of Redis has, and this one lacks. @param prefix of their library: `math.` */
function refused(prefix: string, names: readonly string[]): Library {
  const refuse = (name: string) => (): never => {
    const answer = `${prefix}${name} is not supported by this server, which is simulated`;
    simulator()?.noteRefusal(answer, 'Write the script without it.');
    return fail(answer);
  };
  return Object.fromEntries(names.map((name) => [name, refuse(name)]));
}

const rareMath = ['acos', 'asin', 'atan', 'atan2', 'cosh', 'deg', 'frexp', 'ldexp', 'rad', 'sinh', 'tanh'];

/** @param redis the functions that call the server. @param load compiles a text */
export function globalsOf(redis: Library, load: (text: string) => Value): Library {
  strings.methods = locked({ ...stringLibrary, ...refused('string.', ['gfind']) });
  strings.metatable = locked({ __index: strings.methods });
  const globals: { [name: string]: Value } = {
    ...baseLibrary,
    ...refused('', ['load']),
    string: strings.methods,
    table: locked({ ...tableLibrary, ...refused('table.', ['foreach', 'foreachi', 'setn']) }),
    math: locked({ ...mathLibrary, ...randomLibrary(), ...refused('math.', rareMath) }),
    cjson: locked(jsonLibrary()),
    cmsgpack: locked(messagePackLibrary),
    bit: locked(bitLibrary),
    struct: locked(structLibrary),
    coroutine: locked(refused('coroutine.', ['create', 'resume', 'running', 'status', 'wrap', 'yield'])),
    redis: locked(redis),
    loadstring: (source: Value) => load(text(source, 1, 'loadstring')),
  };
  const all = tableOf(globals);
  all.metatable = locked({
    __index: (_: Value, name: Value) => operations.noGlobal(String(name), running.line),
  });
  all.set('_G', all);
  all.isReadonly = true;
  globals['_G'] = all;
  return globals;
}
