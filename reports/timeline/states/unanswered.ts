/**
 * The messages that servers kept getting while nothing moved. A server that wrongly ignores a message changes
 * no state, so no change shows that mistake.
 */
import { groups } from 'd3-array';
import { hostName } from '../../../properties/run/hosts.ts';
import { messageText } from '../../words/step-words.ts';
import type { TimelineSources } from '../conflict.ts';
import { senderOf } from '../messages.ts';
import type { Candidate } from '../rules.ts';
import type { StateChange } from './differences.ts';

const timesMin = 3;
const shownMax = 4;

export function unanswered(
  { record, conflict }: TimelineSources,
  changes: readonly StateChange[],
  until: number,
): Candidate[] {
  const { steps, messages, servers } = record;
  const effective = new Set([...changes.map(({ step }) => step), ...messages.step]);
  const waiting = new Set(conflict.map(({ step }) => steps.host[step]));
  const received = [...steps.seq.keys()]

    // Before the states are known, nothing says that a message has changed nothing.
    .slice(Math.max(conflict[0]!.step, record.stateSpan?.from ?? 0), until + 1)
    .filter((step) => steps.message[step]! >= 0 && steps.host[step]! < servers);
  const inputOf = (step: number): string =>
    `${steps.host[step]} ${senderOf(record, step)} ${messages.label[steps.message[step]!]}`;
  return groups(received, inputOf)
    .map(([, same]) => same.slice(same.findLastIndex((step) => effective.has(step)) + 1))
    .filter((ignored) => ignored.length >= timesMin)
    .map(([step, ...more]): Candidate => {
      const from = senderOf(record, step!)!;
      const got = `got ${messageText(record, step!)} from ${hostName(from, record)}`;
      const text = `${got}, and ${more.length} more of its kind later: it sent nothing and changed nothing`;
      return { step: step!, rule: 'message', weight: waiting.has(from) ? 80 : 40, text };
    })
    .sort((a, b) => b.weight - a.weight)
    .slice(0, shownMax);
}
