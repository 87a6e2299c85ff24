/** A module that does not load is the program's mistake only if Node cannot load it either. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { CannotRun } from '../../cannot-run.ts';
import { ownWork } from '../../heartbeat.ts';
import { isSpelled } from '../checkout/spelling.ts';
import { framesIn } from '../errors/stack.ts';
import { codeOf } from '../load/code.ts';
import { missingOf } from '../load/resolve.ts';
import { outside } from '../program/current.ts';
import type { Guest } from '../program/guest.ts';

const NEXT =
  'Report this as a bug of Stormglass. Until then, run a build of the program, or replace the module with `modules`.';

/** By file. A program in a crash loop has the same error again and again. */
const compiledByNode = new Map<string, boolean>();

/** Null: Node fails, too. The message has no full stop. */
export function causeInLoader(guest: Guest, error: Error): CannotRun | null {
  const what = error instanceof SyntaxError ? notCompiled(guest, error) : notResolved(guest, error);
  return what === null ? null : new CannotRun('UNSUPPORTED', what, NEXT);
}

function notCompiled(guest: Guest, { message, stack }: Error): string | null {
  const shown = /^at (.+?\.[cm]?js):\d+(:\d+)?$/.exec(framesIn(stack)[0] ?? '')?.[1];
  const file = realFile(guest, shown);
  if (file === undefined || holds(() => codeOf(file) !== undefined)) return null;
  const isValid =
    compiledByNode.get(file) ?? holds(() => spawnSync(process.execPath, ['--check', file]).status === 0);
  compiledByNode.set(file, isValid);
  return isValid ? `Stormglass cannot compile this file, although Node can (${message})` : null;
}

function notResolved(guest: Guest, error: Error): string | null {
  const { code, requireStack } = error as { code?: unknown; requireStack?: readonly string[] };
  // Programs do not see the absolute paths of the real machine, on purpose.
  const name = /^Cannot find module '([^/].*)'/.exec(error.message)?.[1];
  // For a package that is not installed, Node would look in the NODE_PATH of this command.
  if (missingOf(error)?.package !== null || code !== 'MODULE_NOT_FOUND' || name === undefined) return null;
  const parent = realFile(guest, requireStack?.[0]);
  if (parent === undefined) return null;
  return holds(() => isSpelled(createRequire(parent).resolve(name)))
    ? `Stormglass cannot find the module "${name}", although Node can`
    : null;
}

function realFile({ machine }: Guest, shown: string | undefined): string | undefined {
  return shown === undefined
    ? undefined
    : machine.project.mounts.places(shown).find((one) => existsSync(one));
}

/** False if it throws. */
function holds(test: () => boolean): boolean {
  let result = false;
  try {
    outside(() => {
      result = ownWork(test);
    })();
  } catch {
    return false;
  }
  return result;
}
