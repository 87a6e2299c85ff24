import { expect, test } from 'vitest';
import { runProgram } from '../../harness.test-support.ts';

test('large modules of WebAssembly that differ in one byte are different modules', async () => {
  const { lines } = await runProgram(
    `const head = [0, 97, 115, 109, 1, 0, 0, 0, 1, 5, 1, 96, 0, 1, 127, 3, 2, 1, 0, 7, 5, 1, 1, 102, 0, 0];
    const customSection = Buffer.concat([Buffer.from([0, 0x80, 0x80, 0x40]), Buffer.alloc(1 << 20)]);
    for (const returned of [1, 2, 1]) {
      const start = Buffer.from([...head, 10, 6, 1, 4, 0, 65, returned, 11]);
      const { instance } = await WebAssembly.instantiate(Buffer.concat([start, customSection]));
      console.log(String(instance.exports.f()));
    }`,
  );
  expect(lines).toEqual(['1', '2', '1']);
});
