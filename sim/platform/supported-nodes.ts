/**
 * The versions of Node on which Stormglass was tested. On any other one, it tests itself before it runs a
 * program.
 */
import process from 'node:process';
import { CannotRun } from '../cannot-run.ts';
import { compareVersions, runningVersion } from './node-version.ts';

const supported = ['26.10', '26.15.1'] as const;

export function isSupported(): boolean {
  const [oldest, newest] = supported;
  return compareVersions(runningVersion, oldest) >= 0 && compareVersions(runningVersion, newest) <= 0;
}

/** @throws CannotRun for Bun and Deno, which say that they are Node, and for a Node that is too old */
export function checkRuntime(): void {
  const { bun, deno } = process.versions;
  const reason = "programs run on Node's own library";
  if (bun !== undefined) throw unsupportedNode(reason, `Bun ${bun}`);
  if (deno !== undefined) throw unsupportedNode(reason, `Deno ${deno}`);
  if (compareVersions(runningVersion, supported[0]) < 0) throw unsupportedNode('it is too old');
}

/** @param reason a sentence without its full stop */
export function unsupportedNode(reason: string, runtime = `Node ${runningVersion}`): CannotRun {
  return new CannotRun(
    'UNSUPPORTED_NODE',
    `${runtime} is not supported: ${reason}.`,
    `Use an official build of Node ${supported.join(' to ')}.`,
    reason,
  );
}
