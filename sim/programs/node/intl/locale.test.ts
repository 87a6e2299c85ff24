import { expect, test } from 'vitest';
import { runProgram } from '../../harness.test-support.ts';

test('the language is American English, unless a call names another one', async () => {
  const { lines } = await runProgram(`
    console.log(new Intl.Collator().resolvedOptions().locale);
    for (const locale of [undefined, [], 'default', 'de']) console.log((1234.5).toLocaleString(locale));`);
  expect(lines).toEqual(['en-US', '1,234.5', '1,234.5', '1,234.5', '1.234,5']);
});
