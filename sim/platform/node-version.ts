/** Versions of Node. */
import process from 'node:process';

/** The Node that runs Stormglass: `22.12.0`. */
export const runningVersion = process.versions.node;

/** Negative if `a` is older. It compares only the parts that both have, so `22` equals `22.12.0`. */
export function compareVersions(a: string, b: string): number {
  const others = b.split('.');
  const differences = a.split('.').map((part, i) => parseInt(part, 10) - parseInt(others[i] ?? part, 10));
  return differences.find((difference) => difference !== 0) ?? 0;
}
