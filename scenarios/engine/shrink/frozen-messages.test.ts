import { expect, test } from 'vitest';
import { partitions } from '../../../sim/faults/nemesis/partitions.ts';
import { slowLinks } from '../../../sim/faults/nemesis/links.ts';
import { replica } from '../../replica/replica-system.ts';
import { scenario } from '../author/define.ts';
import { frozen } from './frozen-messages.ts';

test('no decision loses or delays a message as only a fault could', () => {
  const delay = { minUs: 100, maxUs: 500, tailPpm: 0, tailMaxUs: 0 };
  const reliable = scenario({
    name: 'reliable',
    nodes: 3,
    durationMs: 5_000,
    process: replica(),
    network: { delay, lossPpm: 0, reorderPpm: 0 },
    faults: [partitions(), slowLinks()],
    properties: [],
  });
  const { decisions } = frozen(reliable, { plan: reliable.plan(1), decisions: [], resolutions: [] });
  expect(decisions.length).toBeGreaterThan(0);
  expect(decisions.filter(({ drop, delayUs = 0 }) => drop === true || delayUs > 500)).toEqual([]);
});
