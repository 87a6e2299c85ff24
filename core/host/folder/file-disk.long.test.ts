import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { FileDisk } from './file-disk.ts';

test('the real disk reads a file of more than 2 GiB', () => {
  const root = mkdtempSync(join(tmpdir(), 'stormglass-disk-'));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  const disk = new FileDisk(root, () => {});
  const file = disk.create('sparse');
  disk.truncate(file, 2 ** 31);
  disk.append(file, Uint8Array.of(7), 1);
  expect(disk.read(file, 0, disk.size(file))[2 ** 31]).toBe(7);
  disk.close(file);
});
