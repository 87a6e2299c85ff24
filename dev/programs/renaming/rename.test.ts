import { expect, test } from 'vitest';
import { filesOf, newNamesOf, renameCode } from './rename.test-support.ts';
import { vocabularies } from './vocabularies.test-support.ts';
import type { Folder } from './vocabularies.test-support.ts';

const newNames = new Map(Object.entries({ add: 'delete', id: 'number', prices: 'search', user: 'log' }));

test.each([
  ['serve({ async add({ id, ...user }) {} });', 'serve({ async delete({ number: id, ...user }) {} });'],
  ['queue.add({ id }, data.id); // add', 'queue.add({ number: id }, data.number); // add'],
  ['get(`user:${id}`, `user${id}`, "user0");', 'get(`log:${id}`, `user${id}`, "user0");'],
  ['export const [add, look] = all;', 'export { add as delete, look as look }; const [add, look] = all;'],
  ["stub('./peer.mjs', { reads: ['POST /prices'] });", "stub('./peer.mjs', { reads: ['POST /search'] });"],
])('%s is renamed', (code, renamed) =>
  expect(renameCode(code, newNames, vocabularies.parties.kept)).toBe(renamed),
);

test.each(Object.keys(vocabularies) as Folder[])(
  '%s: each name gets its own, and no line moves',
  (folder) => {
    const lengthsOf = (texts: readonly string[]): number[] => texts.map((text) => text.split('\n').length);
    const originals = Object.values(filesOf(folder));
    for (const style of ['nonsense', 'misleading'] as const) {
      const names = newNamesOf(folder, style, '1');
      const renamed = Object.values(filesOf(folder, names));
      const words = new Set(renamed.join().match(/\w+/g));
      expect(new Set(names.values()).size).toBe(names.size);
      expect([...names].filter(([name, newName]) => name === newName || !words.has(newName))).toEqual([]);
      expect(lengthsOf(renamed)).toEqual(lengthsOf(originals));
    }
  },
);
