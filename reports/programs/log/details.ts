/**
 * Describes what happens inside a program, where no request shows it: cancelled timers, reads of a clock,
 * and handlers that hang.
 */
import type { ObservationOf } from '../../../core/observe.ts';
import { causeWithId } from '../../../core/text/causes.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { instant, preciseDuration } from '../../words/figures.ts';
import { formatObservation } from '../../words/observation-words.ts';
import { fileAndLine } from '../../timeline/step.ts';
import type { Entry } from './entry.ts';
import { notedIn, whenAndWho, whyAndWhere } from './noted.ts';

export function detailEntries(record: RunRecord): readonly Entry[] {
  return [
    ...clockEntries(record),
    ...hiccupEntries(record),
    ...cancelEntries(record),
    ...handlerEntries(record),
  ];
}

/** A client makes the note, but the step is the server's. */
function handlerEntries(record: RunRecord): readonly Entry[] {
  return notedIn(record, 'handlerWaits').map(({ request, host, place, within, ...moment }) => ({
    kind: 'detail',
    ...whenAndWho(record, moment),
    host,
    ...whyAndWhere({ cause: request, place, within }),
    text: 'still waited in its handler',
    isBad: true,
  }));
}

function clockEntries(record: RunRecord): readonly Entry[] {
  return notedIn(record, 'clockRead').map((read) => ({
    kind: 'detail',
    ...whenAndWho(record, read),
    ...whyAndWhere(read),
    text: `read its wall clock, which had jumped ${preciseDuration(Math.abs(read.jumpUs))} ${read.jumpUs < 0 ? 'back' : 'ahead'}`,
  }));
}

function hiccupEntries(record: RunRecord): readonly Entry[] {
  return notedIn(record, 'stoodStill').map((hiccup) => ({
    kind: 'detail',
    ...whenAndWho(record, hiccup),
    ...whyAndWhere(hiccup),
    text: formatObservation(hiccup, record),
  }));
}

/**
 * Programs cancel timers all the time: work ends its own timeout, and an idle timer begins again. It is worth
 * a step if other work cancels a timer that was due within the run, and its line sets no later one.
 */
function cancelEntries(record: RunRecord): readonly Entry[] {
  return notedIn(record, 'timerCancelled').flatMap((cancel): Entry[] => {
    const { timer } = cancel;
    const when = whenAndWho(record, cancel);
    const dueUs = when.at + timer.leftMs * 1_000;
    if (timer.isReplaced || dueUs > record.untilUs || causeWithId(cancel.cause).kind === 'check') return [];
    const text = `cancelled ${timerWords(timer)}, due at ${instant(dueUs)}. That line set no later one`;
    return [{ kind: 'detail', ...when, ...whyAndWhere(cancel), text }];
  });
}

function timerWords({ ms, repeats, place, within }: ObservationOf<'timerCancelled'>['timer']): string {
  const kind = repeats ? 'an interval' : 'a timer';
  return `${kind} of ${preciseDuration(ms * 1_000)} from ${within || fileAndLine(place)}`;
}
