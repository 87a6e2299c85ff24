/** A step of a recorded run in words, by what its host received, or by what the world did. */
import type { Observation, ObservationOf } from '../../core/observe.ts';
import { countWhile } from '../../core/text/count-while.ts';
import { hostName } from '../../properties/run/hosts.ts';
import type { ObservedStep, RunRecord } from '../../properties/run/run-record.ts';
import { observationsOf } from '../../properties/run/run-record.ts';
import { deliveryOf } from './event-text.ts';
import { instant } from './figures.ts';
import { fileLossWords } from './file-loss-words.ts';
import { formatObservation, formatOperation } from './observation-words.ts';

export function messageText({ steps, messages, texts }: RunRecord, step: number): string {
  const text = texts.get(step) ?? '';
  const words = deliveryOf(text)?.words ?? text;
  return words === '' ? messages.label[steps.message[step]!]! : words;
}

/** A step as the trace has it; of an fsync, what it made durable. */
export function stepText(record: RunRecord, step: number): string {
  const { steps, messages, texts } = record;
  const message = steps.message[step]!;
  const text = texts.get(step);
  if (message >= 0)
    return `heard from ${hostName(steps.host[messages.step[message]!]!, record)}: ${messageText(record, step)}`;
  if (steps.kind[step] === 'timer') return `woke up (${text ?? 'timer'})`;
  const durable = steps.kind[step] === 'fsynced' ? durableIndex(record, step) : null;
  if (durable !== null) return `had its log durable up to entry ${durable}`;
  if (steps.kind[step] === 'start') return text === undefined ? 'started' : `started (${text})`;
  return `handled an event: ${text ?? steps.kind[step]!}`;
}

/**
 * An observation with what else is known of it: what was asked in an operation that got no answer, what a
 * power cut took.
 */
export function observationText(record: RunRecord, step: number, observation: Observation): string {
  const { kind, id, outcome, power } = observation as { readonly [field: string]: unknown };
  const text = formatObservation(observation, record);
  if (kind === 'crashed' && power === true)
    return `${text}${notDurable(record, step) || lostData(record, step)}`;
  if (kind !== 'completed' || outcome === 'ok') return text;
  const asked = record.observations.find(
    ({ observation: one }) => one.kind === 'invoked' && (one as { id?: unknown }).id === id,
  )?.observation as { op?: unknown } | undefined;
  if (asked === undefined) return text;
  const what = formatOperation(asked.op);
  return outcome === 'fail'
    ? `heard that this failed: ${what}`
    : `gave up, not knowing whether it took effect: ${what}`;
}

/** The write that was lost with the power: the last one of which the fsync was not over. */
function notDurable(record: RunRecord, step: number): string {
  const durable = new Map<string, number>();
  for (const { step: at, observation } of observedBefore(record, step)) {
    if (observation.kind === 'started') break;
    const { kind, file, length } = observation as { kind: string; file: string; length: number };
    if (kind === 'fsynced') durable.set(file, Math.max(length, durable.get(file) ?? 0));
    if (kind === 'fsyncStarted' && length > (durable.get(file) ?? 0))
      return ` before what it wrote at ${instant(record.steps.at[at]!)} was durable`;
    if (kind === 'fsyncStarted') break;
  }
  return '';
}

/** What a power cut took that no fsync was about to save. */
function lostData(record: RunRecord, step: number): string {
  const lost = observationsOf(record, step).find(({ observation }) => observation.kind === 'filesLost');
  if (lost === undefined) return '';
  return `, and ${fileLossWords((lost.observation as ObservationOf<'filesLost'>).losses)}`;
}

/** Up to which entry the log of a host was durable after an fsync; null where that was not recorded. */
function durableIndex(record: RunRecord, step: number): number | null {
  const synced = observationsOf(record, step).find(({ observation }) => observation.kind === 'fsynced');
  if (synced === undefined) return null;
  const { file, length } = synced.observation as { file: string; length: number };
  for (const { observation } of observedBefore(record, step)) {
    if (observation.kind !== 'recordsWritten') continue;
    const batch = observation as { file: string; end: number; lastIndex: number };
    if (batch.file === file && batch.end <= length) return batch.lastIndex;
  }
  return null;
}

/** Observations of all hosts that are looked through for one fsync. */
const lookBackMax = 20_000;

/** Lists what the host of a step observed before it, the last first. */
function* observedBefore({ steps, observations }: RunRecord, step: number): Iterable<ObservedStep> {
  const before = countWhile(observations.length, (i) => observations[i]!.step < step);
  for (let i = before - 1; i >= Math.max(0, before - lookBackMax); i -= 1)
    if (steps.host[observations[i]!.step] === steps.host[step]) yield observations[i]!;
}
