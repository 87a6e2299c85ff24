/**
 * Finds a request that a step of the evidence has sent, and to which a server has not reacted at all. A
 * server that wrongly ignores a request makes no observation, so no other rule finds that step.
 */
import { observationsOf } from '../../properties/run/run-record.ts';
import type { TimelineSources } from './conflict.ts';
import { eventWords, isRoutine } from './messages.ts';
import type { Candidate } from './rules.ts';

/** A little more than that of the steps that have sent the inputs of the evidence. */
const weight = 69;

export function ignoredRequest({ record, causes, past, conflict }: TimelineSources): Candidate[] {
  const { steps, messages, servers } = record;
  const cited = new Set(conflict.map(({ step }) => step));
  const isIgnored = (step: number): boolean => {
    const label = messages.label[steps.message[step]!]!;
    // A reply needs no reaction.
    if (past[step] !== 1 || steps.host[step]! >= servers || isRoutine(label) || /reply/i.test(label))
      return false;
    return !messages.step.includes(step) && observationsOf(record, step).length === 0;
  };
  const step = causes.sender.findIndex((sender, one) => cited.has(sender) && isIgnored(one));
  if (step < 0) return [];
  const words = eventWords(record, step);
  return [{ step, rule: 'message', weight, ...words, text: `${words.text}, and sent nothing then` }];
}
