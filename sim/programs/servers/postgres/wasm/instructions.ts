/** Steps through the instructions of a function: those of WebAssembly 2.0, without vectors and references. */
import { F32, F64, I32, I64, VOID } from './binary.ts';
import { Reader } from './bytes.ts';

export const Op = {
  unreachable: 0x00,
  block: 0x02,
  loop: 0x03,
  if: 0x04,
  else: 0x05,
  end: 0x0b,
  br: 0x0c,
  brIf: 0x0d,
  brTable: 0x0e,
  return: 0x0f,
  call: 0x10,
  callIndirect: 0x11,
  drop: 0x1a,
  select: 0x1b,
  localGet: 0x20,
  localSet: 0x21,
  localTee: 0x22,
  globalGet: 0x23,
  globalSet: 0x24,
  load: 0x28,
  loadByte: 0x2d,
  store: 0x36,
  const: 0x41,
  eq: 0x46,
  ne: 0x47,
  add: 0x6a,
} as const;

/** The instructions with the prefix 0xfc get the codes from here on. */
const PREFIXED = 0x100;
const [NONE, ONE, TWO, FOUR_BYTES, EIGHT_BYTES, LABELS] = [1, 2, 3, 4, 5, 6];

/** First and last code, immediates, the number of operands, and the type of the result. */
// prettier-ignore
const ranges = [
  // The effect of these on the stack depends on their context.
  [0x00, 0x01, NONE, 0, VOID], [0x02, 0x04, ONE, 0, VOID], [0x05, 0x05, NONE, 0, VOID],
  [0x0b, 0x0b, NONE, 0, VOID], [0x0c, 0x0c, ONE, 0, VOID], [0x0e, 0x0e, LABELS, 0, VOID],
  [0x0f, 0x0f, NONE, 0, VOID], [0x10, 0x10, ONE, 0, VOID], [0x11, 0x11, TWO, 0, VOID],
  [0x1b, 0x1b, NONE, 0, VOID], [0x20, 0x20, ONE, 0, VOID], [0x22, 0x23, ONE, 0, VOID],
  // br_if, drop, local.set, global.set
  [0x0d, 0x0d, ONE, 1, VOID], [0x1a, 0x1a, NONE, 1, VOID], [0x21, 0x21, ONE, 1, VOID],
  [0x24, 0x24, ONE, 1, VOID],
  // Loads, stores, the size of memory, constants
  [0x28, 0x28, TWO, 1, I32], [0x29, 0x29, TWO, 1, I64], [0x2a, 0x2a, TWO, 1, F32],
  [0x2b, 0x2b, TWO, 1, F64], [0x2c, 0x2f, TWO, 1, I32], [0x30, 0x35, TWO, 1, I64],
  [0x36, 0x3e, TWO, 2, VOID], [0x3f, 0x3f, ONE, 0, I32], [0x40, 0x40, ONE, 1, I32],
  [0x41, 0x41, ONE, 0, I32], [0x42, 0x42, ONE, 0, I64], [0x43, 0x43, FOUR_BYTES, 0, F32],
  [0x44, 0x44, EIGHT_BYTES, 0, F64],
  // Comparisons and arithmetic
  [0x45, 0x45, NONE, 1, I32], [0x46, 0x4f, NONE, 2, I32], [0x50, 0x50, NONE, 1, I32],
  [0x51, 0x66, NONE, 2, I32], [0x67, 0x69, NONE, 1, I32], [0x6a, 0x78, NONE, 2, I32],
  [0x79, 0x7b, NONE, 1, I64], [0x7c, 0x8a, NONE, 2, I64], [0x8b, 0x91, NONE, 1, F32],
  [0x92, 0x98, NONE, 2, F32], [0x99, 0x9f, NONE, 1, F64], [0xa0, 0xa6, NONE, 2, F64],
  // Conversions
  [0xa7, 0xab, NONE, 1, I32], [0xac, 0xb1, NONE, 1, I64], [0xb2, 0xb6, NONE, 1, F32],
  [0xb7, 0xbb, NONE, 1, F64], [0xbc, 0xbc, NONE, 1, I32], [0xbd, 0xbd, NONE, 1, I64],
  [0xbe, 0xbe, NONE, 1, F32], [0xbf, 0xbf, NONE, 1, F64], [0xc0, 0xc1, NONE, 1, I32],
  [0xc2, 0xc4, NONE, 1, I64], [0x100, 0x103, NONE, 1, I32], [0x104, 0x107, NONE, 1, I64],
  // memory.copy, memory.fill
  [0x10a, 0x10a, TWO, 3, VOID], [0x10b, 0x10b, ONE, 3, VOID],
] as const;

function column(index: 2 | 3 | 4): Uint8Array {
  const byCode = new Uint8Array(2 * PREFIXED);
  for (const range of ranges) byCode.fill(range[index], range[0], range[1] + 1);
  return byCode;
}

const immediates = column(2);
export const operandCounts = column(3);
export const resultTypes = column(4);

/** A module has millions of instructions, so a cursor makes no object for each. */
export class Cursor extends Reader {
  /** The types of the locals that are no parameters. */
  readonly locals: number[] = [];
  op = 0;
  /** Where the instruction begins. It ends before `at`. */
  start = 0;
  /** The first immediate: a label, a function, a local, or the type of a block. */
  index = 0;

  constructor(body: Uint8Array) {
    super(body);
    for (let groups = this.number(); groups > 0; groups -= 1)
      for (let count = this.number(), type = this.byte(); count > 0; count -= 1) this.locals.push(type);
  }

  /** @returns false at the end of the function. @throws Error at an unknown instruction */
  next(): boolean {
    if (this.at >= this.bytes.length) return false;
    this.start = this.at;
    const first = this.byte();
    this.op = first === 0xfc ? PREFIXED + this.number() : first;
    const kind = immediates[this.op];
    if (kind === NONE) return true;
    if (kind === ONE || kind === TWO) this.index = this.number();
    else if (kind === FOUR_BYTES) this.at += 4;
    else if (kind === EIGHT_BYTES) this.at += 8;
    else if (kind === LABELS) for (let count = this.number(); count >= 0; count -= 1) this.number();
    else throw new Error(`The instruction 0x${this.op.toString(16)} of WebAssembly is not supported.`);
    if (kind === TWO) this.number();
    return true;
  }
}

export function opensBlock(op: number): boolean {
  return op === Op.block || op === Op.loop || op === Op.if;
}

/** The load or the store for a type, given that for `i32`. Their codes have the order of the types. */
export function ofType(op: number, type: number): number {
  return op + I32 - type;
}
