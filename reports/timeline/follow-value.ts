/**
 * The steps of a timeline for a property that gave no evidence: what it heard before it failed, and the
 * messages that carried the value which those observations share, such as all messages about one transaction.
 */
import { escapeRegExp } from '../../core/text/plain-text.ts';
import type { Finding } from '../../properties/finding.ts';
import { hostName } from '../../properties/run/hosts.ts';
import type { RunRecord } from '../../properties/run/run-record.ts';
import { formatObservation } from '../words/observation-words.ts';
import { messageText } from '../words/step-words.ts';
import type { TimelineSources } from './conflict.ts';
import { heardBefore, type HeardBefore, type SharedField } from './heard-before.ts';
import { eventWords, senderOf } from './messages.ts';
import type { Candidate } from './rules.ts';

export function followValue(sources: TimelineSources, finding: Finding): Candidate[] {
  const { record, conflict } = sources;
  const heard = heardBefore(record, finding);
  const [first] = heard;
  const shared = first?.shared;
  // One of the same kind that shares only a commoner value is probably about something else.
  const isAside = (one: HeardBefore): boolean =>
    one.shared === null || (one.shared !== shared && one.observation.kind === first?.observation.kind);
  const observations = heard.map((one): Candidate => ({
    rule: isAside(one) ? 'near' : 'operation',
    weight: 80,
    step: one.step,
    text: formatObservation(one.observation, record),
  }));
  if (shared == null) return observations;
  const deliveries = deliveriesOf(record, shared, conflict.at(-1)?.step ?? 0);
  return [...observations, ...deliveries.map((delivery) => withAnswer(delivery, sources))];
}

/** If the receiver reacted with a message that led to the conflict, its step has both messages. */
function withAnswer(delivery: Candidate, { record, causes, conflict }: TimelineSources): Candidate {
  const answered = conflict.find(({ step }) => causes.sender[step] === delivery.step)?.step;
  if (answered === undefined) return delivery;
  const sent = `sent ${hostName(record.steps.host[answered]!, record)}: ${messageText(record, answered)}`;
  return { ...delivery, rule: 'message', weight: 82, text: `${delivery.text}, and ${sent}` };
}

/** A message that arrived several times is one step, because a protocol may ask until it gets an answer. */
function deliveriesOf(record: RunRecord, shared: SharedField, untilStep: number): Candidate[] {
  const mention = mentionOf(shared);
  const deliveries = [...record.texts.keys()].flatMap((step) => {
    const from = step < untilStep ? senderOf(record, step) : undefined;
    const text = from === undefined ? '' : messageText(record, step);
    return from !== undefined && mention.test(text) ? { step, from, text } : [];
  });
  const alike = Map.groupBy(
    deliveries,
    ({ step, from, text }) => `${from} ${record.steps.host[step]} ${text}`,
  );
  return [...alike.values()].flatMap(([first, ...again]) => {
    if (first === undefined) return [];
    const { step, from, text } = first;
    const repeated = { text: `heard ${again.length + 1} times from ${hostName(from, record)}: ${text}` };
    return {
      rule: 'object',
      weight: 70,
      step,
      ...eventWords(record, step),
      ...(again.length > 0 && repeated),
    };
  });
}

/** Messages are shown as JSON. A text counts in any field, but a number is too common for that. */
function mentionOf({ name, value }: SharedField): RegExp {
  const json = `${typeof value === 'string' ? '' : `${JSON.stringify(name)}:`}${JSON.stringify(value)}`;
  return new RegExp(`${escapeRegExp(json)}(?![\\d.])`);
}
