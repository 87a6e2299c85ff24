import { expect, test } from 'vitest';
import { runProgram } from '../../harness.test-support.ts';

test('errors of JSON.parse have the same message on each version of Node', async () => {
  const { lines } = await runProgram(
    `for (const read of [JSON.parse, (text) => new Response(text).json()])
      try { await read('{"a": 1,}'); } catch ({ name, message, stack }) { console.log(name, message, stack.includes('line')); }`,
  );
  const message = 'SyntaxError Expected double-quoted property name in JSON at position 8 false';
  expect(lines).toEqual([message, message]);
});
