/** Vitest runs this before each test file, and before it loads any source. */
import { enableCompileCache, flushCompileCache } from 'node:module';
import { join, relative } from 'node:path';
import { afterAll, expect } from 'vitest';

const root = join(import.meta.dirname, '../..');

// The cache keeps the sources without their types. Vitest kills its workers, so Node would never write it.
enableCompileCache(join(root, 'node_modules/.cache/tests'));
afterAll(() => flushCompileCache());

await import('../../scenarios/layers.ts');
await (await import('../../scenarios/layer.ts')).loadReports();

// The examples and documents in dev/ import the package by its name, as those of users do.
if (/^dev[\\/](?!build)/.test(relative(root, expect.getState().testPath!)))
  await import('./built-package.ts');
