/**
 * Finds the parts of Node's library: the sources of its modules, and the bindings through which they ask the
 * operating system. Programs get an instance of their own (`own-library.ts`).
 *
 * Node gives no public access to the bindings. The inspector does: it shows the scopes of functions, and
 * there is the `require` of Node's own modules. This needs no flag, so it also works in test runners.
 */
import inspector from 'node:inspector';
import net from 'node:net';
import process from 'node:process';
import type { Binding } from './binding.ts';

export interface Primordials {
  readonly [name: string]: unknown;
}
export interface Sources {
  readonly [id: string]: string;
}
export interface Internals {
  /** The thread's own instance of a module of Node. */
  readonly require: (id: string) => unknown;
  readonly internalBinding: (name: string) => Binding;
  readonly primordials: Primordials;
  readonly sources: Sources;
}

let known: Internals | null = null;

/** Call it between events, because it loads modules. */
export function internals(): Internals {
  if (known !== null) return known;
  const require = requireOfNode();
  const { emitWarning } = process;
  // This module of Node warns that it is not meant for programs.
  process.emitWarning = () => {};
  try {
    const { internalBinding, primordials } = require('internal/test/binding') as Pick<
      Internals,
      'internalBinding' | 'primordials'
    >;
    const { binding } = process as unknown as { binding(name: string): unknown };
    const natives = binding('natives') as Sources;
    known = { require, internalBinding, primordials, sources: natives };
  } finally {
    process.emitWarning = emitWarning;
  }
  return known;
}

interface RemoteObject {
  readonly objectId: string;
}
interface Property {
  readonly name: string;
  readonly value?: RemoteObject;
}

function requireOfNode(): Internals['require'] {
  const session = new inspector.Session();
  session.connect();
  const ask = <T>(method: string, params: object): T => {
    let answer: unknown;
    // In the same thread, the answer comes before `post` returns.
    session.post(method, params, (_error, result) => (answer = result));
    return answer as T;
  };
  const holder = globalThis as unknown as Record<string, unknown>;
  const key = `stormglass ${process.pid}`;
  const propertiesOf = ({
    objectId,
  }: RemoteObject): { result: Property[]; internalProperties?: Property[] } =>
    ask('Runtime.getProperties', { objectId, ownProperties: true });
  try {
    holder[key] = net.Socket;
    const { result } = ask<{ result: RemoteObject }>('Runtime.evaluate', {
      expression: `globalThis[${JSON.stringify(key)}]`,
    });
    const scopes = propertiesOf(result).internalProperties!.find(({ name }) => name === '[[Scopes]]')!;
    const [closure] = propertiesOf(scopes.value!).result;
    const require = propertiesOf(closure!.value!).result.find(({ name }) => name === 'require')!;
    ask('Runtime.callFunctionOn', {
      objectId: require.value!.objectId,
      functionDeclaration: `function () { globalThis[${JSON.stringify(key)}] = this; }`,
    });
    return holder[key] as Internals['require'];
  } finally {
    delete holder[key];
    session.disconnect();
  }
}
