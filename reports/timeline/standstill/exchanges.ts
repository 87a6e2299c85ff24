/**
 * Messages between servers during a part of a run: what was sent, whether it arrived, and what was answered.
 */
import { countWhile } from '../../../core/text/count-while.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { hostName } from '../../../properties/run/hosts.ts';
import { deliveryOf } from '../../words/event-text.ts';
import { exact, instant } from '../../words/figures.ts';
import type { StepWords } from '../rules.ts';

/** Followers, candidates and voters that a timeline tells of. */
export const hostsMax = 2;
/** Leaders and candidates that nobody heard for so long before the end do not count. */
export const silentMaxUs = 1_000_000;

export interface Sent {
  /** The step that sent it. */
  readonly step: number;
  readonly from: number;
  readonly to: number;
  readonly label: string;
  /** The step that received it; -1: none, because it was lost or still under way. */
  readonly received: number;
  readonly lost: boolean;
  /** In words that begin with its type. */
  readonly text: string;
}

/** The part of a run in which nothing went on. */
export interface Standstill {
  readonly record: RunRecord;
  /** 1 by step: it happened before the conflict. */
  readonly past: Uint8Array;
  /** Between servers, since the conflict began. */
  readonly exchanges: readonly Sent[];
  readonly fromUs: number;
  readonly until: number;
  readonly group: number | undefined;
}

/**
 * @param group only its messages; undefined: the run has no groups
 * @returns in the order in which they were sent
 */
export function exchangesOf(
  record: RunRecord,
  group: number | undefined,
  from: number,
  until: number,
): readonly Sent[] {
  const { steps, messages, servers, texts, lostTexts } = record;
  const received = new Map<number, number>();
  for (let step = until; step >= from; step -= 1) {
    if (steps.message[step]! >= 0) received.set(steps.message[step]!, step);
  }
  const prefix = group === undefined ? '' : `group ${group}: `;
  const found: Sent[] = [];
  const first = countWhile(messages.step.length, (place) => messages.step[place]! < from);
  for (let place = first; place < messages.step.length && messages.step[place]! <= until; place += 1) {
    const step = messages.step[place]!;
    const [host, to] = [steps.host[step]!, messages.to[place]!];
    if (host >= servers || to >= servers) continue;
    const arrived = received.get(place) ?? -1;
    const event = texts.get(arrived) ?? '';
    const text = lostTexts.get(place) ?? deliveryOf(event)?.words ?? event;
    if (!text.startsWith(prefix)) continue;
    const label = messages.label[place]!;
    found.push({
      step,
      from: host,
      to,
      label,
      received: arrived,
      lost: messages.copies[place] === 0,
      text: text.slice(prefix.length) || label,
    });
  }
  return found;
}

/**
 * The first answer after a message arrived; undefined: there was none. Answers have the label of their
 * question, and `Reply`.
 */
export function answerTo(exchanges: readonly Sent[], { from, to, label, received }: Sent): Sent | undefined {
  if (received < 0) return undefined;
  return exchanges.find(
    (one) => one.step >= received && one.from === to && one.to === from && one.label === `${label}Reply`,
  );
}

/** @param remark follows the response, such as ` (its own log ends at 797@15)` */
export function responseWords(
  record: RunRecord,
  exchanges: readonly Sent[],
  request: Sent,
  remark = '',
): StepWords {
  const answer = answerTo(exchanges, request);
  const name = hostName(request.from, record);
  if (answer === undefined) return { text: `did not answer ${name}${remark}` };
  const text = textOfSent(answer) + remark;
  return {
    text: `answered ${name}: ${text}`,
    arrow: { from: answer.from, to: answer.to, kind: 'response', text },
  };
}

export function textOfSent({ text, lost }: Sent): string {
  return lost ? `${text} (lost)` : text;
}

export function often(times: number, sinceUs: number): string {
  return times < 2 ? '' : `, ${exact(times)} times since ${instant(sinceUs)}`;
}
