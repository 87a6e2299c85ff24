import { expect, test } from 'vitest';
import { projectWith, runHosts } from '../../harness.test-support.ts';
import { answers, casesText } from './testing/cases.test-support.ts';
import { database } from './testing/database.test-support.ts';

const env = { PGHOST: 'db', PGUSER: 'postgres' };

export async function linesOf(
  text: string,
  argv: readonly string[] = [],
  db = database(),
): Promise<readonly string[]> {
  const hosts = { program: { file: 'program.mjs', argv, env }, db };
  return (await runHosts(projectWith({ 'program.mjs': text }), hosts)).linesByHost['program']!;
}

/** `npm test` runs these, and `npm run test:long` runs the others. */
const sample = [
  'claim',
  'stale',
  'rls',
  'terminate',
  'cancel',
  'script',
  'copyIn',
  'password',
  'hangUp',
  'lockedAtExit',
  'order',
  'icu',
  'vector',
  'tls',
];

export function testCases(which: 'sample' | 'others'): void {
  const cases = Object.entries(answers).filter(([name]) => sample.includes(name) === (which === 'sample'));
  test.each(cases)('%s is as on a real server', async (name, answer) => {
    expect(await linesOf(casesText, [name])).toEqual([answer]);
  });
}
