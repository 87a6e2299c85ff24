/** Modules of Node's library for files. Each program has its own. */
import type * as Fs from 'node:fs';
import { nodeError } from '../../errors/errors.ts';
import type { Guest } from '../../program/guest.ts';

/**
 * The program's `process`, as these modules see it. Their warnings reach the program: each has its own
 * modules, which warn once.
 */
export function processFor(guest: Guest): object {
  const own = guest.globals['process'] as NodeJS.Process & { noDeprecation?: boolean };
  const emitWarning = (message: string, name = 'Warning', code?: string): void => {
    if (name === 'DeprecationWarning' && own.noDeprecation === true) return;
    const warning = Object.assign(new Error(message), { name, ...(code !== undefined && { code }) });
    own.nextTick(() => {
      guest.print('warn', `${name}: ${message}`);
      own.emit('warning', warning);
    });
  };
  return Object.create(own, { emitWarning: { value: emitWarning } }) as object;
}

/** As in Node's `internal/util`, whose own function loads modules of the thread. */
export function lazyProperties(require: (id: string) => unknown) {
  return (target: object, id: string, names: readonly string[], enumerable = true): void => {
    for (const name of names) {
      const set = (value: unknown): void =>
        void Object.defineProperty(target, name, { value, writable: true, enumerable });
      const get = (): unknown => {
        const value = (require(id) as Record<string, unknown>)[name];
        set(value);
        return value;
      };
      Object.defineProperty(target, name, { get, set, enumerable, configurable: true });
    }
  };
}

/**
 * For `openAsBlob`. Node reads the file later, and fails if it has changed meanwhile.
 * @param module returns the program's module `fs`
 */
export function makeBlobOf(module: () => typeof Fs) {
  return (path: string, { type = '' }: { readonly type?: string } = {}): Blob => {
    let bytes: Buffer<ArrayBuffer>;
    try {
      bytes = module().readFileSync(path) as Buffer<ArrayBuffer>;
    } catch {
      throw nodeError('ERR_INVALID_ARG_VALUE', 'Unable to open file as blob', TypeError);
    }
    return new Blob([bytes], { type });
  };
}
