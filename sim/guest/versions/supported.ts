/** The versions of Node on which Stormglass was tested. On any other one, it tests itself before it runs a program. */
import { CannotRun } from '../../cannot-run.ts';
import { runningVersion } from './version.ts';
import type { VersionRange } from './version.ts';

const supported: readonly VersionRange[] = [
  ['20.19', '20.20'],
  ['22.12', '22.24'],
  ['24.11', '24.24'],
  ['26.10', '26.15'],
];

/** @param reason a sentence without its full stop */
export function unsupportedNode(reason: string): CannotRun {
  const ranges = supported.map(([from, to]) => `${from} to ${to}`);
  return new CannotRun(
    'UNSUPPORTED_NODE',
    `Node ${runningVersion} is not supported: ${reason}.`,
    `Use an official build of Node ${ranges.slice(0, -1).join(', ')}, or ${ranges.at(-1)}.`,
  );
}
