import { expect, test } from 'vitest';
import type { Case, PlannedCall } from '../plan/trial.ts';
import { editsNeeded } from './needed-edits.ts';

test('a short walk may lack the call that has given a value', () => {
  const walk = [{ index: 4, op: { f: 'pay', title: 'an admin', $edit: {} } }] as unknown as PlannedCall[];
  const links = [2, 4].map((place) => ['token', place]);
  const given = { start: { call: 4, then: [] }, parties: [], links } as unknown as Case;
  expect(editsNeeded(walk, given)).toEqual(['an admin']);
});
