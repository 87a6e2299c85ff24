import { describe, expect, test } from 'vitest';
import type { Finding } from '../../../properties/finding.ts';
import type { Property } from '../../../properties/property.ts';
import { plant } from '../../bugs/bug.ts';
import { catalogued } from '../../bugs/catch.ts';
import { failedTryStaysQueued } from '../../bugs/locks.ts';
import type { Scenario } from '../author/scenario.ts';
import { headlineFirst, withoutNewsOfKnown } from './headline-first.ts';
import { runSeed } from './run-seed.ts';

function found(property: string, more: Partial<Finding> = {}): Finding {
  return { property, rule: 'r', message: '', at: 0, seq: 0, nodes: [], evidence: [], ...more };
}

const rule = found('rule');
const whole = found('whole', { headline: 'c1 was refused' });
const field = found('field', {
  detail: { kind: 'history', fields: [{ name: 'count', expected: '2', observed: '1', differs: true }] },
});
const beside = (finding: Finding): Finding => ({ ...finding, isBesideAnother: true });
const ids = (all: readonly Finding[]) => all.map(({ property }) => property);

test('a wrong field is the headline, and names the rules, which keep the order in which they broke', () => {
  const findings = headlineFirst([rule, found('later'), beside(field)]);
  expect(ids(findings)).toEqual(['field', 'rule', 'later']);
  expect(findings[0]?.alsoViolated).toEqual([{ property: 'rule' }, { property: 'later' }]);
});

test('a response that merely is not linearizable is only a sentence beside the broken rule', () => {
  const alsoViolated = [{ property: 'whole', sentence: 'c1 was refused' }];
  expect(headlineFirst([rule, beside(whole)])).toEqual([{ ...rule, alsoViolated }]);
});

test('a run that a known finding ends stays known under a new headline', () => {
  const findings = [beside(field), rule];
  expect(ids(withoutNewsOfKnown(findings, (one) => one === rule))).toEqual(['rule']);
  expect(withoutNewsOfKnown(findings, () => true)).toEqual(findings);
  expect(withoutNewsOfKnown(findings, () => false)).toEqual(findings);
  expect(withoutNewsOfKnown([beside(field)], () => false)).toHaveLength(1);
});

describe('a run that a violation ends', () => {
  const late: Property = {
    id: 'late',
    sentence: 'No operation ends after 20 s.',
    assumes: [],
    needs: 'nothing',
    watch: (context) => ({
      on: {
        completed(_, { at }) {
          if (at > 20_000_000) context.fail('An operation ended late.');
        },
      },
    }),
  };
  const run = (scenario: Scenario, ids: readonly string[]) => {
    const properties = [...scenario.properties.filter(({ id }) => ids.includes(id)), late];
    return runSeed({ ...scenario, properties }, 1, { withTimeline: false });
  };
  const correct = catalogued('lock-storm', failedTryStaysQueued);

  test('has an earlier wrong count of a lock as its headline, and keeps its hash', () => {
    const { findings, hash } = run(plant(correct, failedTryStaysQueued), ['linearizable-lock']);
    expect(ids(findings)).toEqual(['linearizable-lock', 'late']);
    expect(hash).toBe(run(plant(correct, failedTryStaysQueued), []).hash);
  });

  test('accuses no correct lock, although operations are still open', () => {
    expect(run(correct, ['linearizable-lock'])).toMatchObject({
      findings: [{ property: 'late' }],
      undecided: [],
    });
  });
});
