/**
 * Fault model: time passes inside a callback, between two looks at the clock. A real machine takes a part of
 * a millisecond for some code, tens of milliseconds for a garbage collection or when its share of the
 * processor is used up, and seconds when it swaps or is moved. sim/faults/hiccups.ts has the effect.
 */
import { oneOf } from '../../random/distributions.ts';
import type { DrawContext, EpisodeDraft, Nemesis } from '../faults.ts';
import { hosts } from '../targets.ts';
import type { Only } from './only.ts';
import { serversNamed } from './only.ts';
import { BadFaultError, drawUs, onEachHost, storm, withDefaults } from './storm.ts';
import type { Span } from './storm.ts';
import { optional, withDefault } from './option-schema.ts';
import type { OptionsOf } from './option-schema.ts';

/** The lengths are in milliseconds. Each range is as likely as the others. */
const USUAL_LENGTHS: readonly Span[] = [
  [0.1, 2],
  [2, 100],
  [100, 2_000],
];

export const hiccup = onEachHost(
  {
    id: 'hiccup',
    sentence: 'A program stalls inside a callback, so that two calls of Date.now() in that callback differ.',
    excuses: 'failed-calls',
  },
  (control, host, { args }) => control.hiccups?.(host, Number(args['stillUs'] ?? 0)),
  (control, host) => control.endHiccups?.(host),
);

const hiccupOptions = {
  /** The services or replicas that it may hit. Default: all that run your own programs. */
  only: optional<Only>(),
  /** The time from the start of one period with hiccups to that of the next (default 1–3 s). */
  everyMs: withDefault<Span>([1_000, 3_000]),
  /** How long such a period lasts (default 1–2 s). */
  lastMs: withDefault<Span>([1_000, 2_000]),
  /** The length of each hiccup within such a period (default: 0.1 ms to 2 s, mostly below 100 ms). */
  stillMs: optional<Span>(),
};

/** Options of `hiccups()`. */
export interface HiccupOptions extends OptionsOf<typeof hiccupOptions> {}

/**
 * Lets time pass inside a callback, between two calls of `Date.now()`, `new Date()`, `performance.now()` or
 * `process.hrtime()`. Built-in servers are never hit.
 * @throws BadFaultError for an unknown option or service, or a wrong time
 */
export function hiccups(options: HiccupOptions = {}): Nemesis {
  const { everyMs, lastMs } = withDefaults('hiccups()', options, hiccupOptions);
  const draft = (context: DrawContext, atUs: number, durationUs: number): EpisodeDraft =>
    draftHiccups(context, atUs, durationUs, options);
  return storm({ everyMs, lastMs, kinds: [{ fault: hiccup, weight: 1, draft }] });
}

/** One period with hiccups, on one of the user's programs. */
function draftHiccups(
  context: DrawContext,
  atUs: number,
  durationUs: number,
  { only, stillMs }: HiccupOptions,
): EpisodeDraft {
  const { random, services = [] } = context;
  const own = services.flatMap((service) => (service.kind === 'program' ? service.hosts : []));
  const named = serversNamed(context, only).filter((host) => own.includes(host));
  if (named.length === 0) {
    throw new BadFaultError(
      'hiccups() hits only your own programs in services(), and finds none.',
      'name such a service in only, or leave out hiccups()',
    );
  }
  const host = oneOf(named, random);
  const stillUs = drawUs(stillMs ?? oneOf(USUAL_LENGTHS, random), random);
  return { when: { atUs }, durationUs, target: hosts(host), args: { stillUs } };
}
