import { expect, test } from 'vitest';
import { runningVersion } from '../../../platform/node-version.ts';
import { patchedSource, patchesFor } from './apply.ts';
import { internals } from '../internals.ts';
import { sourceOf } from '../own-modules.ts';

const { sources } = internals();
const all = patchesFor(20);

test.each([20, 22, 24, 26])('the patches for Node %i match the Node that runs the tests', (major) => {
  for (const { module } of patchesFor(major))
    expect(patchedSource(sourceOf(module), major)).not.toBe(sources[sourceOf(module)]);
});

test('each patch that misses one place is refused by name', () => {
  for (const { module, name, find } of all) {
    const id = sourceOf(module);
    const source = sources[id]!.replaceAll('\r\n', '\n').replace(
      find,
      (found) => `${found[0]}#${found.slice(1)}`,
    );
    expect(() => patchedSource(id, 20, { ...sources, [id]: source }), name).toThrow(
      expect.objectContaining({
        code: 'UNSUPPORTED_NODE',
        message: `Node ${runningVersion} is not supported: the patch "${name}" does not match its module node:${id}.`,
      }),
    );
  }
});

test('the line ends of Node for Windows change nothing', () => {
  for (const id of new Set(all.map(({ module }) => sourceOf(module))))
    expect(patchedSource(id, 20, { ...sources, [id]: sources[id]!.replace(/\r?\n/g, '\r\n') })).toBe(
      patchedSource(id, 20),
    );
});
