import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { isAwaitHelper } from './source-lines.ts';

const folder = mkdtempSync(join(tmpdir(), 'stormglass-helpers-'));
afterAll(() => rmSync(folder, { recursive: true }));

test.each([
  ['bundle.js', '    __awaiter = function (thisArg) {', '    };', [2, 3, 4]],
  ['module.js', 'export function __generator(thisArg) {', '}', [2, 3, 4]],
  ['caller.js', '    __awaiter(this, function* () {', '    });', []],
])('the lines of %s that only stand for await', (name, head, end, expected) => {
  const file = join(folder, name);
  const lines = ['// A library.', head, '        step();', end, 'other();'];
  writeFileSync(file, lines.join('\n'));
  expect([1, 2, 3, 4, 5].filter((line) => isAwaitHelper({ file, line }))).toEqual(expected);
});
