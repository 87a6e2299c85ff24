import { join } from 'node:path';
import { Linter } from 'eslint';
import { expect, test } from 'vitest';
// @ts-expect-error -- the linter's files have no types
import { serverNames } from '../server-names.mjs';

const root = join(import.meta.dirname, '../../..');
const config: Linter.Config = {
  files: ['**/*.ts'],
  plugins: { own: { rules: { names: serverNames } } },
  rules: { 'own/names': 'error' },
};
const problemsIn = (file: string, code: string) =>
  new Linter({ cwd: root }).verify(code, config, join(root, file)).length;

test.each([
  ['properties/a.ts', "if (protocol === 'redis') skip();", 1],
  ['reports/a.ts', '// As in PostgreSQL.', 1],
  ['sim/programs/servers/redis/a.ts', 'const isMongo = true;', 1],
  ['sim/programs/servers/redis/a.ts', "const name = 'redis';", 0],
  ['sim/programs/servers/sentinel/a.ts', "import '../redis/server.ts';", 0],
  ['scenarios/programs/servers/mongodb.ts', 'export function mongodb() {}', 0],
])('%s: %s', (file, code, problems) => {
  expect(problemsIn(file, code)).toBe(problems);
});
