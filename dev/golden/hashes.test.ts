import { describe, expect, test } from 'vitest';
import { catalogue } from '../../scenarios/catalogue/index.ts';
import { committed, committedRuns, testCommittedRuns } from './hashes.test-support.ts';
import { differences, planHashes } from './hashes.ts';

describe('the committed hashes', () => {
  // A difference means that old seeds now have other plans: raise seedEpoch, explain it in CHANGELOG.md, and
  // run `npm run golden -- --renew`.
  test('match the plans', () => {
    expect(differences(committed('plans.txt'), planHashes())).toEqual([]);
  });

  test('are compared line by line', () => {
    expect(differences('a 1 2\nb 3\n', 'a 1 2\nb 4\nc 5\n')).toEqual(['- b 3', '+ b 4', '+ c 5']);
  });
});

describe('the catalogue', () => {
  test('has a line with four hashes for each scenario', () => {
    expect(committedRuns.map(([name, ...hashes]) => [name, hashes.length])).toEqual(
      catalogue.map(({ name }) => [name, 4]),
    );
  });

  testCommittedRuns([1]);
});
