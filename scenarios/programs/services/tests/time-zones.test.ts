import { expect, test } from 'vitest';
import { folderWith } from '../../../../sim/programs/harness.test-support.ts';
import { services } from '../services.ts';

test('a TZ that names no zone is refused by name', () => {
  const app = { run: './app.mjs', env: { TZ: 'Europe/Atlantis' } };
  expect(() => services({ app }, { from: folderWith({ 'app.mjs': '' }) })).toThrow(
    `TZ of "app" names no time zone; got 'Europe/Atlantis'`,
  );
});
