/** Applies the patches to the source of Node's library. */
import { withLf } from '../../../platform/line-ends.ts';
import { compareVersions, runningVersion } from '../../../platform/node-version.ts';
import { defaultNode } from '../../program/seen-node.ts';
import { refuseNode } from '../binding-refusals.ts';
import type { Sources } from '../internals.ts';
import { internals } from '../internals.ts';
import { sourceOf } from '../own-modules.ts';
import { ofLaterReleases } from './later-releases.ts';
import { imitating } from './older-versions.ts';
import type { Patch } from './patch.ts';
import { forFaults, forIsolation } from './simulation.ts';

/**
 * The patches for a program that sees this major version of Node.
 * @forTests
 */
export function patchesFor(major: number): readonly Patch[] {
  return [...forFaults, ...forIsolation, ...ofLaterReleases, ...imitating(major)].filter(
    ({ since }) => since === undefined || compareVersions(runningVersion, since) >= 0,
  );
}

/**
 * The source of one of Node's modules, for a program that sees this major version.
 * @throws CannotRun if a patch does not match
 */
export function patchedSource(id: string, major: number, sources: Sources = internals().sources): string {
  // Node for Windows has other line ends.
  let source = withLf(sources[id] ?? '');
  for (const { module, name, find, put, times = 1 } of patchesFor(major)) {
    if (sourceOf(module, sources) !== id) continue;
    if ((source.match(find)?.length ?? 0) < times)
      refuseNode(`the patch "${name}" does not match its module node:${id}`);
    source = source.replace(find, put);
  }
  return source;
}

/** @throws CannotRun if a patch for the default version of Node does not match */
export function checkPatches(): void {
  const { major } = defaultNode;
  for (const id of new Set(patchesFor(major).map(({ module }) => sourceOf(module)))) patchedSource(id, major);
}
