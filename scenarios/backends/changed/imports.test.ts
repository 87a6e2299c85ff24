import { expect, test } from 'vitest';
import { namedBy } from './imports.ts';

const others: Record<string, string> = {
  '/r/src/limits/index.ts': "export * from './lock.js';",
  '/r/src/limits/lock.ts': '',
  '/r/src/busy.js': '',
  '/r/src/jobs/mail.js': '',
  '/r/packages/shared/src/index.ts': '',
  '/r/web/busy.js': '',
  '/r/sql/spend.sql': '',
};

test.each([
  ["import { Ms } from './limits';", 'src/limits/index.ts src/limits/lock.ts'],
  ["import { Ms } from '@/limits/lock';", 'src/limits/lock.ts'],
  ["import { Ms } from '@shop/shared';", 'packages/shared/src/index.ts'],
  ["if (isBusy) await import('./busy.js');", 'src/busy.js'],
  ['require(`./jobs/${name}`);', 'src/jobs/mail.js'],
  [
    "require(join(__dirname, 'busy'));",
    'src/limits/index.ts src/limits/lock.ts src/busy.js src/jobs/mail.js',
  ],
  ["readFileSync(join(folder, 'spend.sql'));", 'sql/spend.sql'],
  ["import type { Lock } from './limits'; import express from 'express';", ''],
])('%s names %s', (text, expected) => {
  const named = namedBy(['/r/src/main.ts'], Object.keys(others), (file) => others[file] ?? text);
  expect([...named].slice(1).join(' ').replaceAll('/r/', '')).toBe(expected);
});
