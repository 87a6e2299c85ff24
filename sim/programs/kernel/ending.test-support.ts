import { expect } from 'vitest';
import { expectSameAsNode } from '../same-as-node.test-support.ts';

/**
 * The start of a program that prints how it ends. It then ends with exit code 0, because any other would be a
 * failure.
 */
export const printEnd = `
  for (const event of ['beforeExit', 'exit']) process.on(event, (code) => {
    console.log(event, code);
    if (event === 'exit') process.exitCode = 0;
  });`;

/** `expectSameAsNode` for a program that must also end in the same way. */
export async function expectSameEnding(text: string): Promise<void> {
  expect((await expectSameAsNode(printEnd + text)).length).toBeGreaterThan(1);
}
