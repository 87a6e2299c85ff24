/** Words for the deciding steps of a protocol's timeline, which say how each step led to the next. */
import { hostName } from '../../properties/run/hosts.ts';
import type { RunRecord } from '../../properties/run/run-record.ts';
import { formatObservation } from '../words/observation-words.ts';
import { messageText } from '../words/step-words.ts';
import type { Subject } from './conflict.ts';
import type { DecidingStep } from './deciding-steps.ts';
import { eventWords, senderOf, senderText, sentWords } from './messages.ts';
import type { Candidate } from './rules.ts';
import { essential } from './states/weights.ts';
import { strikeText } from './strikes.ts';

/** @param found the words that other rules have for this step, if any */
export function decidingCandidate(
  record: RunRecord,
  subject: Subject,
  deciding: DecidingStep,
  found: Candidate | undefined,
): Candidate {
  const { step, role, observation } = deciding;
  const base = {
    step,
    weight: essential,
    rule: role === 'outage' ? 'host' : role === 'reset' ? 'entry' : 'message',
  } as const;
  const struck = strikeText(record, step);
  if (struck !== '') return { ...base, text: struck };
  if (role === 'reset') return { ...base, text: formatObservation(observation!, record) };
  if (found !== undefined) return { ...found, weight: essential };
  if (observation?.kind === 'started') return { ...base, text: 'restarted', namesInput: true };
  if (role === 'outage') return { ...base, text: formatObservation(observation!, record) };
  if (deciding.role !== 'sender') return { ...base, ...eventWords(record, step) };
  const text = senderText(record, step, subject);
  if (text !== null) return { ...base, text };
  const isMessage = senderOf(record, deciding.receiver) !== undefined;
  return { ...base, ...(isMessage ? sentWords(record, step, deciding.receiver) : eventWords(record, step)) };
}

/** Adds to a step what its words do not yet say of its roles: which input it handled, or what it sent. */
export function withRoles(record: RunRecord, candidate: Candidate, all: readonly DecidingStep[]): Candidate {
  const roles = all.filter(({ step }) => step === candidate.step);
  if (roles.length === 0) return candidate;
  const handles = roles.some(({ role }) => role === 'violation' || role === 'input');
  const clauses = [
    handles ? inputClause(record, candidate) : '',
    ...roles.map((one) => (one.role === 'sender' ? sentClause(record, candidate, one.receiver) : '')),
  ].join('');
  const { text, action = text } = candidate;
  return { ...candidate, text: text + clauses, action, isRequired: true, isMinor: false };
}

/** A client's step is about its response, and the step before it says who has sent that. */
function inputClause(record: RunRecord, { step, action, namesInput }: Candidate): string {
  const { steps, messages, servers } = record;
  if (steps.host[step]! >= servers || action !== undefined || namesInput === true) return '';
  const from = senderOf(record, step);
  if (from !== undefined)
    return `, on ${messages.label[steps.message[step]!]!} from ${hostName(from, record)}`;
  if (steps.kind[step] === 'timer') return ', on a timer';
  return steps.kind[step] === 'fsynced' ? ', at the end of an fsync' : '';
}

function sentClause(record: RunRecord, { namesOutput }: Candidate, receiver: number): string {
  const { steps, servers } = record;
  if (namesOutput === true) return '';
  if (senderOf(record, receiver) === undefined) return ', and began an fsync';
  const to = steps.host[receiver]!;
  const name = hostName(to, record);
  return to >= servers ? `, and replied to ${name}` : `, and sent ${name}: ${messageText(record, receiver)}`;
}
