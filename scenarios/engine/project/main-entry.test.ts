import { expect, test } from 'vitest';
import { importsOnly } from './main-entry.ts';
import { fileOfEntry } from './own-modules.ts';

const whole = await import(fileOfEntry('scenarios/index').href);
const part = await import(fileOfEntry('scenarios/protocol-exports').href);

test('each export for protocols is the one of the main entry', () => {
  for (const [name, value] of Object.entries(part)) expect(Reflect.get(whole, name), name).toBe(value);
});

test.each([
  ["import { scenario, crashes as c, type Model } from 'stormglass';", true],
  ["import type { Service } from 'stormglass';\nimport { kv } from 'stormglass/properties';", true],
  ["import { scenario, services } from 'stormglass';", false],
  ["import * as all from 'stormglass';", false],
  ["export { scenario } from 'stormglass';", false],
  ['const { services } = await import(`stormglass`);', false],
])('%s needs only those: %s', (source, expected) => {
  expect(importsOnly(source, part)).toBe(expected);
});
