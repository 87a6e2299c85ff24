/**
 * How early and how often each scenario runs in a campaign of the whole catalogue. Those that find the most
 * planted bugs for their CPU time lead. `npm run yield` measures that (dev/yield/README.md).
 */
import type { Pace } from '../engine/campaign/paced-order.ts';
import { splitName } from '../engine/project/variation.ts';
import { measuredPaces } from './measured-paces.ts';

/** A new scenario was written because the others miss something, so it comes early. */
const unmeasured: Pace = { first: 0.05, every: 1 };

/**
 * No bug of the replica can be planted in the scenarios of the public client, so they are not measured. Their
 * first run has to compile a program, which takes as long as a quarter of a round.
 */
const ofClients: typeof measuredPaces = {
  'public-client': { first: 0.6, every: 0.5 },
  'public-client-failovers': { first: 0.9, every: 0.8 },
};

/** In rounds. A round is as long as one run of every scenario, which is 20 to 30 CPU seconds. */
export function paceOf(name: string): Pace {
  const { base } = splitName(name);
  return measuredPaces[base] ?? ofClients[base] ?? unmeasured;
}
