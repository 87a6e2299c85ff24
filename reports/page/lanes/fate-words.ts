/** What the page says about a message that no step has received. */
import type { MessageFate } from '../../../properties/run/message-fates.ts';

/** `short` stands beside the arrow, and `long` in its details. */
export const fateWords: {
  readonly [F in Exclude<MessageFate, 'received'>]: { readonly short: string; readonly long: string };
} = {
  lost: { short: 'lost', long: 'lost' },
  down: { short: 'lost: host down', long: 'lost, because its receiver was down' },
  damaged: { short: 'lost: damaged', long: 'lost, because it was damaged' },
  paused: { short: 'waiting', long: 'still waiting at a paused host when the run ended' },
  'on-its-way': { short: 'on its way', long: 'still on its way when the run ended' },
};
