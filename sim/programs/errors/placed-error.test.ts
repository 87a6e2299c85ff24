import { expect, test } from 'vitest';
import { briefMessage, PlacedError, withEarlier } from './placed-error.ts';

const refusal = (place: string | null, what: string) =>
  new PlacedError('UNSUPPORTED', { program: 'api', place }, `${what} cannot be simulated.`, `Avoid ${what}.`);

const addon = refusal('/shop/node_modules/@img/sharp/load.js:3', 'an addon');

test('a brief message keeps a place in the user’s files, and omits one in a package', () => {
  const errors = [refusal('/shop/api.ts:7', 'a download'), refusal(null, 'a download'), addon];
  expect(errors.map(briefMessage)).toEqual([
    'api (/shop/api.ts:7): a download cannot be simulated.',
    'api: a download cannot be simulated.',
    'api: an addon cannot be simulated.',
  ]);
});

test('the second refusal of a package is reported after its first, with the advice for the first', () => {
  const download = refusal('/shop/node_modules/@img/sharp/install.js:9', 'a download');
  expect(withEarlier(download, [addon])).toMatchObject({
    message: `${addon.message} @img/sharp caught that, and met the next limit: a download cannot be simulated.`,
    next: 'Avoid an addon.',
  });
});

test.each(['/shop/node_modules/@img/other/index.js:1', '/shop/api.ts:7', null])(
  'a refusal at %s is unrelated to that of another package',
  (place) => {
    const download = refusal(place, 'a download');
    expect(withEarlier(download, [addon])).toBe(download);
  },
);
