/** Users decide by the table of releases whether seeds keep their meaning, and whether they can roll back. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderFormat } from '../../core/host/folder/data-folder.ts';
import { resultSchemaVersion } from '../../reports/result/schema-versions.ts';
import { root } from '../../scenarios/cli/tests/installed-package.test-support.ts';
import { seedEpoch } from '../../scenarios/engine/author/draw-plan.ts';

const read = (file: string): string => readFileSync(join(root, file), 'utf8');

test('the newest row of the table of releases agrees with the code', () => {
  const [row = ''] = /^\| \d+\.\d+\.\d+ .*/m.exec(read('CHANGELOG.md')) ?? [];
  const [, release, , epoch, results, folders = ''] = row.split('|').map((cell) => cell.trim());
  // The row must name its highest format, because "as the release before" would hide a new one.
  const formats = [...folders.matchAll(/format (\d+)/g)].map(([, format]) => Number(format));
  expect({ release, epoch, results, format: Math.max(...formats) }).toEqual({
    release: (JSON.parse(read('package.json')) as { version: string }).version,
    epoch: String(seedEpoch),
    results: `schema ${resultSchemaVersion}`,
    format: folderFormat,
  });
});
