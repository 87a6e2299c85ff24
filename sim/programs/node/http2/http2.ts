/**
 * Node's module `http2`. Many packages load it and never use it, so its library is evaluated only when a
 * program asks for more than constants.
 */
import type { Guest } from '../../program/guest.ts';
import { realModule } from '../../engine/real-module.ts';

type Names = Record<string, unknown>;

export function makeHttp2Module(guest: Guest): object {
  const nodes = realModule('http2') as Names;
  const exports: Names = { constants: nodes['constants'] };
  const define = (name: string, value: unknown): void =>
    void Object.defineProperty(exports, name, {
      value,
      writable: true,
      enumerable: true,
      configurable: true,
    });
  for (const name of Object.keys(nodes)) {
    if (name in exports) continue;
    const get = (): unknown => {
      define(name, (guest.library('http2') as Names)[name]);
      return exports[name];
    };
    const set = (value: unknown): void => define(name, value);
    Object.defineProperty(exports, name, { get, set, enumerable: true, configurable: true });
  }
  return exports;
}
