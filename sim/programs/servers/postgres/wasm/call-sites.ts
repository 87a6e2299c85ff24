/** Finds the calls at which a function can be suspended, and what its frame must keep there. */
import type { Binary, Signature } from './binary.ts';
import { VOID } from './binary.ts';
import { Cursor, Op, opensBlock, operandCounts, resultTypes } from './instructions.ts';

/** A block, a loop, an arm of an `if`, or the body of the function. Positions are in the body's bytes. */
export interface Block {
  readonly outer: Block | null;
  /** The body has 1. */
  readonly depth: number;
  readonly result: number;
  /** Where its `block`, `loop` or `if` begins. */
  readonly start: number;
  readonly arm: 'then' | 'else' | null;
  /** Where its first instruction begins. */
  readonly inside: number;
  /** The number of operands that outer blocks have on the stack. */
  readonly height: number;
}

export interface CallSite {
  /** Where the call ends. */
  readonly end: number;
  readonly block: Block;
  /** Null: the call is indirect. */
  readonly callee: number | null;
  readonly result: number;
  /** The locals with copies of the operands that wait on the stack during the call. */
  readonly operands: readonly number[];
}

export interface FrameLayout {
  /** The types of parameters, locals, and copies of operands. */
  readonly locals: readonly number[];
  readonly sites: readonly CallSite[];
  /** The local for the copy of an operand, by the end of the instruction that makes it. */
  readonly copies: ReadonlyMap<number, number>;
}

const NO_OPERANDS: readonly number[] = [];

/**
 * For each function, whether a call of it can end in a suspension. Every indirect call can.
 * @param suspends says that of an imported function
 */
export function suspendingFunctions(binary: Binary, suspends: (name: string) => boolean): Uint8Array {
  const callers = binary.functionTypes.map((): number[] => []);
  const found = binary.imported.flatMap((name, func) => (suspends(name) ? [func] : []));
  for (let func = binary.imported.length; func < callers.length; func += 1) {
    const code = new Cursor(binary.bodyOf(func));
    while (code.next() && code.op !== Op.callIndirect)
      if (code.op === Op.call) callers[code.index]!.push(func);
    if (code.op === Op.callIndirect) found.push(func);
  }
  const canSuspend = new Uint8Array(callers.length);
  for (let func = found.pop(); func !== undefined; func = found.pop()) {
    if (canSuspend[func] === 0) for (const caller of callers[func]!) found.push(caller);
    canSuspend[func] = 1;
  }
  return canSuspend;
}

export function layoutOf(binary: Binary, func: number, canSuspend: Uint8Array): FrameLayout {
  return new Walk(binary, func, canSuspend).toEnd();
}

/** Follows the operand stack through a function, as a validator does. */
class Walk {
  readonly #binary: Binary;
  readonly #canSuspend: Uint8Array;
  readonly #code: Cursor;
  readonly #locals: number[];
  readonly #sites: CallSite[] = [];
  readonly #copies = new Map<number, number>();
  /** By height and type. Two operands at one height never exist at once, so they share a local. */
  readonly #localsOfCopies = new Map<number, number>();
  /** The operands below `#height`: their types, and the ends of the instructions that have made them. */
  readonly #types: number[] = [];
  readonly #makers: number[] = [];
  #height = 0;
  #block: Block | null;

  constructor(binary: Binary, func: number, canSuspend: Uint8Array) {
    const { parameters, result } = binary.signatureOf(func);
    this.#binary = binary;
    this.#canSuspend = canSuspend;
    this.#code = new Cursor(binary.bodyOf(func));
    this.#locals = [...parameters, ...this.#code.locals];
    this.#block = { outer: null, depth: 1, result, start: 0, arm: null, inside: this.#code.at, height: 0 };
  }

  toEnd(): FrameLayout {
    while (this.#code.next()) this.#step(this.#code);
    return { locals: this.#locals, sites: this.#sites, copies: this.#copies };
  }

  #step({ op, index, start, at }: Cursor): void {
    const block = this.#block!;
    switch (op) {
      case Op.block:
      case Op.loop:
      case Op.if: {
        const [arm, height] = op === Op.if ? (['then', --this.#height] as const) : [null, this.#height];
        this.#block = { outer: block, depth: block.depth + 1, result: index, start, arm, inside: at, height };
        return;
      }
      case Op.else:
        this.#block = { ...block, arm: 'else', inside: at };
        this.#height = block.height;
        return;
      case Op.end:
        this.#block = block.outer;
        return this.#replace(this.#height - block.height, block.result);
      case Op.unreachable:
      case Op.br:
      case Op.brTable:
      case Op.return:
        return this.#skipDeadCode();
      case Op.call:
        return this.#call(this.#binary.signatureOf(index), index);
      case Op.callIndirect:
        this.#height -= 1;
        return this.#call(this.#binary.signatures[index]!, null);
      case Op.select:
        return this.#replace(3, this.#types[this.#height - 2]!);
      case Op.localGet:
      case Op.localTee:
        return this.#replace(op === Op.localTee ? 1 : 0, this.#locals[index]!);
      case Op.globalGet:
        return this.#replace(0, this.#binary.globals[index]!.type);
      default:
        return this.#replace(operandCounts[op]!, resultTypes[op]!);
    }
  }

  #replace(operands: number, result: number): void {
    this.#height -= operands;
    if (result === VOID) return;
    this.#types[this.#height] = result;
    this.#makers[this.#height++] = this.#code.at;
  }

  #call({ parameters, result }: Signature, callee: number | null): void {
    this.#height -= parameters.length;
    if (callee === null || this.#canSuspend[callee] === 1) {
      const length = this.#height;
      const operands = length === 0 ? NO_OPERANDS : Array.from({ length }, (_, at) => this.#copyOf(at));
      this.#sites.push({ end: this.#code.at, block: this.#block!, callee, result, operands });
    }
    this.#replace(0, result);
  }

  #copyOf(height: number): number {
    const type = this.#types[height]!;
    const key = height * 0x80 + type;
    const local = this.#localsOfCopies.get(key) ?? this.#locals.push(type) - 1;
    this.#localsOfCopies.set(key, local);
    this.#copies.set(this.#makers[height]!, local);
    return local;
  }

  /** Stops before the `else` or `end` of the present block. */
  #skipDeadCode(): void {
    const code = this.#code;
    for (let depth = 0; code.next();) {
      if (depth === 0 && (code.op === Op.end || code.op === Op.else)) break;
      if (opensBlock(code.op)) depth += 1;
      else if (code.op === Op.end) depth -= 1;
    }
    code.at = code.start;
  }
}
