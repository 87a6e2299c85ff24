/**
 * Refuses a Node on which programs would not run as they should, before the first of them runs. Its failures
 * would look like theirs.
 */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { cacheFolder, checkEngine, readEntry, writeEntry } from '../../../sim/programs/index.ts';
import { isSupported, unsupportedNode } from '../../../sim/platform/supported-nodes.ts';
import { ownFile } from '../../engine/input/own-files.ts';

/** The test takes a second or two. This limit ends one that hangs. */
const TEST_MS_MAX = 120_000;

let isTrusted = false;

/** @throws CannotRun `UNSUPPORTED_NODE` */
export function checkNode(): void {
  if (isTrusted) return;
  checkEngine();
  const problem = isSupported() ? null : rememberedSelfTest();
  if (problem !== null) throw unsupportedNode(`the self-test of Stormglass failed: ${problem}`);
  trustNode();
}

/** The self-test itself calls this. */
export function trustNode(): void {
  isTrusted = true;
}

/** @returns what went wrong; null if nothing did */
function rememberedSelfTest(): string | null {
  const main = fileURLToPath(ownFile('scenarios/programs/self-test/main'));
  const folder = cacheFolder(process.cwd());
  const entry = folder && join(folder, `self-test-${keyOf(main)}`);
  const known = entry === null ? undefined : readEntry(entry);
  if (known !== undefined) return known.toString() || null;
  const { status, signal, stdout, stderr, error } = spawnSync(process.execPath, [main], {
    encoding: 'utf8',
    timeout: TEST_MS_MAX,
  });
  // A busy machine or Ctrl-C says nothing about this Node, so these are not remembered.
  if (error !== undefined) return `it did not end (${error.message})`;
  if (signal !== null) return `it ended with ${signal}`;
  const problem =
    status === 0 ? null : stdout || (/^\w*Error.*/m.exec(stderr)?.[0] ?? `it ended with exit code ${status}`);
  if (entry !== null) writeEntry(entry, problem ?? '');
  return problem;
}

/**
 * Changes with Node, with its options, and with the build of Stormglass, whose chunks the test names by their
 * hashes.
 */
function keyOf(main: string): string {
  const { size, mtimeMs } = statSync(process.execPath);
  const node = [process.versions.node, process.execPath, size, mtimeMs, process.env['NODE_OPTIONS']];
  return createHash('sha256')
    .update(JSON.stringify(node))
    .update(readFileSync(main))
    .digest('hex')
    .slice(0, 32);
}
