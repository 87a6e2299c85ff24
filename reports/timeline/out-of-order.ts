/**
 * The messages that reached a host of the conflict out of order, or twice. Shrinking lets each message arrive
 * as usual unless the violation needs it otherwise, so the few that are left deserve a step.
 */
import { hostName } from '../../properties/run/hosts.ts';
import { messageText } from '../words/step-words.ts';
import type { TimelineSources } from './conflict.ts';
import { eventWords, senderOf } from './messages.ts';
import type { Candidate } from './rules.ts';

/** A run that has more of them was not shrunk, and they tell nothing. */
const FEW = 3;

export function outOfOrder({ record, past, conflict }: TimelineSources): Candidate[] {
  const { steps, messages } = record;
  const hosts = new Set(conflict.map(({ step }) => steps.host[step]));
  const heard = new Set<number>();
  /** By link: the highest number of a message that has arrived. */
  const newest = new Map<string, number>();
  const found: Candidate[] = [];
  for (const [step, message] of steps.message.entries()) {
    const from = senderOf(record, step);
    if (from === undefined || past[step] !== 1 || !hosts.has(steps.host[step])) continue;
    const link = `${from}>${steps.host[step]}`;
    const [number = 0, before = 0] = [messages.number[message], newest.get(link)];
    const how = heard.has(message) ? 'a second time' : 'late, after a newer message';
    heard.add(message);
    newest.set(link, Math.max(number, before));
    if (number > before) continue;
    const text = `heard from ${hostName(from, record)} ${how}: ${messageText(record, step)}`;
    found.push({ rule: 'message', weight: 85, step, ...eventWords(record, step), text });
    if (found.length > FEW) return [];
  }
  return found;
}
