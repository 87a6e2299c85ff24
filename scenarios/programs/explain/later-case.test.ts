import { expect, test } from 'vitest';
import type { Finding } from '../../../properties/finding.ts';
import { isLaterCase } from './later-case.ts';
import type { Setup } from './setup.ts';

/** The shown run ended at 2 s, and its experiment runs until 7 s. */
const setup = { plan: { world: { phases: { faultPhaseUs: 7_000_000, quorumUs: 0, allUs: 0 } } } } as Setup;

function doneTwice(id: number, at: number) {
  const evidence = { at, node: 0, text: `recorded done: id ${id}` };
  return { at: 7_000_000, evidence: [evidence, evidence] } as unknown as Finding;
}

test.each([
  ['another job, long after the shown one was done', true, doneTwice(32, 5_000_000), [10, 32]],
  ['another job, at about the shown time', false, doneTwice(11, 2_300_000), [10, 11]],
  ['the shown job, late', false, doneTwice(10, 5_000_000), [10]],
  ['another job, in a run that never did the shown one', false, doneTwice(32, 5_000_000), [32]],
])('%s: %s', (_, expected, found, done) => {
  const observations = done.map((id) => ({
    observation: { kind: 'recorded', name: 'done', fields: { id } },
  }));
  expect(isLaterCase(found, doneTwice(10, 2_000_000), setup, { observations } as never)).toBe(expected);
});
