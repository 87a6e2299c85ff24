/** The events and messages of a page, as columns, of those steps of the record that are drawn. */
import type { Observation } from '../../../core/observe.ts';
import { journeysOf } from '../../../properties/run/message-fates.ts';
import { observationsOf } from '../../../properties/run/run-record.ts';
import { formatObservation, shortValue } from '../../words/observation-words.ts';
import { stepText } from '../../words/step-words.ts';
import { cut } from '../../words/visible-text.ts';
import type { EventTable, MessageTable } from '../run-page.ts';
import type { Drawn } from './drawn-steps.ts';
import { formatAnswer } from './operation-table.ts';
import type { PageSources } from './page-sources.ts';
import { Places } from './places.ts';

/**
 * Events that have words beside those of the slice and the timeline: the last ones up to the violation, and
 * those after it.
 */
const textsMax = 3_000;
/** Characters of a text at most: a trace may have a message of a megabyte. */
const textMax = 1_000;
const listedMax = 3;
/** Observations that every entry and fsync makes. They are shown only if a step has no others. */
const dull =
  /^(fsync|folderSynced|recordsWritten|journaled|committed|applied|entryAppended|answeredLate|sessionRenewed)/;

/** The events. @param reported places in the table that need words */
export function eventTable(sources: PageSources, drawn: Drawn, reported: readonly number[]): EventTable {
  const { record, past } = sources;
  const { steps } = record;
  const kinds = new Places();
  const messagePlace = new Map(drawn.messages.map((message, place) => [message, place]));
  const last = new Int32Array(record.hosts).fill(-1);
  const previous: number[] = [];
  drawn.steps.forEach((step, place) => {
    const host = steps.host[step]!;
    previous.push(last[host]!);
    last[host] = place;
  });
  const column = (of: readonly number[]): number[] => drawn.steps.map((step) => of[step]!);
  return {
    seq: column(steps.seq),
    atUs: column(steps.at),
    host: column(steps.host),
    kind: drawn.steps.map((step) =>
      kinds.of(steps.kind[step] === '' ? 'step' : shortValue(steps.kind[step]!)),
    ),
    kinds: kinds.names,
    message: drawn.steps.map((step) => messagePlace.get(steps.message[step]!) ?? -1),
    previous,
    past: drawn.steps.map((step) => (past[step] === 1 ? 1 : 0)),
    texts: textsOf(sources, drawn, reported),
  };
}

export function messageTable({ record, isRoutine }: PageSources, drawn: Drawn): MessageTable {
  const { steps, messages } = record;
  const labels = new Places();
  const column = (make: (message: number) => number): number[] => drawn.messages.map(make);
  const receiver = (message: number): number => drawn.receivedBy[message]!;
  const journeyOf = journeysOf(record);
  const journeys = drawn.messages.map((one) => journeyOf(one, receiver(one) >= 0));
  return {
    sent: column((one) => drawn.placeOf[messages.step[one]!]!),
    received: column((one) => drawn.placeOf[receiver(one)] ?? -1),
    from: column((one) => steps.host[messages.step[one]!]!),
    to: column((one) => messages.to[one]!),
    sentUs: column((one) => steps.at[messages.step[one]!]!),
    receivedUs: column((one) => steps.at[receiver(one)] ?? -1),
    fate: journeys.map(({ fate }) => fate),
    reachedUs: journeys.map(({ reachedUs }) => reachedUs),
    label: column((one) => labels.of(shortValue(messages.label[one]!))),
    labels: labels.names,
    routine: drawn.messages.map((one) => (isRoutine(one) ? 1 : 0)),
  };
}

/** An observation in words; of an answer what it says, not how it is made. */
function formatObserved(observation: Observation, record: PageSources['record']): string {
  const { kind, outcome, value } = observation as Record<string, unknown>;
  return kind === 'completed' && outcome === 'ok'
    ? `got the response: ${formatAnswer(value)}`
    : formatObservation(observation, record);
}

/** An event in words: the host's observation, or else the message or timer that it received. */
function wordsOf({ record }: PageSources, step: number): string {
  const observed = observationsOf(record, step);
  const relevant = observed.filter(({ observation }) => !dull.test(observation.kind));
  const received = stepText(record, step);
  const words = relevant.slice(0, listedMax).map(({ observation }) => formatObserved(observation, record));
  if (relevant.length > listedMax) words.push(`and ${relevant.length - listedMax} more`);
  return cut(words.length === 0 ? received : words.join('; '), textMax);
}

function textsOf(
  sources: PageSources,
  drawn: Drawn,
  reported: readonly number[],
): { [event: number]: string } {
  const texts: { [event: number]: string } = Object.create(null) as { [event: number]: string };
  const conflict = sources.conflict.at(-1);
  const centre = conflict === undefined ? drawn.steps.length - 1 : drawn.placeOf[conflict.step]!;
  const from = Math.max(0, centre - Math.floor(textsMax * 0.8));
  const around = drawn.steps.slice(from, from + textsMax).map((_, i) => from + i);
  for (const event of [...reported, ...around]) texts[event] ??= wordsOf(sources, drawn.steps[event]!);
  return texts;
}
