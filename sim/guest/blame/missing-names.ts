/** Recognises the errors of a program that uses a name of Node which it does not find here, although its own Node has it. */
import process from 'node:process';
import { CannotRun } from '../../cannot-run.ts';
import { isHiddenGlobal } from '../globals/global-object.ts';
import { modules } from '../names/modules.ts';
import { isInVersion, verdictsOf } from '../names/verdicts.ts';
import type { SeenNode } from '../versions/seen.ts';
import { runningVersion } from '../versions/version.ts';

/** A module, or `globalThis`. */
type Use = readonly [holder: string, name: string];

/** Fields that show which global was undefined. */
const fields = {
  Temporal: /^(Now|Instant|Duration|Plain[A-Z]\w+|ZonedDateTime)$/,
  navigator: /^(userAgent|hardwareConcurrency)$/,
};

/**
 * @param message of an error of the engine
 * @param isFound whether the program finds a name
 * @returns null if the program would fail so on the version of Node that it sees
 */
export function missingName(
  message: string,
  seen: SeenNode,
  isFound: (...use: Use) => boolean,
): CannotRun | null {
  for (const [holder, name] of usesIn(message)) {
    const verdict = verdictsOf(holder).get(name);
    const isMeant =
      verdict === undefined ? isInThread(holder, name) : !seen.isNamed || isInVersion(verdict, seen);
    if (!isMeant || isFound(holder, name)) continue;
    const used = holder === 'globalThis' ? name : `node:${holder}.${name}`;
    if (verdict === undefined)
      return new CannotRun(
        'UNSUPPORTED',
        `Stormglass does not know ${used}, so programs do not find it`,
        'Leave it out in simulated runs.',
      );
    if (verdict.kind === 'absent')
      return new CannotRun('UNSUPPORTED', `${used} cannot be simulated`, 'Leave it out in simulated runs.');
    if (!isInVersion(verdict, seen))
      return new CannotRun(
        'UNSUPPORTED',
        `${used} needs Node ${verdict.since}, and programs see Node ${seen.version}`,
        `Name the version in the scenario: services({ … }, { node: ${verdict.since} }).`,
      );
    if (seen.isNamed && seen.major === parseInt(runningVersion, 10)) continue;
    return new CannotRun(
      'UNSUPPORTED',
      `${used} is not part of Node ${runningVersion}, which runs Stormglass`,
      'Run Stormglass on the version of Node that the program needs.',
    );
  }
  return null;
}

function isInThread(holder: string, name: string): boolean {
  // The real process may have `send`, because a test runner has started it.
  if (holder === 'process') return false;
  return holder === 'globalThis'
    ? isHiddenGlobal(name)
    : name in (process.getBuiltinModule(`node:${holder}`) ?? {});
}

/** What the message may be about. The engine quotes the program's text, or what it was compiled to: `(0 , _nodeFs.glob) is not a function`. */
function usesIn(message: string): readonly Use[] {
  const [, module, imported] =
    /^The requested module '(?:node:)?(.+)' does not provide an export named '(\w+)'/.exec(message) ?? [];
  if (module !== undefined) return [[module, imported!]];
  const [, field] = /^Cannot read properties of undefined \(reading '(\w+)'\)$/.exec(message) ?? [];
  if (field !== undefined)
    return Object.entries(fields).flatMap(([name, known]): Use[] =>
      known.test(field) ? [['globalThis', name]] : [],
    );
  const [, qualifier = '', name] =
    /^(?:\(0 ?, )?(?:([\w$.()]+)\.)?(\w+)\)? is not (?:defined|a function|a constructor)/.exec(message) ?? [];
  if (name === undefined) return [];
  if (/^(|global|globalThis)$/.test(qualifier)) return [['globalThis', name]];
  const words = qualifier.split(/[^a-zA-Z0-9]+|(?=[A-Z])/).map((word) => word.toLowerCase());
  return Object.keys(modules)
    .filter((holder) =>
      holder === 'fs/promises'
        ? /^fs|promises/i.test(qualifier)
        : holder.split('_').every((word) => words.includes(word)),
    )
    .map((holder) => [holder, name]);
}
