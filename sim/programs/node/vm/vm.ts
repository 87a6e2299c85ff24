/** `node:vm` for programs. Its contexts are real ones, and share the queue of promises with their program. */
import { Buffer } from 'node:buffer';
import vm from 'node:vm';
import type { Guest } from '../../program/guest.ts';
import { createContext } from './contexts.ts';
import { ownGlobals, runAsProgram } from './this-context.ts';

type Options = vm.ScriptOptions & vm.RunningScriptInNewContextOptions;
type Given = Options | string | undefined;

/** A time limit counts real time. It must end only endless code, also on a busy machine. */
const TIMEOUT_LEAST_MS = 2_000;
/** Calls a function under a time limit. */
const limited = new vm.Script('work()');

export function makeVm(guest: Guest): object {
  class Script {
    readonly #code: string;
    readonly #real: vm.Script;
    readonly sourceMapURL: string | undefined;
    declare readonly cachedDataRejected?: boolean;

    constructor(code: string, given?: Given) {
      const options = optionsOf(given);
      this.#code = `${code}`;
      this.#real = compiling(guest, options, (place) => new vm.Script(this.#code, place));
      this.sourceMapURL = this.#real.sourceMapURL;
      // The engine's cache differs between machines.
      if (options.cachedData !== undefined) this.cachedDataRejected = true;
    }

    createCachedData(): Buffer {
      return Buffer.alloc(0);
    }
    runInContext(context: vm.Context, options?: Options): unknown {
      return running(options, (how) => this.#real.runInContext(context, how));
    }
    runInNewContext(object?: object, options: Options = {}): unknown {
      const { contextCodeGeneration: codeGeneration, microtaskMode } = options;
      return this.runInContext(createContext(guest, object, { codeGeneration, microtaskMode }), options);
    }
    runInThisContext(options?: Options): unknown {
      const work = (): unknown => runAsProgram(guest, this.#code);
      if (options?.timeout === undefined) return work();
      return running(options, (how) => limited.runInNewContext({ work }, how));
    }
  }

  return {
    Script,
    constants: vm.constants,
    isContext: vm.isContext,
    createScript: (code: string, given?: Given) => new Script(code, given),
    createContext: (object?: object, options?: vm.CreateContextOptions) =>
      createContext(guest, object, options),
    runInContext: (code: string, context: vm.Context, given?: Given) =>
      new Script(code, given).runInContext(context, optionsOf(given)),
    runInNewContext: (code: string, object?: object, given?: Given) =>
      new Script(code, given).runInNewContext(object, optionsOf(given)),
    runInThisContext: (code: string, given?: Given) =>
      new Script(code, given).runInThisContext(optionsOf(given)),
    compileFunction(code: string, parameters?: string[], options: vm.CompileFunctionOptions = {}) {
      const { parsingContext, contextExtensions = [] } = options;
      const scopes =
        parsingContext === undefined ? [ownGlobals(guest), ...contextExtensions] : contextExtensions;
      return compiling(guest, options, (place) =>
        vm.compileFunction(code, parameters, { ...place, parsingContext, contextExtensions: scopes }),
      );
    },
  };
}

function optionsOf(given: Given): Options {
  return typeof given === 'string' ? { filename: given } : (given ?? {});
}

/** Stacks expect real paths, and leave out the frames of a file without one. */
function compiling<T>(guest: Guest, options: vm.BaseOptions, compile: (place: vm.BaseOptions) => T): T {
  const { filename: name = 'evalmachine.<anonymous>', lineOffset, columnOffset } = options;
  const filename = guest.machine.project.mounts.real(name) ?? name.replace(/^\/+/, '');
  try {
    return compile({ filename, lineOffset, columnOffset });
  } catch (error) {
    // Node begins the stack of a syntax error with the file.
    const { stack = '' } = error as Error;
    if (stack.startsWith(filename)) (error as Error).stack = name + stack.slice(filename.length);
    throw error;
  }
}

function running({ timeout }: Options = {}, run: (how: vm.RunningScriptOptions) => unknown): unknown {
  if (timeout === undefined) return run({ displayErrors: false });
  const realMs = timeout > 0 ? Math.max(timeout, TIMEOUT_LEAST_MS) : timeout;
  try {
    return run({ displayErrors: false, timeout: realMs });
  } catch (thrown) {
    const error = thrown as NodeJS.ErrnoException | null;
    if (error?.code === 'ERR_SCRIPT_EXECUTION_TIMEOUT')
      error.message = error.message.replace(`${realMs}ms`, `${timeout}ms`);
    throw thrown;
  }
}
