import { expect, test } from 'vitest';
import { projectWith } from '../../../dev/build/folders.ts';
import { withVariables } from './variables.ts';

const folder = () =>
  projectWith({ '.env': 'PORT=7000\nEMPTY=', 'a.env': 'URL=a:${PORT}\nID=a', 'bad.env': 'A=${B' });
const replica = { run: 'x.js', envFiles: ['a.env'], args: ['${ID}', '$$1'], env: { AT: ':${PORT}${EMPTY}' } };

test('with interpolateFrom, variables are replaced as in Compose', () => {
  expect(withVariables('a', replica, folder(), ['.env'])).toEqual({
    run: 'x.js',
    args: ['a', '$1'],
    env: { URL: 'a:7000', ID: 'a', AT: ':7000' },
  });
});

test('without it, a dollar sign means nothing', () => {
  expect(withVariables('a', replica, folder(), undefined)).toMatchObject({
    args: replica.args,
    env: { URL: 'a:${PORT}', ...replica.env },
  });
});

test.each([
  [[], '":${PORT}${EMPTY}" of "a" needs PORT, EMPTY, which no file sets'],
  [['none.env'], 'none.env of interpolateFrom cannot be read (ENOENT)'],
  [['bad.env'], 'bad.env:1: the value of A has a "${" without its "}"'],
])('interpolateFrom: %j is refused', (files, message) => {
  expect(() => withVariables('a', replica, folder(), files)).toThrow(message);
});
