import { mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { installPackage } from '../../../scenarios/cli/tests/installed-package.test-support.ts';

const packages = [
  '@electric-sql',
  'ioredis',
  'mongodb',
  'nodemailer',
  'pg',
  'postal-mime',
  'smtp-server',
  'ws',
];

/** Writes the files into a folder that lasts until the test ends, and links the servers' drivers there. */
export function projectWith(files: { readonly [name: string]: string }): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'stormglass-timelines-')));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  installPackage(folder, ...packages);
  return folder;
}
