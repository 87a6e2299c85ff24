/** Lets JavaScript step in when a function of a module is called. */
import { Binary, I32, Section, VOID, writeSignature } from './binary.ts';
import { Writer } from './bytes.ts';
import { Op } from './instructions.ts';

/** A hook returns this to let the function run. Any other number is the function's result. */
export const GO_ON = -(2 ** 31);
/** The address of a list with a function pointer for each hook. While that is 0, the function just runs. */
export const HOOKS = 128;

/**
 * Each hooked function moves to the end of the module, in the order of `hooked`, and a stub takes its place.
 * @param hooked functions whose result is an `i32`, if they have one
 * @param conditions for some of them: code whose result says whether to call the hook
 */
export function withHooks(
  binary: Binary,
  hooked: readonly number[],
  conditions: ReadonlyMap<number, Uint8Array>,
): Binary {
  const { functionTypes, imported, signatures } = binary;
  const bodies = [...binary.bodies, ...hooked.map((func) => binary.bodyOf(func))];
  for (const [i, func] of hooked.entries())
    bodies[func - imported.length] = stubOf(binary, func, i, conditions.get(func));
  const hookTypes = hooked.map((func) => ({ ...signatures[functionTypes[func]!]!, result: I32 }));
  const code = new Writer(binary.sections.get(Section.code)!.length + 4096);
  return new Binary(
    new Map([
      ...binary.sections,
      [Section.type, binary.extended(Section.type, hookTypes, writeSignature)],
      [
        Section.function,
        binary.extended(Section.function, hooked, (out, one) => out.number(functionTypes[one]!)),
      ],
      [Section.code, code.list(bodies, (body) => code.sized(body)).written],
    ]),
  );
}

function stubOf(binary: Binary, func: number, hook: number, condition?: Uint8Array): Uint8Array {
  const { parameters, result } = binary.signatureOf(func);
  const local = parameters.length;
  const out = new Writer().bytes([1, 1, I32]);
  const pass = (): void => parameters.forEach((_, i) => out.op(Op.localGet, i));
  out
    .op(Op.const, 0)
    .op(Op.load, 0)
    .number(HOOKS + 4 * hook);
  if (condition !== undefined) out.op(Op.const, 0).bytes(condition).byte(Op.select);
  out.op(Op.localTee, local).op(Op.if, VOID);
  pass();
  out
    .op(Op.localGet, local)
    .op(Op.callIndirect, binary.signatures.length + hook)
    .byte(0);
  out.op(Op.localTee, local).byte(Op.const).signed(GO_ON).byte(Op.ne).op(Op.if, VOID);
  if (result !== VOID) out.op(Op.localGet, local);
  out.bytes([Op.return, Op.end, Op.end]);
  pass();
  return out.op(Op.call, binary.functionTypes.length + hook).byte(Op.end).written;
}
