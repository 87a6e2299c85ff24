/**
 * Makes the module that continues a saved frame: a copy of its function that loads the locals, and skips all
 * code before one call site. Few sites are ever suspended, so the functions themselves need no such paths.
 */
import type { Binary } from './binary.ts';
import { bytesOf, FUNCREF, FUNCTION, GLOBAL, I32, MEMORY, Section, TABLE, VOID } from './binary.ts';
import { writeSignature } from './binary.ts';
import { Reader, Writer } from './bytes.ts';
import type { Block, CallSite, FrameLayout } from './call-sites.ts';
import { layoutOf } from './call-sites.ts';
import { Cursor, ofType, Op, opensBlock } from './instructions.ts';
import type { Rewritten } from './unwinding.ts';
import { Frame, FRAMES_END, SAVING_LOCALS, withSaving, writeCheck, writeLocals } from './unwinding.ts';

/**
 * Its export `resume` reads the frame at the address in `FRAMES_END`. The result of the call stands in the
 * first eight bytes of the frame.
 */
export interface Resumer {
  readonly bytes: Uint8Array;
  readonly site: CallSite;
  /** The module imports these functions by their indexes, and `memory` and `table` from `env`. */
  readonly functions: readonly number[];
  readonly globals: readonly number[];
}

export function resumerOf(module: Rewritten, func: number, siteIndex: number): Resumer {
  const { binary, canSuspend } = module;
  const layout = layoutOf(binary, func, canSuspend);
  const site = layout.sites[siteIndex]!;
  const { result } = binary.signatureOf(func);
  const body = new ResumingBody(binary.bodyOf(func), layout, site);
  body.writeStart();
  withSaving(body.out, module, func, layout, result, () => body.writeCode());
  const type = binary.extended(Section.type, [{ parameters: new Uint8Array(), result }], writeSignature);
  const sections = new Map([
    [Section.type, type],
    [Section.import, importsOf(binary, body)],
    [Section.function, new Writer().op(1, binary.signatures.length).written],
    [Section.export, new Writer().byte(1).name('resume').op(FUNCTION, body.functions.length).written],
    [Section.code, new Writer().byte(1).sized(body.out.written).written],
  ]);
  return { bytes: bytesOf(sections), site, functions: body.functions, globals: body.globals };
}

function importsOf(binary: Binary, { functions, globals, usesTable }: ResumingBody): Uint8Array {
  const out = new Writer().number(1 + Number(usesTable) + functions.length + globals.length);
  out.name('env').name('memory').bytes([MEMORY, 0, 0]);
  if (usesTable) out.name('env').name('table').bytes([TABLE, FUNCREF, 0, 0]);
  for (const func of functions)
    out.name('functions').name(`${func}`).op(FUNCTION, binary.functionTypes[func]!);
  for (const index of globals) {
    const { type, isMutable } = binary.globals[index]!;
    out
      .name('globals')
      .name(`${index}`)
      .bytes([GLOBAL, type, Number(isMutable)]);
  }
  return out.written;
}

/**
 * In each block around the site, the code before the next inner one goes into a new block, which is skipped
 * while the frame resumes. It stays, because a loop may come back to it.
 */
class ResumingBody {
  readonly out = new Writer();
  readonly functions: number[] = [];
  readonly globals: number[] = [];
  usesTable = false;
  readonly #code: Cursor;
  readonly #layout: FrameLayout;
  readonly #site: CallSite;
  readonly #sitesByEnd: ReadonlyMap<number, number>;
  /** Further locals. */
  readonly #isResuming: number;
  readonly #condition: number;
  readonly #result: number;
  /** The number of open blocks of the original; and that number outside the new block, 0 if none is open. */
  #depth = 1;
  #depthOfSkipped = 0;

  constructor(body: Uint8Array, layout: FrameLayout, site: CallSite) {
    this.#code = new Cursor(body);
    this.#layout = layout;
    this.#site = site;
    this.#sitesByEnd = new Map(layout.sites.map(({ end }, index) => [end, index]));
    this.#isResuming = layout.locals.length + SAVING_LOCALS.length;
    this.#condition = this.#isResuming + 1;
    this.#result = this.#isResuming + 2;
  }

  writeStart(): void {
    const { out } = this;
    const { locals } = this.#layout;
    const results = this.#site.result === VOID ? [] : [this.#site.result];
    const load = (local: number, type: number, at: number): void => {
      out.op(Op.const, 0).op(Op.load, 0).number(FRAMES_END);
      out.op(ofType(Op.load, type), 0).number(at).op(Op.localSet, local);
    };
    writeLocals(out, [...locals, ...SAVING_LOCALS, I32, I32, ...results]);
    locals.forEach((type, local) => load(local, type, Frame.locals + 8 * local));
    for (const type of results) load(this.#result, type, 0);
    this.#set(this.#isResuming, true);
  }

  writeCode(): void {
    const { out } = this;
    const { block, end, result, operands } = this.#site;
    const path: Block[] = [];
    for (let one: Block | null = block; one !== null; one = one.outer) path.unshift(one);
    for (const [level, { height }] of path.entries()) {
      const inner = path[level + 1];
      const isIf = inner !== undefined && inner.arm !== null;
      if (isIf) this.#set(this.#condition, inner.arm === 'then');
      const top = isIf ? this.#condition : inner === undefined && result !== VOID ? this.#result : null;
      this.#writeSkipped(inner?.start ?? end, top);
      for (const local of operands.slice(height, inner?.height)) out.op(Op.localGet, local);
      if (top !== null) out.op(Op.localGet, top);
      if (inner !== undefined) this.#copyUpTo(inner.inside);
    }
    this.#set(this.#isResuming, false);
    this.#keepOperand();
    this.#copyUpTo(this.#code.bytes.length);
  }

  /** @param top the local for the last operand. The others have their copies */
  #writeSkipped(end: number, top: number | null): void {
    this.out.op(Op.block, VOID).op(Op.localGet, this.#isResuming).op(Op.brIf, 0);
    this.#depthOfSkipped = this.#depth;
    this.#copyUpTo(end);
    this.#depthOfSkipped = 0;
    if (top !== null) this.out.op(Op.localSet, top);
    this.out.op(Op.br, 0).byte(Op.end);
  }

  #copyUpTo(end: number): void {
    const code = this.#code;
    while (code.at < end && code.next()) {
      this.#copyInstruction(code);
      const site = this.#sitesByEnd.get(code.at);
      if (site !== undefined) writeCheck(this.out, site, this.#label(this.#depth));
      this.#keepOperand();
    }
  }

  #copyInstruction({ op, index, bytes, start, at }: Cursor): void {
    const { out } = this;
    if (op === Op.br || op === Op.brIf) out.op(op, this.#label(index));
    else if (op === Op.call) out.op(op, placeIn(this.functions, index));
    else if (op === Op.globalGet || op === Op.globalSet) out.op(op, placeIn(this.globals, index));
    else if (op === Op.brTable) {
      const labels = new Reader(bytes, start + 1);
      out.op(op, labels.number());
      while (labels.at < at) out.number(this.#label(labels.number()));
    } else out.copy(bytes, start, at);
    if (op === Op.callIndirect) this.usesTable = true;
    if (opensBlock(op)) this.#depth += 1;
    if (op === Op.end) this.#depth -= 1;
  }

  /** A branch out of the new block passes one more label. */
  #label(original: number): number {
    return this.#depthOfSkipped > 0 && original >= this.#depth - this.#depthOfSkipped
      ? original + 1
      : original;
  }

  #keepOperand(): void {
    const local = this.#layout.copies.get(this.#code.at);
    if (local !== undefined) this.out.op(Op.localTee, local);
  }

  #set(local: number, value: boolean): void {
    this.out.op(Op.const, Number(value)).op(Op.localSet, local);
  }
}

function placeIn(list: number[], item: number): number {
  const at = list.indexOf(item);
  return at < 0 ? list.push(item) - 1 : at;
}
