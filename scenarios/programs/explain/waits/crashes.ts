/** Finds what a process was waiting for when a crash killed it. */
import { instant } from '../../../../reports/words/figures.ts';
import type { Origin } from '../../../../sim/programs/index.ts';
import { type Candidate, folded, isBackground, ownLine } from './candidate.ts';
import { crashAfter, type HostMoment, type Look } from './look.ts';
import { promiseWords } from './promises.ts';
import { isAskedFor, timerWords } from './timers.ts';

/** A line whose wait has ended this often belongs to a loop. */
const LOOPS = 3;
const SHOWN_MAX = 2;

interface Cut {
  readonly origin: Origin;
  readonly kind: 'promise' | 'timer';
  readonly words: (count: number) => string;
  readonly endedBefore: number;
}

export function waitsAtCrashes(look: Look): Candidate[] {
  const candidates = look.crashes.flatMap((crash): Candidate | [] => {
    const groups = folded(cutBy(look, crash), ({ words }) => [words(1)]);
    // The rarest wait says most.
    groups.sort(([a], [b]) => a.endedBefore - b.endedBefore);
    if (groups.every(([one]) => isBackground(one.origin) && one.endedBefore >= LOOPS)) return [];
    const what = groups.slice(0, SHOWN_MAX).map((group) => group[0].words(group.length));
    const text = `was waiting for ${what.join(', and for ')} when it crashed at ${instant(crash.at)}`;
    return { kind: groups[0]![0].kind, ...crash, text, rank: 'atCrash' };
  });
  return candidates.slice(-SHOWN_MAX);
}

/** The waits of the program's own lines that this crash has ended. */
function cutBy(look: Look, crash: HostMoment): Cut[] {
  const isCut = (origin: Origin): boolean =>
    !origin.process.hasEnded &&
    crashAfter(look, origin.process.node, origin.seq) === crash &&
    ownLine(origin) !== undefined;
  const timers = look.timers.filter((one) => isCut(one.origin) && isAskedFor(one) && !one.repeats);
  const open = timers.filter(({ isOpen, origin }) => isOpen && origin.stack.lines[0]!.isOwn);
  const ofTimers = new Set(open.map(({ promise }) => promise));
  const promises = look.promises.filter(
    ({ origin, outrunAt }) => isCut(origin) && outrunAt === undefined && !ofTimers.has(origin),
  );
  return [
    ...open.map((timer): Cut => {
      const words = (count: number): string => timerWords(timer, count);
      const ended = timers.filter((one) => !one.isOpen && timerWords(one, 1) === words(1));
      return { origin: timer.origin, kind: 'timer', words, endedBefore: ended.length };
    }),
    ...promises.map((promise): Cut => {
      const words = (count: number): string => promiseWords(promise, count);
      return { origin: promise.origin, kind: 'promise', words, endedBefore: promise.settledBefore };
    }),
  ];
}
