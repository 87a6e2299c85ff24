import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

test('the built command catches a replica that ignores its removal, and changes no source', () => {
  const file = 'core/raft/election.ts';
  const source = readFileSync(file, 'utf8');
  const line = source.split('\n').findIndex((text) => text.includes('function onRemoved')) + 1;
  const args = ['dist/dev/mutants/main.js', '--seeds', '1', '--only', `${file}:${line}`];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  expect(stdout).toContain('by removed-retires in');
  expect(readFileSync(file, 'utf8')).toBe(source);
});
