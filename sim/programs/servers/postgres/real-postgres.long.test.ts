/** The answers that `cases.test.ts` expects are those of a real server. */
import { expect, test } from 'vitest';
import { answers, casesFile } from './testing/cases.test-support.ts';
import { withRealServer } from './testing/real-server.test-support.ts';

withRealServer((server) => {
  // Whether a real server lets these race depends on its cores.
  const { notExists: _, claimAuto: __, ...certain } = answers;
  test.for(Object.entries(certain))('%s', async ([name, answer], { skip }) => {
    const available = await server.run('psql', '-Atc', 'SELECT name FROM pg_available_extensions');
    skip(name === 'vector' && !/^vector$/m.test(available), 'pgvector is not installed');
    expect(await server.run(process.execPath, casesFile, name)).toBe(answer);
  });
});
