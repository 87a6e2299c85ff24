/**
 * Tells the script of a steered world of the timers that programs set by themselves, and lets it hold them.
 */
import { causeWithId } from '../../../core/text/causes.ts';
import type { OwnTimer } from '../../faults/steering.ts';
import { supervisorOf } from '../../supervisor.ts';
import { currentSites } from '../engine/stack-sites.ts';
import type { Guest } from '../program/guest.ts';
import { perBoot } from '../program/per-boot.ts';
import { isEntry, MANY, sourceFrameAt, type Frame } from './lines.ts';
import { contexts, isBuiltIn, probeOf } from './tracing.ts';

type Callback = (...args: unknown[]) => void;

/** Node's own fields of a timer. */
interface Timeout {
  readonly _destroyed: boolean;
  readonly _idleStart: number;
  /** Null after `clearTimeout`. */
  readonly _onTimeout: Callback | null;
}

/** An interval, or a timer with those that its callback sets in its place. */
interface Loop extends Pick<OwnTimer, 'key' | 'lines' | 'hasOwnLine'> {
  /** A later round has the same call of `setTimeout`, or the same callback. */
  readonly site: string;
  readonly callback: Callback;
  /** Whether one of its timers waits for its time, or for the script. */
  isWaiting(): boolean;
}

export interface WatchedTimer {
  /** Call it as soon as Node has made the timer. */
  made(timeout: object): void;
  /** Runs a round now, or when the script allows it. */
  run(round: () => void): void;
  /** For the context of a round. */
  readonly loop: object;
}

/** By their keys. */
const loopsOf = perBoot(() => new Map<string, Loop>());

/** A timer is being set. Null: no script watches it, or it is a part of a request. */
export function watchedTimer(
  guest: Guest,
  callback: Callback,
  ms: number,
  repeats: boolean,
): WatchedTimer | null {
  const watch = probeOf(guest)?.timers;
  const loop = watch === undefined || isBuiltIn(guest) ? null : loopOf(guest, callback, repeats);
  if (watch === undefined || loop === null) return null;
  const loops = loopsOf(guest);
  let timeout: Timeout | undefined;
  let isHeld = false;
  const leftMs = (): number | null =>
    timeout === undefined || timeout._destroyed ? null : timeout._idleStart + ms - guest.loopMs();
  const { key, lines, hasOwnLine } = loop;
  const timer: OwnTimer = { host: guest.ports.node, key, lines, hasOwnLine, ms, repeats, leftMs };
  return {
    made(made) {
      timeout = made as Timeout;
      loop.isWaiting = () => isHeld || leftMs() !== null;
      watch.set(timer);
    },
    loop,
    run(round) {
      const resume = (): void => {
        guest.timer(0, () => {
          isHeld = false;
          const isSameBoot = loopsOf(guest) === loops;
          if (isSameBoot && timeout?._onTimeout !== null) round();
        });
        supervisorOf(guest.ports)?.wake();
      };
      isHeld = watch.holds(timer, resume);
      if (!isHeld) round();
    },
  };
}

function loopOf(guest: Guest, callback: Callback, repeats: boolean): Loop | null {
  const { request: cause, loop: running } = contexts.getStore() ?? {};
  const isOfRequest = cause !== undefined && !['boot', 'timer'].includes(causeWithId(cause).kind);
  // After a reconnect, a program may set its interval again in the context of any request.
  const frames = isOfRequest && !repeats ? [] : callersOf(guest);
  const site = frames[0]?.line;
  if (site === undefined) return null;
  const byKey = loopsOf(guest);
  const outer = repeats ? undefined : (running as Loop | undefined);
  if (outer !== undefined && (outer.site === site || outer.callback === callback)) return outer;
  const own = frames.filter(({ owner }) => owner === '');
  const lines = namingLines(own.length > 0 ? own : frames);
  // One line may start several loops.
  let nth = 1;
  while (byKey.get(`${lines.join(' ')} ${nth}`)?.isWaiting() === true) nth += 1;
  const key = `${lines.join(' ')} ${nth}`;
  const loop = { key, lines, hasOwnLine: own.length > 0, site, callback, isWaiting: () => false };
  byKey.set(key, loop);
  return loop;
}

function callersOf(guest: Guest): readonly Frame[] {
  const sites = currentSites(MANY, callersOf);
  const end = sites.findIndex((site) => isEntry(site) || site.isAsync());
  return sites
    .slice(0, end < 0 ? undefined : end)
    .flatMap((site) => sourceFrameAt(guest, site.getFileName() ?? '', site.getLineNumber() ?? 0) ?? []);
}

/**
 * A helper such as `sleep` is on the stack twice, with the executor of its promise. Its caller is the loop.
 */
function namingLines(frames: readonly Frame[]): readonly string[] {
  const lines = frames.map(({ line }) => line);
  return lines.length > 2 && lines[0] === lines[1] ? lines.slice(2, 3) : lines.slice(0, 2);
}
