/** The files that the manual shows type-check under strict flags. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root, runNode } from '../cli/installed-package.test-support.ts';
import { projectOf } from './manual.test-support.ts';

const pages = readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' })
  .filter((path) => path.endsWith('.md'))
  .map((path) => path.slice(0, -'.md'.length));
const project = projectOf(pages, [
  'vitest',
  'fast-check',
  'express',
  'ioredis',
  'pg',
  'aedes',
  '@grpc',
  '@types',
]);

test('the files of the manual type-check', () => {
  const files = [...project.files.keys()].filter((name) => name.endsWith('.ts'));
  // A page whose files are no longer recognised would pass unseen.
  expect(files.length).toBeGreaterThanOrEqual(44);
  const compilerOptions = {
    strict: true,
    noUncheckedIndexedAccess: true,
    exactOptionalPropertyTypes: true,
    allowImportingTsExtensions: true,
    noEmit: true,
    skipLibCheck: true,
    target: 'es2023',
    module: 'nodenext',
    types: ['node'],
  };
  // This repository does not install the types of pg.
  project.write(
    'pg.d.ts',
    `declare module 'pg' {
       class Pool {
         constructor(options: { connectionString: string | undefined });
         on(event: 'error', listener: (error: Error) => void): this;
         query(text: string, values: unknown[]): Promise<{ rows: any[] }>;
       }
     }`,
  );
  project.write('tsconfig.json', JSON.stringify({ compilerOptions, files: [...files, 'pg.d.ts'] }));
  const tsc = join(root, 'node_modules/typescript-native/bin/tsc');
  expect(runNode(project.folder, [tsc, '-p', 'tsconfig.json'])).toEqual({ code: 0, out: '', err: '' });
});
