import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { projectNode } from './project-node.ts';

test.each([
  [{}, 24, null],
  [{ '.nvmrc': 'v22.14.0\r\n' }, 22, '.nvmrc'],
  [{ '.nvmrc': '# ours\nlts/jod' }, 22, '.nvmrc'],
  [{ '.nvmrc': 'lts/*' }, 24, null],
  [{ '.node-version': '26', 'package.json': '{ "engines": { "node": ">=20" } }' }, 26, '.node-version'],
  [{ '.tool-versions': 'python 3.12\nnodejs 22.1.0\n' }, 22, '.tool-versions'],
  [{ 'package.json': '{ "engines": { "node": ">= 22.12 <25" } }' }, 22, 'package.json'],
  [{ 'package.json': '{ "engines": { "node": "^18" } }' }, 20, 'package.json'],
  [{ 'package.json': '{ "engines": { "node": "*" }, "volta": { "node": "22.3.0" } }' }, 22, 'package.json'],
  [{ '../.nvmrc': '22', 'package.json': '{}' }, 22, '.nvmrc'],
])('a project with %j runs on Node %i', (files, major, file) => {
  const root = mkdtempSync(join(tmpdir(), 'project-node-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const folder of ['.git', 'shop']) mkdirSync(join(root, folder));
  for (const [path, text] of Object.entries(files)) writeFileSync(join(root, 'shop', path), text);
  expect(projectNode(join(root, 'shop'), '24.11.0')).toEqual({ major, file });
});
