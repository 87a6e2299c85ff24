/**
 * Recognises the errors of a program that uses a name of Node which it does not find here, although its own
 * Node has it.
 */
import process from 'node:process';
import { CannotRun } from '../../cannot-run.ts';
import { runningVersion } from '../../platform/node-version.ts';
import { isHiddenGlobal } from '../environment/global-object.ts';
import { verdictsOf } from '../names/verdicts.ts';
import type { SeenNode } from '../program/seen-node.ts';
import type { Use } from './undefined-uses.ts';

const LEAVE_OUT = 'Leave it out in simulated runs.';

/**
 * @param uses what may have been undefined
 * @param isFound whether the program finds a name
 * @returns null if the program would fail so on the version of Node that it sees
 */
export function missingName(
  uses: readonly Use[],
  seen: SeenNode,
  isFound: (...use: Use) => boolean,
): CannotRun | null {
  for (const [holder, name] of uses) {
    const words = whyMissing(holder, name, seen);
    if (words !== null && !isFound(holder, name)) return new CannotRun('UNSUPPORTED', ...words);
  }
  return null;
}

function whyMissing(holder: string, name: string, seen: SeenNode): [message: string, next: string] | null {
  const verdict = verdictsOf(holder).get(name);
  const used = holder === 'globalThis' ? name : `node:${holder}.${name}`;
  if (verdict === undefined)
    return isInThread(holder, name)
      ? [`Stormglass does not know ${used}, so programs do not find it`, LEAVE_OUT]
      : null;
  if (verdict.since > seen.major) return null;
  if (verdict.kind === 'absent') return [`${used} cannot be simulated`, LEAVE_OUT];
  const wasRemoved = verdict.since < seen.major && seen.major === parseInt(runningVersion, 10);
  if (wasRemoved) return null;
  if (used === 'Temporal')
    return [
      `this build of Node ${runningVersion} was made without Temporal`,
      'Run Stormglass on a build from nodejs.org, which has it.',
    ];
  return [
    `${used} is not part of Node ${runningVersion}, which runs Stormglass`,
    'Run Stormglass on the version of Node that the program needs.',
  ];
}

function isInThread(holder: string, name: string): boolean {
  // The real process may have `send`, because a test runner has started it.
  if (holder === 'process') return false;
  return holder === 'globalThis'
    ? isHiddenGlobal(name)
    : name in (process.getBuiltinModule(`node:${holder}`) ?? {});
}
