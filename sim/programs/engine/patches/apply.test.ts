import { expect, test } from 'vitest';
import { isInRange, runningVersion } from '../../../platform/node-version.ts';
import { checkPatches, patchedSource, patches } from './apply.ts';
import { internals } from '../internals.ts';
import { sourceOf } from '../own-modules.ts';

const { sources } = internals();
const forThisNode = patches.filter(([, , versions]) =>
  versions.some((one) => isInRange(runningVersion, one)),
);

test('the patches match the Node that runs the tests', () => {
  expect(() => checkPatches()).not.toThrow();
});

test('each patch that misses one place is refused by name', () => {
  for (const [module, name, , text] of forThisNode) {
    const id = sourceOf(module);
    const first = new RegExp(text.source, text.flags.replace('g', ''));
    const source = sources[id]!.replaceAll('\r\n', '\n').replace(
      first,
      (found) => `${found[0]}#${found.slice(1)}`,
    );
    expect(() => checkPatches({ ...sources, [id]: source }), name).toThrow(
      expect.objectContaining({
        code: 'UNSUPPORTED_NODE',
        message: `Node ${runningVersion} is not supported: the patch "${name}" does not match its module node:${id}.`,
      }),
    );
  }
});

test('a patch must match on later versions, and need not match on versions that it does not name', () => {
  expect(() => checkPatches({}, '31.0.0')).toThrow('does not match its module node:fs');
  expect(() => checkPatches({}, '23.11.1')).not.toThrow();
});

test('the line ends of Node for Windows change nothing', () => {
  for (const id of new Set(patches.map(([module]) => sourceOf(module))))
    expect(patchedSource(id, { ...sources, [id]: sources[id]!.replace(/\r?\n/g, '\r\n') })).toBe(
      patchedSource(id),
    );
});
