import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith } from '../../backends/init-app/project.test-support.ts';
import { addAgentsSection, hasAgentsSection } from './init-agents.ts';

const fileWith = (content: string | Buffer): string =>
  join(folderWith({ 'AGENTS.md': content }), 'AGENTS.md');

function newSection(): string {
  const path = join(folderWith({}), 'AGENTS.md');
  addAgentsSection(path);
  return readFileSync(path, 'utf8');
}

test('creates the file, with a section that tells an agent what to run and what not to', () => {
  expect(newSection()).toMatch(
    /^## Testing with Stormglass\n[^]*stormglass run --json[^]*Never run `stormglass accept`/,
  );
});

test.each([
  ['', '', '\n'],
  ['# Shop', '\n\n', '\n'],
  ['# Shop\n', '\n', '\n'],
  ['# Shop\n\n', '', '\n'],
  ['# Shop\r\nText', '\r\n\r\n', '\r\n'],
  ['# Shop\r\n\r\n', '', '\r\n'],
])('appends to %j once, with its line endings', (before, gap, newline) => {
  const path = fileWith(before);
  expect([hasAgentsSection(path), addAgentsSection(path)]).toEqual([false, true]);
  expect([hasAgentsSection(path), addAgentsSection(path)]).toEqual([true, false]);
  expect(readFileSync(path, 'utf8')).toBe(before + gap + newSection().replaceAll('\n', newline));
});

test('leaves a section that its owner has changed', () => {
  expect(addAgentsSection(fileWith('# Shop\n\n### Testing with Stormglass\n\nAsk Ann.\n'))).toBe(false);
});

test('keeps the bytes of a file in Latin-1, and refuses one in UTF-16', () => {
  const latin = fileWith(Buffer.from('# Café\n', 'latin1'));
  addAgentsSection(latin);
  expect(readFileSync(latin, 'latin1')).toBe(`# Café\n\n${newSection()}`);
  const wide = fileWith(Buffer.from('# Shop\n', 'utf16le'));
  expect(() => addAgentsSection(wide)).toThrow('UTF-16');
  expect(readFileSync(wide, 'utf16le')).toBe('# Shop\n');
});

test('says why it cannot read the file, but only if it should change it', () => {
  const path = join(folderWith({ 'AGENTS.md/inside': '' }), 'AGENTS.md');
  expect(hasAgentsSection(path)).toBe(false);
  expect(() => addAgentsSection(path)).toThrow('EISDIR');
});
