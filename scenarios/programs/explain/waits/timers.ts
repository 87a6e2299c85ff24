/** Timers that pile up, and long sleeps. */
import { counted, duration, instant } from '../../../../reports/words/figures.ts';
import type { WatchedTimer } from '../../../../sim/programs/index.ts';
import {
  atLine,
  beganAt,
  folded,
  functionAt,
  isAlive,
  isOld,
  OLD_US,
  ownLine,
  type Candidate,
} from './candidate.ts';
import type { Look } from './look.ts';

/** So many timers from one line are a leak, if they do not repeat. */
const MANY = 5;

export function openTimers(look: Look): Candidate[] {
  const open = look.timers.filter(
    (timer) => timer.isOpen && isAlive(look, timer.origin) && isAskedFor(timer),
  );
  const groups = folded(open, (one) => [one.origin.process.node, lineOf(one), one.repeats]);
  return groups.flatMap((timers): Candidate | [] => {
    const [first] = timers;
    const wait = { kind: 'timer', ...beganAt(first.origin) } as const;
    const since = instant(first.origin.at);
    // Timers of one event are the parts of one thing, such as the workers of a pool.
    const events = new Set(timers.map(({ origin }) => origin.seq)).size;
    const isLoop =
      (first.repeats && events > 1) || (timers.length > 1 && timers.some((one) => one.isChained));
    if (isLoop || (events >= MANY && isOld(look, first.origin))) {
      const text = `has ${timerWords(first, timers.length)}, the oldest from ${since}`;
      return { ...wait, text, rank: isLoop && ownLine(first.origin) ? 'leak' : 'usual' };
    }
    const endsAt = first.origin.at + first.ms * 1_000;
    if (first.promise === undefined || !isOld(look, first.origin) || endsAt - look.now.at < OLD_US) return [];
    const isAwaited = look.promises.some(({ origin, outrunAt }) => origin === first.promise && !outrunAt);
    if (!isAwaited) return [];
    return {
      ...wait,
      text: `has waited since ${since} for ${timerWords(first, timers.length)}`,
      rank: 'usual',
      isOfPackage: ownLine(first.origin) === undefined,
    };
  });
}

/** All sleeps of a program may share the line of one helper. */
function lineOf(timer: WatchedTimer): string {
  return timer.promise === undefined ? timer.origin.stack.lines[0]!.place : timerPlace(timer);
}

/** Node sets timers of its own for sockets and signals. */
export function isAskedFor({ origin }: WatchedTimer): boolean {
  return /^set(Timeout|Interval)$/.test(origin.stack.ofNode.at(-1) ?? '') && !isOfSocket(origin.stack.ofNode);
}

function isOfSocket(ofNode: readonly string[]): boolean {
  return ofNode.includes('setUnrefTimeout') || ofNode.includes('setStreamTimeout');
}

/** `a timer of 300 ms, set at mailer.ts:12` */
export function timerWords(timer: WatchedTimer, count: number): string {
  const noun = timer.repeats ? 'interval' : 'timer';
  const what = count > 1 ? counted(count, noun) : timer.repeats ? 'an interval' : 'a timer';
  return `${what} of ${duration(timer.ms * 1_000)} set ${timerPlace(timer)}`;
}

/** The line that set it, and the program's own one behind a package or a helper such as `sleep`. */
function timerPlace({ origin, promise }: WatchedTimer): string {
  const set = origin.stack.lines[0]!;
  const helper = promise?.stack.lines[0]!.place;
  const own = origin.stack.lines.find(({ isOwn, place }) => isOwn && place !== set.place && place !== helper);
  const caller = origin.stack.lines[1];
  if (own === undefined && caller !== undefined && !set.isOwn)
    return `${atLine(set)} for ${functionAt(caller)}`;
  const needsCaller = !set.isOwn || (promise !== undefined && promise.stack.ofNode.length === 0);
  return own !== undefined && needsCaller ? `${atLine(set)} for ${own.place}` : atLine(set);
}
