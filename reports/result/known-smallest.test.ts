import { expect, test } from 'vitest';
import type { Finding } from '../../properties/finding.ts';
import { campaign, lostEntry, outcome } from './campaign.test-support.ts';
import { fromRunDocument, toRunDocument } from './json.ts';
import type { RunDocument } from './result.ts';
import type { CampaignTally } from './tally.ts';

const documentOf = (tally: CampaignTally) => JSON.parse(JSON.stringify(toRunDocument(tally))) as RunDocument;
const smallestIn = (tally: CampaignTally) => documentOf(tally).scenarios[0]!.told[0]!.smallest;
const kindIn = (tally: CampaignTally) => tally.scenarios[0]!.kinds[0]!;

function shrunk(finding: Finding): CampaignTally {
  const tally = campaign([outcome(1, [finding])]);
  const { example } = kindIn(tally);
  const before = { faults: 9, operations: 9, servers: 3 };
  const shrunkFrom = {
    seed: 1,
    repro: example.repro,
    before,
    after: { ...before, faults: 1 },
    isSmallest: true,
  };
  kindIn(tally).smallest = { ...example, repro: 'raft-1.shrunk.json', shrunkFrom };
  return tally;
}

test('the message that broke a rule of Raft explains the smallest run, in the result only', () => {
  const headline = 'n1 broke a rule of Raft';
  const tally = shrunk({
    ...lostEntry,
    headline,
    detail: { kind: 'raft', raftRule: 'unknown', breach: { number: 7, at: 1 } },
  });
  expect(smallestIn(tally)?.explanation).toMatchObject({ outcome: 'condition', cause: headline, runs: 0 });

  const read = fromRunDocument(documentOf(tally));
  expect(kindIn(read).smallest).toMatchObject({ repro: 'raft-1.shrunk.json' });
  expect(kindIn(read).smallest?.explanation).toBeUndefined();
  expect(smallestIn(read)).toEqual(smallestIn(tally));
});

test("any other finding of a program's Raft says that its cause is open, and one of a protocol says nothing", () => {
  const tally = shrunk(lostEntry);
  expect(smallestIn(tally)?.explanation).toBeUndefined();
  tally.scenarios[0]!.counters = { 'raft-writes': { runs: 1 } };
  expect(smallestIn(tally)?.explanation).toMatchObject({ outcome: 'open', isComplete: false });
});
