import { constants } from 'node:os';
import util from 'node:util';
import { expect, test } from 'vitest';
import { errorsOfLinux } from './uv-errors.ts';
import { osConstants } from '../linux/numbers.ts';

test('errors of Windows and macOS get the numbers of Linux', () => {
  const real = new Map<number, [string, string]>([
    [-4058, ['ENOENT', 'missing']],
    [-61, ['ECONNREFUSED', 'refused']],
    [-4095, ['EOF', 'end']],
  ]);
  expect([...errorsOfLinux(real).keys()]).toEqual([-2, -111, -4095]);
});

test.runIf(process.platform === 'linux')('the tables are those of Node on Linux', () => {
  expect(errorsOfLinux(util.getSystemErrorMap())).toEqual(util.getSystemErrorMap());
  expect(JSON.stringify(osConstants)).toBe(JSON.stringify(constants));
});
