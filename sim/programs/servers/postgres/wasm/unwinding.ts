/**
 * Rewrites a module so that its call stack can be saved. After each call that can suspend, a function looks
 * at a flag in memory. If that is set, it appends its frame to a list in memory, and returns.
 */
import type { Binary } from './binary.ts';
import { bytesOf, FUNCREF, GLOBAL, I32, Section, TABLE, VOID } from './binary.ts';
import { Writer } from './bytes.ts';
import type { FrameLayout } from './call-sites.ts';
import { layoutOf } from './call-sites.ts';
import { Cursor, ofType, Op } from './instructions.ts';

/** Addresses of the flag, and of the end of the list. Linkers leave the first kilobyte of memory empty. */
export const [IS_UNWINDING, FRAMES_END] = [120, 124];
/** Offsets in a frame. Each local has eight bytes. */
export const Frame = { size: 0, module: 4, func: 8, site: 12, locals: 16 } as const;
/** The exports through which a resumed frame reaches the insides of its module. */
export const Inner = { prefix: 'inner.', functions: 'inner.functions', table: 'inner.table' } as const;

export interface Rewritten {
  /** Tells the frames of several modules apart. */
  readonly id: number;
  /** The module before rewriting. */
  readonly binary: Binary;
  readonly canSuspend: Uint8Array;
}

const HUGE_BYTES = 15_000;

/** Such a function returns at once if the flag is set. So `huge-functions.ts` can call it without effect. */
export function isHuge({ binary, canSuspend }: Rewritten, func: number): boolean {
  return canSuspend[func] === 1 && binary.bodyOf(func).length >= HUGE_BYTES;
}

export function withUnwinding(module: Rewritten): Uint8Array {
  const { binary, canSuspend } = module;
  const code = new Writer(2 * (binary.sections.get(Section.code)?.length ?? 0));
  const body = new Writer();
  code.list(binary.bodies, (plain, i) => {
    const func = binary.imported.length + i;
    if (canSuspend[func] === 0) return code.sized(plain);
    body.length = 0;
    writeFunction(body, module, func);
    return code.sized(body.written);
  });
  return bytesOf(new Map([...binary.sections, ...innerExports(binary), [Section.code, code.written]]));
}

function writeFunction(out: Writer, module: Rewritten, func: number): void {
  const { binary, canSuspend } = module;
  const layout = layoutOf(binary, func, canSuspend);
  const { parameters, result } = binary.signatureOf(func);
  const code = new Cursor(binary.bodyOf(func));
  const copies = [...layout.copies.keys()].sort((a, b) => a - b);
  let [copied, next] = [code.at, 0];
  const copyUpTo = (end: number): void => {
    for (; next < copies.length && copies[next]! < end; copied = copies[next++]!)
      out.copy(code.bytes, copied, copies[next]!).op(Op.localTee, layout.copies.get(copies[next]!)!);
    out.copy(code.bytes, copied, end);
    copied = end;
  };
  writeLocals(out, [...layout.locals.slice(parameters.length), ...SAVING_LOCALS]);
  if (isHuge(module, func)) writeEarlyReturn(out, result);
  withSaving(out, module, func, layout, result, () => {
    for (const [site, { end, block }] of layout.sites.entries()) {
      copyUpTo(end);
      writeCheck(out, site, block.depth);
    }
    copyUpTo(code.bytes.length);
  });
}

/** Two more locals follow those of the layout: the number of the site, and the address of the frame. */
export const SAVING_LOCALS = [I32, I32];

export function writeLocals(out: Writer, types: readonly number[]): void {
  out.list(types, (type) => out.number(1).byte(type));
}

/** @param depth the number of open blocks, with the body */
export function writeCheck(out: Writer, site: number, depth: number): void {
  out.byte(Op.const).signed(site);
  out.op(Op.const, 0).op(Op.loadByte, 0).number(IS_UNWINDING).op(Op.brIf, depth).byte(Op.drop);
}

/**
 * Puts the body into a block of its own, so that its labels keep their numbers. A check leaves the block
 * around that one, after which the frame is saved.
 */
export function withSaving(
  out: Writer,
  { id }: Rewritten,
  func: number,
  { locals }: FrameLayout,
  result: number,
  writeBody: () => void,
): void {
  const [site, frame, size] = [locals.length, locals.length + 1, Frame.locals + 8 * locals.length];
  const storeLocal = (local: number, type: number, at: number): unknown =>
    out.op(Op.localGet, frame).op(Op.localGet, local).op(ofType(Op.store, type), 0).number(at);
  const storeNumber = (value: number, at: number): unknown =>
    out.op(Op.localGet, frame).byte(Op.const).signed(value).op(Op.store, 0).number(at);
  out.op(Op.block, I32).op(Op.block, result);
  writeBody();
  out.byte(Op.return).byte(Op.end).op(Op.localSet, site);
  out.op(Op.const, 0).op(Op.const, 0).op(Op.load, 0).number(FRAMES_END).op(Op.localTee, frame);
  out.byte(Op.const).signed(size).byte(Op.add).op(Op.store, 0).number(FRAMES_END);
  storeNumber(size, Frame.size);
  storeNumber(id, Frame.module);
  storeNumber(func, Frame.func);
  storeLocal(site, I32, Frame.site);
  locals.forEach((type, local) => storeLocal(local, type, Frame.locals + 8 * local));
  writeUnreadResult(out, result);
  out.byte(Op.end);
}

function writeEarlyReturn(out: Writer, result: number): void {
  out.op(Op.const, 0).op(Op.loadByte, 0).number(IS_UNWINDING).op(Op.if, VOID);
  writeUnreadResult(out, result);
  out.byte(Op.return).byte(Op.end);
}

function writeUnreadResult(out: Writer, result: number): void {
  if (result !== VOID) out.op(Op.const, 0).op(ofType(Op.load, result), 0).number(0);
}

/** Exports all globals, the table of indirect calls, and a new table that has each function at its index. */
function innerExports(binary: Binary): [number, Uint8Array][] {
  const { functionTypes, globals, tables } = binary;
  const exports = [
    ...globals.map((_, index) => [`${Inner.prefix}${index}`, GLOBAL, index] as const),
    ...(tables === 0 ? [] : [[Inner.table, TABLE, 0] as const]),
    [Inner.functions, TABLE, tables] as const,
  ];
  const writeTable = (out: Writer): unknown => out.byte(FUNCREF).byte(0).number(functionTypes.length);
  const writeElements = (out: Writer): unknown =>
    out.bytes([2, tables, Op.const, 0, Op.end, 0]).list(functionTypes, (_, func) => out.number(func));
  const writeExport = (out: Writer, [name, kind, index]: (typeof exports)[number]): unknown =>
    out.name(name).op(kind, index);
  return [
    [Section.table, binary.extended(Section.table, [null], writeTable)],
    [Section.element, binary.extended(Section.element, [null], writeElements)],
    [Section.export, binary.extended(Section.export, exports, writeExport)],
  ];
}
