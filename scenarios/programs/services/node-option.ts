/** The option `node` of `services()`. */
import { inspect } from 'node:util';
import type { SeenNode } from '../../../sim/programs/index.ts';
import { namedNode, defaultNode } from '../../../sim/programs/index.ts';
import { compareVersions, runningVersion } from '../../../sim/platform/node-version.ts';
import { ScenarioError } from '../../engine/input/scenario-error.ts';

/** @throws ScenarioError if it is no version, or one that the running Node cannot stand for */
export function nodeOption(given: unknown, running = runningVersion): SeenNode {
  if (given === undefined) return defaultNode;
  // The number 22.10 would be 22.1.
  const text = typeof given === 'string' || Number.isInteger(given) ? String(given).replace(/^v/, '') : '';
  const major = parseInt(running, 10);
  if (!/^\d+(\.\d+){0,2}$/.test(text))
    throw new ScenarioError(
      `services(): node must be a version of Node; got ${inspect(given)}.`,
      `Write node: ${major}, or node: '${running}'.`,
    );
  if (compareVersions(text, '20') < 0)
    throw new ScenarioError(
      `services(): programs cannot see Node ${text}; the oldest version is 20.`,
      'Write node: 20.',
    );
  if (compareVersions(text, running) > 0)
    throw new ScenarioError(
      `services(): the programs are to see Node ${text}, but Stormglass runs on Node ${running}.`,
      `Run it on Node ${text} or newer, or write node: ${major}.`,
    );
  return namedNode(text);
}
