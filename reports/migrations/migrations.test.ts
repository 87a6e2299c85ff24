/** The steps for which no stored file in `dev/released/` has a case. */
import { expect, test } from 'vitest';
import { isOutdated } from './known-entries.ts';
import { reshapeRepro } from './repro.ts';
import { reshapeResult } from './result.ts';

const reproOf = (version: string, plan: object, more: object = {}) =>
  reshapeRepro({ schema: 1, version, plan, violation: { property: 'p', rule: 'r' }, ...more });
const scenarioOf = (scenario: object) =>
  (reshapeResult({ schema: 6, scenarios: [scenario] }) as { scenarios: object[] }).scenarios[0];

test('a trial of 0.5.0 gets its kind, and the masks of its secrets move with their texts', () => {
  const trial = { case: { requests: [{ body: '${KEY}' }] }, schedule: { type: 'order' } };
  const masks = { '/plan/trials/trial/case/requests/0/body': [1], '/plan/trials/usual/0': [2] };
  expect(reproOf('0.5.0', { trials: { type: 'trial', usual: ['${KEY}'], trial } }, { masks })).toMatchObject({
    plan: {
      trials: {
        trial: {
          kind: 'half-done',
          case: { parties: [{ body: '${KEY}' }], usual: ['${KEY}'] },
          schedule: { type: 'whole' },
        },
      },
    },
    masks: { '/plan/trials/trial/case/parties/0/body': [1], '/plan/trials/trial/case/usual/0': [2] },
  });
});

test.each([
  ['0.8.0', ['0123456789ab'], { property: 'p', rule: 'r' }],
  ['0.8.0', [], undefined],
  ['0.9.0', ['0123456789ab'], undefined],
  ['0.10.0', ['0123456789ab'], undefined],
])('a repro of %s that goes past %j seeks a finding like %j', (version, past, like) => {
  expect(reproOf(version, { seeks: { property: 'p', past } })).toHaveProperty('plan.seeks', {
    property: 'p',
    past,
    like,
  });
});

test.each([
  ['0.6.0', 'a.ts:22', true],
  ['0.6.0', 'a.js:22', undefined],
  ['0.7.0', 'a.ts:22', undefined],
])('a timer of a baseline of %s at %s has inexact lines: %s', (version, place, hasInexactLines) => {
  const clients = [{ afterwards: { baseline: { background: [{ kind: 'timer', place }] } } }];
  expect(reproOf(version, { clients })).toHaveProperty('plan.clients.0.afterwards.baseline.background', [
    { kind: 'timer', place, hasInexactLines },
  ]);
});

test('a refused write of 0.7.0 gets its fields', () => {
  const fields = { route: 'POST /boats', cause: 'role', message: '403 No', line: 'app.js:9', rank: 0 };
  expect(
    scenarioOf({ counters: { 'discovered-refused': { 'role: POST /boats: 403 No (app.js:9)': 0 } } }),
  ).toHaveProperty(['counters', 'discovered-requests'], { [JSON.stringify(fields)]: 0 });
});

test.each([
  ['', { reason: 'no-request' }],
  ['lost-folder', { reason: 'lost-folder' }],
  ['n2 lacks an entry.', { reason: 'near-miss', nearMiss: 'n2 lacks an entry.' }],
])('the near miss %j becomes the second run %j', (nearMiss, secondRun) => {
  expect(scenarioOf({ told: [{ nearMiss, smallest: { nearMiss } }] })).toHaveProperty('told', [
    { secondRun, smallest: { secondRun } },
  ]);
});

test("a card's violation gets the row of its seed, unless it names one", () => {
  const card = { rows: [{ id: 'calm' }, { id: 'pauses' }] };
  expect(scenarioOf({ card, violations: [{ seed: 4 }, { seed: 4, row: 'calm' }] })).toMatchObject({
    violations: [{ row: 'pauses' }, { row: 'calm' }],
  });
});

test.each([
  ['without a format', { fingerprintFormat: undefined }, '0.5.0', {}, true],
  ['of 0.6.0 in JavaScript', {}, '0.6.0', {}, false],
  ['of 0.6.0 in TypeScript', { place: 'own.ts:7' }, '0.6.0', {}, true],
  ['of 0.6.0 in a package', { place: 'pg/client.js:7' }, '0.6.0', {}, true],
  ['that was upgraded', { place: 'own.ts:7', upgraded: 'true' }, '0.6.0', {}, false],
  ['of 0.9.0 whose disk can lose a folder', {}, '0.9.0', { reordersNames: true }, true],
  ['of 0.10.0 on that disk', {}, '0.10.0', { reordersNames: true }, false],
])('whether a known finding %s is outdated', (_, more, version, disk, expected) => {
  const entry = { place: 'own.js:7', fingerprintFormat: '2', ...more };
  const repro = { version, plan: { world: { disk, hostNames: ['api'] } }, violation: {} };
  expect(isOutdated(entry, repro, (file) => file.startsWith('own.'))).toBe(expected);
});
