/** Awaits that never settled. */
import { counted, instant } from '../../../../reports/words/figures.ts';
import { isDirect, type CodeLine, type OpenPromise, type Origin } from '../../../../sim/programs/index.ts';
import type { Candidate } from './candidate.ts';
import {
  atLine,
  beganAt,
  folded,
  functionAt,
  isAlive,
  isAnsweredNow,
  isBackground,
  isOld,
  OLD_US,
  ownLine,
  SENT_WITHIN_US,
} from './candidate.ts';
import { momentOf, type Look } from './look.ts';

export function hangingPromises(look: Look): Candidate[] {
  const timers = new Map(look.timers.map((timer) => [timer.promise, timer]));
  const hanging = look.promises.filter((promise) => {
    const { origin, outrunAt, isLost } = promise;
    const timer = timers.get(origin);
    if (!isAlive(look, origin) || timer?.isOpen === true) return false;
    // The loser of a race is a timeout or a signal that was not needed, unless it took too long.
    if (outrunAt !== undefined && (timer !== undefined || outrunAt - origin.at < OLD_US)) return false;
    return isLost || (isOld(look, origin) && !isIdleRead(look, origin) && !isAnsweredNow(look, origin));
  });
  const keyOf = (one: OpenPromise): unknown[] => [one.origin.process.node, promiseWords(one, 1), one.isLost];
  return folded(hanging, keyOf).map(([first, ...more]) => ({
    kind: 'promise',
    ...beganAt(first.origin),
    text: `has waited since ${instant(first.origin.at)} for ${promiseWords(first, more.length + 1)}`,
    rank: rankOf(first),
    began: ['lost', 'hangs'].includes(rankOf(first))
      ? { text: `began to wait for ${promiseWords(first, 1)}`, cause: first.origin.cause }
      : undefined,
    lost: first.isLost ? [first, ...more] : undefined,
  }));
}

function rankOf(promise: OpenPromise): Candidate['rank'] {
  const { origin, isLost, outrunAt } = promise;
  const isOfProgram = waitingLine(promise) !== undefined || ownLine(origin) !== undefined;
  if (isLost && (isOfProgram || outrunAt === undefined)) return 'lost';
  if (isBackground(origin) || !isOfProgram) return 'usual';
  // A promise of Node, as that of `fetch`, mostly waits for another host.
  return isDirect(origin.stack) ? 'hangs' : 'unanswered';
}

/** A consumer has asked a server for work, and the server holds that request until there is some. */
function isIdleRead({ record, requests, crashes }: Look, origin: Origin): boolean {
  return (
    isBackground(origin) &&
    requests.some(({ asker, facts, answered, taken }) => {
      if (asker !== origin.process.node || facts.kind !== 'command' || answered >= 0) return false;
      const { at, seq, node } = momentOf(record, taken);
      const isHeld = !crashes.some((crash) => crash.node === node && crash.seq > seq);
      return isHeld && at >= origin.at && at - origin.at < SENT_WITHIN_US;
    })
  );
}

/** The program's own line that waits for it. */
function waitingLine({ origin, waiting }: OpenPromise): CodeLine | undefined {
  const made = origin.stack.lines[0]!.place;
  return [...waiting, ...origin.stack.lines].find(({ isOwn, place }) => isOwn && place !== made);
}

/** `a promise made at rpc.ts:26, awaited at api.ts:11` */
export function promiseWords(promise: OpenPromise, count: number): string {
  const { stack } = promise.origin;
  const [made, caller] = stack.lines as [CodeLine, CodeLine?];
  const waiting = waitingLine(promise);
  return [
    count === 1 ? 'a promise' : counted(count, 'promise'),
    isDirect(stack) ? ` made ${atLine(made)}` : ` of ${nodeFunction(stack.ofNode)} ${atLine(made)}`,
    // In a package, a helper often makes the promises of many functions.
    made.isOwn || caller === undefined || caller.isOwn ? '' : ` for ${functionAt(caller)}`,
    waiting === undefined || (made.isOwn && !isDirect(stack)) ? '' : `, awaited at ${waiting.place}`,
  ].join('');
}

/** `once()`: the function of Node that the program has called. */
function nodeFunction(names: readonly string[]): string {
  // A wrapper without a name calls the simulator's `fetch`.
  const name = names.includes('fetch') ? 'fetch' : names.at(-1);
  return name ? `${name}()` : 'Node';
}
