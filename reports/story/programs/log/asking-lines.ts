/** Gives the steps of a timeline the lines that have asked for them, in the files that people wrote. */
import { isOwn } from '../../../../properties/data/plumbing.ts';
import type { Finding } from '../../../../properties/finding.ts';
import { plumbingOf } from '../../../../properties/run/requests.ts';
import type { RunRecord } from '../../../../properties/run/run-record.ts';
import type { Draft } from './line.ts';

/** These find a missing timeout. It belongs into the helper that sends the request. */
const TIMEOUT_RULES = ['no-time-limit', 'after-silence'];

export function askingLinesOf(
  record: RunRecord,
  finding: Finding | null,
  { request, place }: Pick<Draft, 'request' | 'place'>,
): Pick<Draft, 'place' | 'within'> {
  const stack = request?.stack ?? [];
  const asker = plumbingOf(record).askerOf(stack);
  const innermost = stack.find(isOwn);
  const own =
    asker !== undefined && isOwn(asker) && !TIMEOUT_RULES.includes(finding?.rule ?? '') ? asker : innermost;
  const line = own?.line ?? (place === undefined ? undefined : inSource(record, place));
  return {
    ...(line !== undefined && { place: line }),
    ...(asker !== undefined && !isOwn(asker) && { within: asker.line }),
  };
}

/** Follows the source map of a line, if it has one. */
export function inSource({ sourceLines }: RunRecord, place: string): string {
  return sourceLines?.get(place) ?? place;
}
