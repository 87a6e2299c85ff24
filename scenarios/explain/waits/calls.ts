/** Calls of clients that never ended, and requests that a server never answered. */
import { hostName } from '../../../properties/run/hosts.ts';
import type { Request } from '../../../properties/run/requests.ts';
import { shortRequest } from '../../../reports/story/programs/log/shorten.ts';
import { counted, instant } from '../../../reports/words/figures.ts';
import { formatOperation } from '../../../reports/words/observation-words.ts';
import { oneLine } from '../../../reports/words/visible-text.ts';
import { type Candidate, folded, isBackground, isOld } from './candidate.ts';
import { crashAfter, type HostMoment, type Look, momentOf } from './look.ts';

const TEXT_MAX = 60;

export function openCalls(look: Look): Candidate[] {
  const open = new Map<number, HostMoment & { readonly op: unknown }>();
  for (const { step, observation } of look.record.observations) {
    const moment = momentOf(look.record, step);
    if (observation.kind === 'invoked') open.set(observation.id, { ...moment, op: observation.op });
    if (observation.kind === 'completed') open.delete(observation.id);
  }
  const old = [...open.values()].filter((call) => isStillOpen(look, call));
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
  const keyOf = ({ taken, text }: Request): unknown[] => [record.steps.host[taken], text.split(' ')[0]];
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

/** Redis holds only commands that wait for data. */
function isHeldOnPurpose(request: Request): boolean {
  return request.protocol === 'redis' && (isBackground(request) || /^[PS]?SUBSCRIBE\b/i.test(request.text));
}

function isStillOpen(look: Look, began: HostMoment): boolean {
  const { record } = look;
  const hasExited = record.observations.some(
    ({ step, observation }) =>
      observation.kind === 'exited' &&
      record.steps.host[step] === began.node &&
      record.steps.seq[step]! >= began.seq &&
      record.steps.seq[step]! < look.now.seq,
  );
  return isOld(look, began) && !hasExited && crashAfter(look, began.node, began.seq) === undefined;
}

function likeIt(count: number, noun: string): string {
  return count === 0 ? '' : ` (and ${counted(count, `more ${noun}`)} like it)`;
}
