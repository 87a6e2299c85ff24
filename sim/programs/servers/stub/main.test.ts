import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith, runHosts } from '../../harness.test-support.ts';
import type { Files } from '../../harness.test-support.ts';
import { attachServer, serverProgram } from '../index.ts';

/**
 * What a client prints that talks to a stub on the host `bank`. The stub has no troubles, and its answers are
 * in `bank.ts`.
 */
async function linesOf(files: Files): Promise<readonly string[]> {
  const folder = folderWith(files);
  const settings = { latencyMs: [5, 100], lateMs: [0, 0], errors: 0, lostAnswers: 0, lateAnswers: 0 };
  const env = { STUB: JSON.stringify(settings), STUB_ANSWERS: join(folder, 'bank.ts') };
  const bank = { file: serverProgram('stub'), prepare: attachServer, env };
  return (await runHosts(folder, { bank, client: 'client.mjs' })).linesByHost['client']!;
}

test('a stub in a CommonJS package, as npm init creates it, is found', async () => {
  const lines = await linesOf({
    'package.json': '{ "type": "commonjs" }',
    'bank.ts': "export default { 'GET /rate': () => 3, '*': () => 4 };",
    'client.mjs': `
      const answer = await fetch('http://bank/rate');
      console.log(answer.status, await answer.json(), await (await fetch('http://bank/a/b')).json());`,
  });
  expect(lines).toEqual(['200 3 4']);
});
