/** Gives all tests of a project one temporary folder, and removes it when their workers have ended. */
import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestProject } from 'vitest/node';

declare module 'vitest' {
  export interface ProvidedContext {
    /** For the installed package, and for the profiles of browsers. */
    sharedFolder: string;
  }
}

export default function setup(project: TestProject): () => void {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'stormglass-tests-')));
  // Replicas of tests must not make their secret in the real home folder. Workers inherit the variable.
  process.env['STORMGLASS_SECRET_DIR'] = join(folder, 'secrets');
  project.provide('sharedFolder', folder);
  // A browser may still be writing while it ends.
  return () => rmSync(folder, { recursive: true, force: true, maxRetries: 20, retryDelay: 100 });
}
