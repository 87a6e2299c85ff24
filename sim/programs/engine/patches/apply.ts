/**
 * Applies the patches to Node's source. They undo what differs between its versions, because a seed has the
 * same run on all of them.
 */
import { withLf } from '../../../platform/line-ends.ts';
import { isInRange, runningVersion } from '../../../platform/node-version.ts';
import { refuseNode } from '../binding-refusals.ts';
import type { Sources } from '../internals.ts';
import { internals } from '../internals.ts';
import { sourceOf } from '../own-modules.ts';
import { childProcessPatches } from './child-process.ts';
import { fsPatches } from './fs.ts';
import { http2Patches } from './http2.ts';
import { networkPatches } from './network.ts';
import type { Patch } from './patch.ts';

/** @forTests */
export const patches: readonly Patch[] = [
  ...fsPatches,
  ...childProcessPatches,
  ...networkPatches,
  ...http2Patches,
];

/**
 * The source of one of Node's modules, with its patches.
 * @throws CannotRun if a patch for this version does not match
 */
export function patchedSource(id: string, sources = internals().sources, version = runningVersion): string {
  // Node for Windows has other line ends.
  let source = withLf(sources[id] ?? '');
  for (const [module, name, versions, text, replacement, times = 1] of patches) {
    if (sourceOf(module, sources) !== id) continue;
    if (countOf(text, source) < times && versions.some((range) => isInRange(version, range)))
      refuseNode(`the patch "${name}" does not match its module node:${id}`);
    source = source.replace(text, replacement);
  }
  return source;
}

function countOf(text: RegExp, source: string): number {
  return text.global ? (source.match(text)?.length ?? 0) : Number(text.test(source));
}

/** @throws CannotRun if a patch for this version of Node does not match */
export function checkPatches(sources: Sources = internals().sources, version = runningVersion): void {
  for (const id of new Set(patches.map(([module]) => sourceOf(module, sources))))
    patchedSource(id, sources, version);
}
