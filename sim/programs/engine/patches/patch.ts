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

/** This version of Node, and all later ones. */
export function since(first: string): VersionRange[] {
  return [[first]];
}

export const always = since('26.10');
