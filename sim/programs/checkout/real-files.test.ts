import { renameSync, statSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith } from '../harness.test-support.ts';
import { realFile } from './real-files.ts';

test('a file that is replaced by one of the same size and time is read again', () => {
  const folder = folderWith({ old: '##/bin/sh', new: '#!/bin/sh' });
  const [file, next] = [join(folder, 'old'), join(folder, 'new')];
  for (const path of [file, next]) utimesSync(path, 1_000, 1_000);
  expect(realFile(file, statSync(file), file).isExecutable).toBe(false);
  renameSync(next, file);
  expect(realFile(file, statSync(file), file).isExecutable).toBe(true);
});
