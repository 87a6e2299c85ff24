/** These tests take too long for `placed-history.test.ts`. */
import { describe, expect, test } from 'vitest';
import { placedRun, isViolated } from './placed-history.test-support.ts';

describe('after a violation of linearizability, the operation without a place is that of the finding', () => {
  test.each([
    ['linearizable-register', 'read-by-role', 'follower-reads', 2, /^get k0 → /],
    [
      'linearizable-lock',
      'unlock-by-name',
      'zombie-holder',
      1,
      /^release l0, token 45, .* → released, count 0$/,
    ],
  ] as const)('%s', (property, bug, name, seed, reported) => {
    const { finding, placed } = placedRun(property, bug, name, seed);
    const odd = isViolated(placed);
    expect(odd.text).toMatch(reported);
    expect(finding.details?.findLast((line) => line.startsWith('✗'))).toContain(odd.text);
    const { toUs: at, host: node, id: operation, text } = odd;
    expect(finding.evidence).toContainEqual({ at, node, operation, text });
    expect(finding.wrongAnswer).toMatchObject({ operation });
    expect(finding.about?.key).toBe(placed.key);
  });
});
