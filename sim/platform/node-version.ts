/** Versions of Node, and ranges of them. */
import process from 'node:process';

/** The Node that runs Stormglass: `22.12.0`. */
export const runningVersion = process.versions.node;

/**
 * Versions from `from` to `to`, both included. A missing part stands for any: `['22.12', '24']` includes
 * 24.9.0. Without `to`: all later ones.
 */
export type VersionRange = readonly [from: string, to?: string];

/** Negative if `a` is older. It compares only the parts that both have, so `22` equals `22.12.0`. */
export function compareVersions(a: string, b: string): number {
  const others = b.split('.');
  const differences = a.split('.').map((part, i) => parseInt(part, 10) - parseInt(others[i] ?? part, 10));
  return differences.find((difference) => difference !== 0) ?? 0;
}

export function isInRange(version: string, [from, to]: VersionRange): boolean {
  return compareVersions(version, from) >= 0 && (to === undefined || compareVersions(version, to) <= 0);
}
