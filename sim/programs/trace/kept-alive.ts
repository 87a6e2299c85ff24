/** In traced runs, tells what keeps a program alive after SIGTERM. */
import { supervisorOf } from '../../supervisor.ts';
import type { Guest } from '../program/guest.ts';
import { perBoot } from '../program/per-boot.ts';
import { currentStack, placeIn, withinIn } from './lines.ts';
import type { Note } from './notes.ts';
import { isBuiltIn, isTraced, note, probeOf } from './tracing.ts';

/** Node's own fields of a timer. */
interface Timeout {
  readonly _destroyed: boolean;
  hasRef(): boolean;
}

/** A shorter timer that is set before SIGTERM has run within most grace times. Stacks cost time. */
const LONG_MS = 10_000;
/** With so many timers, those that have ended are dropped. */
const SWEEP_EVERY = 256;

const timers = perBoot(() => new Map<Timeout, Note<'keptAlive'>['timers'][number]>());

/** The program has set a timer. */
export function rememberTimer(guest: Guest, timer: object, ms: unknown, repeats: boolean): void {
  const isLong = repeats || (typeof ms === 'number' && ms >= LONG_MS);
  // A script that steers a world sends no SIGTERM, and a pool sets a long timer for each query.
  const mayLast = isLong && probeOf(guest) === undefined;
  if (isBuiltIn(guest) || !(timer as Timeout).hasRef()) return;
  if (!mayLast && supervisorOf(guest.ports)?.phase !== 'stopping') return;
  const { frames } = currentStack(guest, rememberTimer);
  if (frames.length === 0) return;
  const known = timers(guest).set(timer as Timeout, {
    repeats,
    place: placeIn(frames),
    within: withinIn(frames),
  });
  if (known.size % SWEEP_EVERY === 0) for (const one of known.keys()) if (one._destroyed) known.delete(one);
}

/** The program has outlasted its grace time. */
export function noteKeptAlive(guest: Guest): void {
  if (!isTraced(guest)) return;
  note(guest, {
    kind: 'keptAlive',
    timers: [...timers(guest)].flatMap(([timer, set]) => (timer._destroyed || !timer.hasRef() ? [] : set)),
    resources: [...guest.activeResources.handles].flatMap((one) => (one.keepsRunning ? one.resource : [])),
  });
}
