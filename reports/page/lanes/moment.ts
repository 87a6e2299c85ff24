/**
 * A moment of a run as the fragment of an address: `#t=15.255012&sel=e:14`. What is written is read as the
 * same moment again.
 */
import { bisectRight } from 'd3-array';
import type { RunPage } from '../run-page.ts';
import { selectionOf, selectionText } from './selection.ts';

export interface Moment {
  /** A place in `timeline.events`. */
  readonly event: number;
  /** A step of the timeline, from 1; 0: none. */
  readonly step: number;
  /** See `selection.ts`; null: nothing. */
  readonly selected: string | null;
}

/** Where a page opens: on the violation; on the last event where there is no timeline. */
export function openingMoment(page: RunPage): Moment {
  const { steps, timeline } = page;
  if (steps.length > 0) return { event: eventOfStep(page, steps.length), step: steps.length, selected: null };
  return { event: Math.max(0, timeline.events.seq.length - 1), step: 0, selected: null };
}

/**
 * The event of a step. Of one that no host did, it is the last event that is neither after it nor a later
 * step: "A round began" shares its number with the crash that follows, whose state must not show yet.
 */
export function eventOfStep({ stepEvents, steps, timeline }: RunPage, step: number): number {
  const event = stepEvents[step - 1] ?? -1;
  if (event >= 0) return event;
  const after = bisectRight(timeline.events.seq, steps[step - 1]?.seq ?? 0);
  const next = stepEvents.slice(step).find((one) => one >= 0) ?? Infinity;
  return Math.max(0, Math.min(after, next) - 1);
}

/**
 * The fragment of a moment, without `#`. The time says it. Where several steps or events share a time, it
 * also has the number of the step, or those of the event and its host.
 */
export function fragmentOf(page: RunPage, moment: Moment): string {
  const { events } = page.timeline;
  const us = moment.step > 0 ? page.steps[moment.step - 1]!.at : (events.atUs[moment.event] ?? 0);
  const time = `t=${secondsOf(us)}`;
  const ofEvent = `${time}&seq=${events.seq[moment.event] ?? 0}`;
  const whole =
    moment.step > 0 ? `${time}&step=${moment.step}` : `${ofEvent}&host=${events.host[moment.event] ?? 0}`;
  const selected =
    moment.selected === null ? '' : `&sel=${encodeURIComponent(selectionText(moment.selected))}`;
  const enough = [time, ofEvent].find((one) => {
    const found = momentOf(page, one);
    return found?.event === moment.event && found.step === moment.step;
  });
  return (enough ?? whole) + selected;
}

/**
 * The moment that a fragment names; null where it names none. A step of the timeline at that very time goes
 * before other events.
 */
export function momentOf(page: RunPage, fragment: string): Moment | null {
  const asked = new URLSearchParams(fragment);
  const us = usOf(asked.get('t'));
  if (us === null) return null;
  const selected = asked.get('sel');
  const kept = selected === null ? null : selectionOf(page, selected);
  const seq = asked.get('seq');
  const numbers = page.steps.flatMap(({ at }, i) => (seq === null && Math.round(at) === us ? [i + 1] : []));
  const step = numbers.find((one) => String(one) === asked.get('step')) ?? numbers.at(-1) ?? 0;
  if (step > 0) return { event: eventOfStep(page, step), step, selected: kept };
  const event = eventAt(page, us, seq, asked.get('host'));
  return { event, step: page.stepEvents.indexOf(event) + 1, selected: kept };
}

/**
 * The last event at or before a time; of those at one time the one of this number, and of this host, if there
 * is one.
 */
function eventAt({ timeline }: RunPage, us: number, seq: string | null, host: string | null): number {
  const { events } = timeline;
  const last = Math.max(0, bisectRight(events.atUs, us) - 1);
  if (seq === null) return last;
  let found = last;
  for (let i = last; i >= 0 && events.atUs[i] === events.atUs[last]; i -= 1) {
    if (String(events.seq[i]) !== seq) continue;
    found = i;
    if (host === null || String(events.host[i]) === host) return i;
  }
  return found;
}

/** Virtual microseconds as seconds, to the microsecond, without zeros that say nothing. */
export function secondsOf(us: number): string {
  return (Math.round(us) / 1e6).toFixed(6).replace(/\.?0+$/, '');
}

/** The reverse of `secondsOf`. Null for any other text. */
export function usOf(seconds: string | null): number | null {
  return /^\d{1,12}(\.\d{1,9})?$/.test(seconds ?? '') ? Math.round(Number(seconds) * 1e6) : null;
}
