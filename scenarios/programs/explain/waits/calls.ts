/** Calls of clients that never ended, and requests that a server never answered. */
import { hostName } from '../../../../properties/run/hosts.ts';
import type { Request } from '../../../../properties/programs/requests/requests.ts';
import { shortRequest } from '../../../../reports/programs/log/shorten.ts';
import { counted, instant } from '../../../../reports/words/figures.ts';
import { formatOperation } from '../../../../reports/words/observation-words.ts';
import { oneLine } from '../../../../reports/words/visible-text.ts';
import { type Candidate, folded, isBackground, isOld } from './candidate.ts';
import { crashAfter, type HostMoment, type Look, momentOf, observed } from './look.ts';

const TEXT_MAX = 60;

export function openCalls(look: Look): Candidate[] {
  const ended = new Set(observed(look.record, 'completed').map(({ observation }) => observation.id));
  const old = observed(look.record, 'invoked')
    .filter(({ moment, observation }) => !ended.has(observation.id) && isStillOpen(look, moment))
    .map(({ moment, observation }) => ({ ...moment, op: observation.op }));
  return folded(old, ({ op }) => [(op as { f?: unknown } | null)?.f]).map(([{ op, ...began }, ...more]) => ({
    kind: 'call',
    ...began,
    text: `called ${oneLine(formatOperation(op), TEXT_MAX)} at ${instant(began.at)}, which has not ended${likeIt(more.length, 'call')}`,
    rank: 'unanswered',
  }));
}

export function openRequests(look: Look): Candidate[] {
  const { record } = look;
  const open = look.requests.filter(
    (one) => one.answered < 0 && !isHeldOnPurpose(one) && isStillOpen(look, momentOf(record, one.taken)),
  );
  const keyOf = ({ taken, facts }: Request): unknown[] => [record.steps.host[taken], facts.name];
  return folded(open, keyOf).map(([first, ...more]) => {
    const taken = momentOf(record, first.taken);
    const what = `${oneLine(shortRequest(first, TEXT_MAX), TEXT_MAX)} of ${hostName(first.asker, record)}`;
    return {
      kind: 'call',
      ...taken,
      text: `took ${what} at ${instant(taken.at)}, and has not answered it${likeIt(more.length, 'request')}`,
      rank: isBackground(first) ? 'usual' : 'unanswered',
    };
  });
}

/** A server holds a command only while that waits for data. */
function isHeldOnPurpose(request: Request): boolean {
  return request.facts.kind === 'command' && (isBackground(request) || request.facts.action === 'subscribes');
}

function isStillOpen(look: Look, began: HostMoment): boolean {
  if (!isOld(look, began) || crashAfter(look, began.node, began.seq) !== undefined) return false;
  return !observed(look.record, 'exited').some(
    ({ moment: { node, seq } }) => node === began.node && seq >= began.seq && seq < look.now.seq,
  );
}

function likeIt(count: number, noun: string): string {
  return count === 0 ? '' : ` (and ${counted(count, `more ${noun}`)} like it)`;
}
