/** Says which observations the runs have made, for somebody who waited for another one in vain. */
import { nearest } from '../../../core/text/nearest.ts';
import { EMITTED_SECTION } from '../../../properties/data/heard.ts';
import { oneLine } from '../../words/visible-text.ts';
import type { Counters } from './counters.ts';

const NAMES_MAX = 24;

/** @param wanted the kinds that were expected. Those with similar names come first in a long list */
export function whatWasEmitted(counters: Counters | undefined, wanted: readonly string[] = []): string {
  const kinds = Object.keys(counters?.[EMITTED_SECTION] ?? {});
  const notes = Object.keys(counters?.['notes'] ?? {});
  const near = wanted.flatMap((kind) => nearest(kind, kinds));
  const ofKinds = `The runs emitted ${kinds.length === 0 ? 'nothing' : `these kinds: ${listed([...near, ...kinds])}`}.`;
  return notes.length === 0 ? ofKinds : `${ofKinds} The programs recorded these notes: ${listed(notes)}.`;
}

function listed(names: readonly string[]): string {
  const all = [...new Set(names)].map((name) => oneLine(name, 60));
  const more = all.length > NAMES_MAX ? `, and ${all.length - NAMES_MAX} more` : '';
  return all.slice(0, NAMES_MAX).join(', ') + more;
}
