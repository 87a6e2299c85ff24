import { expect, test } from 'vitest';
import { findingIn, storedFinding } from './stored-finding.ts';

const common = { property: 'mine', message: 'It is wrong.', at: 1, seq: 1, nodes: [], evidence: [] };

test('the fields of a detail are stored beside those of the finding, and come back with their tag', () => {
  const finding = { ...common, detail: { kind: 'heard', heardKinds: ['voted'] } } as const;
  expect(storedFinding(finding)).toEqual({ ...common, heardKinds: ['voted'] });
  expect(findingIn(storedFinding(finding))).toEqual(finding);
});

test.each(['why so', null, { kind: 'mine', size: 2 }])("a user's own detail %j stays as it is", (detail) => {
  const finding = { ...common, detail };
  expect(findingIn(storedFinding(finding as never))).toEqual(finding);
});
