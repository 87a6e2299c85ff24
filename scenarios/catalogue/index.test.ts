import { expect, test } from 'vitest';
import { catalogue } from './index.ts';

test('every scenario is varied by its seed', () => {
  expect(catalogue.filter(({ scenario }) => scenario.spec?.vary !== true)).toEqual([]);
});

test.each([
  ['transfer-storm', 'caught-up-first'],
  ['corrupt-minority', 'repair-abstains'],
  ['any-lock-request', 'progress'],
  ['leader-crash', 'progress'],
])('%s has the checker %s once', (name, id) => {
  const { properties } = catalogue.find((entry) => entry.name === name)!.scenario;
  expect(properties.filter((one) => one.id === id)).toHaveLength(1);
});
