import { expect, test } from 'vitest';
import { runProgram } from '../../harness.test-support.ts';

test('every NaN is written with the same bits', async () => {
  const { lines } = await runProgram(`
    const bytes = Buffer.alloc(16);
    for (const number of [process.argv[9] - 1, Math.sqrt(-process.argv.length)]) {
      new DataView(bytes.buffer).setFloat64(0, number);
      bytes.writeDoubleBE(number, 8);
      console.log(bytes.toString('hex'));
    }`);
  expect(lines).toEqual(Array(2).fill('7ff8000000000000'.repeat(2)));
});

test('memory behind a short buffer has only what the program wrote', async () => {
  const text = `
    const [first, second] = ['first', 'second', 'ü'.repeat(50_000)].map((text) => Buffer.from(text));
    const { buffer, byteOffset } = second;
    console.log(buffer.byteLength, byteOffset - first.byteOffset, Buffer.from(buffer).toString('latin1').replace(/\\0+/g, ' '));
    console.log(Buffer.from('Zm9v', 'base64').toString(), Buffer.from('4', 'hex').length, Buffer.from('').length);
    try { Buffer.from('a', 'wrong'); } catch ({ code }) { console.log(code); }`;
  for (let run = 1; run <= 2; run += 1)
    expect((await runProgram(text, { file: 'program.cjs' })).lines).toEqual([
      '65536 8 first second ',
      'foo 0 0',
      'ERR_UNKNOWN_ENCODING',
    ]);
});
