import type { Finding } from '../../properties/finding.ts';
import { campaign, lostEntry, outcome } from './campaign.test-support.ts';
import type { CampaignTally } from './tally.ts';

/** A campaign with one seed for each finding. Its topic is its line in `shop.ts`. */
export function campaignWith(...all: readonly Partial<Finding>[]): CampaignTally {
  const tally = campaign(all.map((one, i) => outcome(i + 1, [{ ...lostEntry, id: `id${i}`, ...one }])));
  for (const kind of tally.scenarios[0]!.kinds) {
    const { id, property, topic = '1' } = kind.example.finding;
    const fingerprints = [id!, `${property} ${topic}`];
    kind.identity = {
      places: [{ file: 'shop.ts', line: Number(topic) }],
      fingerprints,
      matches: fingerprints,
    };
  }
  return tally;
}
