/** Gives the steps of a timeline the lines that have asked for them, in the files that people wrote. */
import type { CallStack } from '../../../core/observe-requests.ts';
import { isOwn, type Frame, type Plumbing } from '../../../properties/programs/requests/plumbing.ts';
import type { Finding } from '../../../properties/finding.ts';
import { plumbingOf } from '../../../properties/programs/requests/requests.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import type { Draft } from './line.ts';
import { detailOf } from '../../../properties/finding.ts';

/** These find a missing timeout. It belongs into the helper that sends the request. */
const TIMEOUT_RULES = ['no-time-limit', 'after-silence'];

export function askingLinesOf(
  record: RunRecord,
  finding: Finding | null,
  { request, place, within }: Pick<Draft, 'request' | 'place' | 'within'>,
): Pick<Draft, 'place' | 'within'> {
  const stack = request?.stack ?? [];
  const decidesAt = decidingLineOf(finding, request?.id);
  const plumbing = plumbingOf(record);
  const asker = stack.find(({ line }) => line === decidesAt) ?? askerOf(stack, within, plumbing);
  const innermost = stack.find(isOwn);
  const own =
    asker !== undefined && isOwn(asker) && !TIMEOUT_RULES.includes(finding?.rule ?? '') ? asker : innermost;
  const line = own?.line ?? (place === undefined ? undefined : inSource(record, place));
  const isPlumbing = stack.some((frame) => frame.line === within && plumbing.isWider(frame, asker ?? frame));
  const inPackage = asker !== undefined && !isOwn(asker) ? asker.line : isPlumbing ? undefined : within;
  return {
    ...(line !== undefined && { place: line }),
    ...(inPackage !== undefined && { within: inPackage }),
  };
}

/**
 * Shapes cannot tell a package's helper from its callers if they all send the same shape.
 * @param within is such a caller, if the helper has several (`withTellingLines`)
 */
function askerOf(stack: CallStack, within: string | undefined, plumbing: Plumbing): Frame | undefined {
  const asker = plumbing.askerOf(stack);
  if (asker === undefined || isOwn(asker)) return asker;
  const outward = stack.slice(stack.indexOf(asker));
  const caller = outward.find(({ line, owner }) => line === within && owner === asker.owner);
  return caller === undefined || plumbing.isWider(caller, asker) ? asker : caller;
}

/** The steps that decide a trial have the lines that its finding names. */
function decidingLineOf(finding: Finding | null, request: string | undefined): string | undefined {
  const at = finding?.evidence.findIndex(({ observation }) => observation?.['request'] === request) ?? -1;
  return detailOf(finding, 'trial')?.trial?.steps[at]?.place;
}

/** Follows the source map of a line, if it has one. */
export function inSource({ sourceLines }: RunRecord, place: string): string {
  return sourceLines?.get(place) ?? place;
}
