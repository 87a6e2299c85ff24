import { expect, test } from 'vitest';
import { Wasm } from './api.ts';
import { Binary, F64, FUNCTION, I32, I64, MEMORY, Section, VOID, writeSignature } from './binary.ts';
import { Writer } from './bytes.ts';
import { Op } from './instructions.ts';
import { Stacks } from './stacks.ts';

const [ASK, MAIN] = [0, 1];
const [SUB, MUL, CONST_64, ADD_64, WRAP, EXTEND, TO_F64, FROM_F64] = [
  0x6b, 0x6c, 0x42, 0x7c, 0xa7, 0xac, 0xb7, 0xaa,
];
const ask = [Op.localGet, 0, Op.call, ASK];
const countDown = [Op.localGet, 0, Op.const, 1, SUB, Op.localTee, 0];

/** `main(n)` with this code and an `i64` and an `f64` as further locals. It imports `ask(n)`. */
function moduleWith(code: readonly number[]): Binary {
  const type = new Writer().byte(1);
  writeSignature(type, { parameters: Uint8Array.of(I32), result: I32 });
  const imports = new Writer().byte(2).name('env').name('ask').op(FUNCTION, 0);
  return new Binary(
    new Map([
      [Section.type, type.written],
      [Section.import, imports.name('env').name('memory').bytes([MEMORY, 0, 0]).written],
      [Section.function, Uint8Array.of(1, 0)],
      [Section.export, new Writer().byte(1).name('main').op(FUNCTION, MAIN).written],
      [Section.code, new Writer().byte(1).sized([2, 1, I64, 1, F64, ...code, Op.end]).written],
    ]),
  );
}

/** `ask(n)` returns 10 n. @returns the result of `main(3)`, and the arguments at which it was suspended */
function run(code: readonly number[], isSuspended: (n: number) => boolean) {
  const memory = new Wasm.Memory({ initial: 1 });
  const stacks = new Stacks<number>(memory, {
    framesAt: () => 1_024,
    isLongjmp: () => false,
    caughtLongjmp() {},
    stackPointer: () => 0,
  });
  function* later(n: number) {
    yield n;
    return 10 * n;
  }
  const env = { memory, ask: (n: number) => (isSuspended(n) ? stacks.suspend(later(n)) : 10 * n) };
  const task = stacks.call(stacks.load(moduleWith(code), { env }, () => true).exports['main']!, 3);
  const waits: number[] = [];
  for (let step = task.next(); ; step = task.next()) {
    if (step.done === true) return { result: step.value, waits };
    waits.push(step.value);
  }
}

// prettier-ignore
test.each([
  ['operands wait on the stack', [Op.const, 7, ...ask, ...ask, Op.add, MUL], 420, [3, 3]],
  [
    'operands of other types wait outside a block',
    [CONST_64, 5, Op.const, 2, TO_F64, Op.block, I32, ...ask, Op.end, Op.localSet, 0, FROM_F64,
      Op.localGet, 0, MUL, EXTEND, ADD_64, WRAP],
    65, [3],
  ],
  [
    'a loop comes back to the code before the call',
    [Op.loop, VOID, Op.localGet, 1, CONST_64, 1, ADD_64, ...ask, EXTEND, ADD_64, Op.localSet, 1,
      ...countDown, Op.brIf, 0, Op.end, Op.localGet, 1, WRAP],
    63, [3, 2, 1],
  ],
  [
    'a branch before the call leaves the loop in a later round',
    [Op.block, VOID, Op.loop, VOID, Op.block, VOID, ...countDown, Op.brTable, 1, 2, 0, Op.end, ...ask,
      Op.drop, Op.br, 0, Op.end, Op.end, Op.const, 9],
    9, [2, 1],
  ],
  [
    'the function calls itself',
    [Op.localGet, 0, Op.if, I32, ...ask, ...countDown, Op.call, MAIN, Op.add, Op.else, ...ask, Op.const, 1,
      Op.add, Op.end],
    61, [3, 2, 1, 0],
  ],
])('a suspended call has the same result: %s', (_, code, result, waits) => {
  expect(run(code, () => false)).toEqual({ result, waits: [] });
  expect(run(code, () => true)).toEqual({ result, waits });
  expect(run(code, (n) => n % 2 === 1)).toEqual({ result, waits: waits.filter((n) => n % 2 === 1) });
});

test('an instruction that it does not know is refused', () => {
  expect(() => run([0xfd, 0x0c], () => false)).toThrow(
    'The instruction 0xfd of WebAssembly is not supported.',
  );
});
