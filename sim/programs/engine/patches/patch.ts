/** A change to the source of one of Node's modules. */
import type { VersionRange } from '../../../platform/node-version.ts';

/**
 * On the `versions` that it names, a patch must find its text. They are measured, and cover the supported
 * versions only. On other versions a patch applies if it finds its text.
 */
export type Patch = readonly [
  module: string,
  name: string,
  versions: readonly VersionRange[],
  text: RegExp,
  replacement: string,
  /** How often it must find the text; default 1. */
  times?: number,
];

/**
 * Each of these versions and the later ones of its major version. The last range stays open for later major
 * versions.
 */
export function since(...firsts: string[]): VersionRange[] {
  return firsts.map((first, i) => (i === firsts.length - 1 ? [first] : [first, first.split('.')[0]!]));
}

export const always = since('20.19', '22.12', '24.11', '26.10');
