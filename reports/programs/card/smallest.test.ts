import { expect, test } from 'vitest';
import type { CardCause } from '../../../properties/programs/data/card.ts';
import { campaign, lostEntry, outcome } from '../../result/campaign.test-support.ts';
import { fromRunDocument, toRunDocument } from '../../result/json.ts';
import type { RunDocument } from '../../result/result.ts';
import type { CampaignTally } from '../../result/tally.ts';

const documentOf = (tally: CampaignTally) => JSON.parse(JSON.stringify(toRunDocument(tally))) as RunDocument;
const smallestIn = (tally: CampaignTally) => documentOf(tally).scenarios[0]!.told[0]!.smallest;
const kindIn = (tally: CampaignTally) => tally.scenarios[0]!.kinds[0]!;

test("a card's script is its own smallest run, in the result only", () => {
  const card = { row: 'long-pauses', isScripted: true } as CardCause;
  const tally = campaign([outcome(1, [{ ...lostEntry, detail: { kind: 'card', card } }])]);
  const { repro } = kindIn(tally).example;
  expect(smallestIn(tally)).toMatchObject({
    repro,
    finding: { card },
    shrunkFrom: { seed: 1, isSmallest: true },
  });

  const read = fromRunDocument(documentOf(tally));
  expect(kindIn(read).smallest).toBeUndefined();
  expect(smallestIn(read)).toEqual(smallestIn(tally));
});
