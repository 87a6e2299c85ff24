/**
 * The bits of a NaN depend on the processor and on the version of V8. Programs that write one into a message
 * or a file always write those of `NaN`.
 */
import { currentGuest } from '../../program/current.ts';
import type { AnyFunction, Holder } from '../../program/intercept.ts';

export function interceptNotANumber(): void {
  for (const name of ['setFloat32', 'setFloat64']) normalize(DataView.prototype, name, 1);
  for (const name of ['writeFloatBE', 'writeFloatLE', 'writeDoubleBE', 'writeDoubleLE'])
    normalize(Buffer.prototype as object, name, 0);
}

/** @param at the position of the number among the arguments */
function normalize(prototype: object, name: string, at: number): void {
  const real = (prototype as Holder)[name] as AnyFunction;
  const own: AnyFunction = function (...args) {
    if ((args[at] === undefined || Number.isNaN(args[at])) && currentGuest() !== null) args[at] = NaN;
    return Reflect.apply(real, this, args);
  };
  Object.defineProperties(own, { name: { value: real.name }, length: { value: real.length } });
  (prototype as Holder)[name] = own;
}
