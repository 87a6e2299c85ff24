/**
 * Says in one sentence why a history is not linearizable: `c1’s “get a” returned null, though it began 8.12
 * ms after c0’s “put a = 1” had returned ok`. The terminal, the pages, the CI reports and failed tests all
 * show this sentence, so that a reader meets one explanation everywhere.
 */
import { lengthOfTime } from '../../../../core/text/length-of-time.ts';
import type { Operation } from '../../history.ts';
import { callWordsOf, quotedIfWords, valueInSentence, type CallWords, type ClientOf } from './call-words.ts';
import type { Cause } from './cause.ts';
import { shortSidesOf, wrongValuesOf, type ResponseComparison } from './compare-response.ts';
import { contradictedBy } from './contradiction.ts';
import { either, forPeople } from './for-people.ts';
import type { AnyModel } from '../model.ts';
import type { WrongElement } from '../history-rules.ts';
import { isBuiltIn } from '../models-by-name.ts';

/** The facts about a wrong response. A check of a stream knows only the required fields. */
export interface WrongResponse {
  readonly model: AnyModel;
  readonly key: string | number | null;
  /** The operation that cannot be linearized. */
  readonly failed: Operation;
  /** The states that the other operations can have left when it returned, in words. */
  readonly possible: readonly string[];
  /** Whether `possible` has the states of all valid orders. */
  readonly isAll: boolean;
  /** More states, which only an operation that had not returned can have left. */
  readonly supposed?: readonly string[];
  readonly cause?: Cause | null;
  readonly element?: WrongElement | null;
  /** A valid order of the operations before `failed` returned. */
  readonly order?: readonly Operation[] | undefined;
  /** The operations that are not linearizable by themselves. */
  readonly proof?: readonly Operation[];
  readonly clientOf?: ClientOf | undefined;
  /** For locks and barriers: the response beside those that the model allows. */
  readonly comparison?: ResponseComparison | null;
}

export interface Headline {
  /** The sentence, without a full stop. */
  readonly headline: string;
  /** The headline, followed by the facts that it leaves out. */
  readonly message: string;
  /** The other operations that the message names. The one that the headline names comes first. */
  readonly named: readonly Operation[];
}

/** Why a response is wrong. */
interface Objection {
  /** Replaces the usual words for the response: `did not return 7`. */
  readonly result?: string;
  /** The end of the headline: `though no operation wrote 8`. */
  readonly clause: string;
  /** Further sentences, without full stops. */
  readonly more: readonly string[];
  readonly named: readonly Operation[];
}

/** States of more characters get a sentence of their own, so that the headline stays short. */
const statesInHeadlineMax = 80;

/** Writes the headline and the message of a history that is not linearizable. */
export function headlineOf(wrong: WrongResponse): Headline {
  const { failed, element = null, comparison = null } = wrong;
  const byValue = element === null ? objectionToValue(wrong) : null;
  const objection =
    element === null ? (byValue ?? objectionToState(wrong)) : objectionToElement(wrong, element);
  const { call, subject, result, clause, more, named } = {
    ...wordsFor(wrong, failed, byValue !== null),
    ...(comparison === null ? objection : withComparison(objection, comparison)),
  };
  const headline = `${subject}${onKey(wrong, call + result)} ${result}, ${clause}`;
  return { headline, message: [headline, ...more].map((one) => `${one}.`).join(' '), named };
}

/** Adds what the model allows. If only some values of the response are wrong, the headline names those. */
function withComparison(objection: Objection, comparison: ResponseComparison): Objection {
  const { observed, allowed, fields } = comparison;
  const allows = `The model allows ${either(
    allowed.map((one) => `“${one}”`),
    'or',
  )}`;
  if (fields.length === 0) return { ...objection, more: [...objection.more, allows] };
  const whole = `returned “${observed}”`;
  const wrong = wrongValuesOf(fields);
  if (wrong.length === 0) return { ...objection, result: whole, more: [allows, ...objection.more] };
  const values = shortSidesOf(comparison);
  const verb = allowed.length > 1 ? 'would be' : wrong.length > 1 ? 'are' : 'is';
  return {
    result: `returned ${values.observed}`,
    clause: `but ${values.expected} ${verb} right`,
    more: [`In full, it ${whole}, ${objection.clause}`, allows, ...objection.more],
    named: objection.named,
  };
}

function wordsFor({ model, clientOf }: WrongResponse, o: Operation, isVersionLeftOut = false): CallWords {
  return callWordsOf(model, o, clientOf?.(o), isVersionLeftOut);
}

/** A user's model may leave the key out of its descriptions. */
function onKey({ model, key }: WrongResponse, described: string): string {
  if (key === null || isBuiltIn(model)) return '';
  const name = forPeople(String(key));
  const quoted = described.slice(described.indexOf('“'));
  // Transactions that share keys are checked together, under the list of these keys.
  return name.split(', ').some((part) => quoted.includes(part)) ? '' : ` on the key ${name}`;
}

/** For a set, a queue or a stack: the element that it has lost, or should not have. */
function objectionToElement(
  wrong: WrongResponse,
  { sentence, isCapitalized, lost }: WrongElement,
): Objection {
  if (lost === undefined) {
    const [first = '', ...more] = forPeople(sentence).split('. ');
    const reason = isCapitalized === true ? first.charAt(0).toLowerCase() + first.slice(1) : first;
    return { clause: `which is wrong: ${reason}`, more, named: [] };
  }
  const { element, shownBy, overtakenBy, remarks } = lost;
  const more = forPeople(remarks).split('. ').slice(1);
  const { call, result } = wordsFor(wrong, shownBy);
  if (overtakenBy !== undefined) {
    const later = wordsFor(wrong, overtakenBy).call;
    const clause = `though ${call} had ${result} ${gap(shownBy, overtakenBy)}before ${later} began`;
    return { clause, more, named: [shownBy, overtakenBy] };
  }
  // In a list of many elements, a reader would not see which one matters.
  const name = valueInSentence(element);
  const had = Array.isArray(shownBy.value) ? `shown ${name}` : result;
  return {
    ...(Array.isArray(wrong.failed.value) && { result: `did not return ${name}` }),
    clause: `though it began ${gap(shownBy, wrong.failed)}after ${call} had ${had}`,
    more,
    named: [shownBy],
  };
}

/** Says what became of the written value that the response shows; null if that does not prove it wrong. */
function objectionToValue(wrong: WrongResponse): Objection | null {
  const { model, failed, cause = null } = wrong;
  if (cause === null || cause.why === 'written') return null;
  const call = (o: Operation): string => wordsFor(wrong, o).call;
  const value = valueInSentence(model.hindsight?.shows(failed.op, failed.value));
  const [wrote, written] = model.hindsight?.overwrites === true ? ['wrote', 'written'] : ['added', 'added'];
  // A value that the object held from the start needs no write.
  const isInitial = model.step(model.init(), failed.op, failed.value) !== null;
  switch (cause.why) {
    case 'no longer the first state':
      return { clause: beganAfter(wrong, cause.by, true), more: [], named: [cause.by] };
    case 'overwritten': {
      const { writer, by, shownBy } = cause;
      const origin =
        shownBy === null
          ? `That write had overwritten the value of ${call(writer)}`
          : `So ${call(by)} had already overwritten the value of ${call(writer)}`;
      const named = shownBy === null ? [by, writer] : [shownBy, by, writer];
      return { clause: beganAfter(wrong, shownBy ?? by, true), more: [origin], named };
    }
    case 'never written': {
      if (isInitial) return null;
      const { refused } = cause;
      if (refused === null) return { clause: `though no operation ${wrote} ${value}`, more: [], named: [] };
      const clause = `though only ${call(refused)} would have ${written} ${value}, and that is recorded as failed`;
      return { clause, more: [], named: [refused] };
    }
    case 'not yet written': {
      if (isInitial) return null;
      const { writer } = cause;
      const clause = `though it ended ${gap(failed, writer)}before ${call(writer)} began`;
      return { clause, more: [], named: [writer] };
    }
    case 'taken': {
      const { writer, by } = cause;
      const clause = `though ${call(by)} also returned ${value}, which only ${call(writer)} added`;
      return { clause, more: [], named: [by, writer] };
    }
  }
}

/** For any model: the operation after which the response was no longer legal, and the state instead. */
function objectionToState(wrong: WrongResponse): Objection {
  const { model, failed, possible, isAll, supposed = [], order = [], proof = [] } = wrong;
  const states = either(possible.map(quotedIfWords), 'or');
  const were = `the state was ${states}${isAll ? '' : ' in every order that was tried'}`;
  const stateSentences = possible.length === 0 ? [] : [`At that point ${were}`];
  const more =
    supposed.length === 0
      ? []
      : ['Operations whose outcome was still unknown cannot explain the response either'];
  const other = contradictedBy(model, failed, order, proof);
  if (other !== null) {
    const { call, result } = wordsFor(wrong, other);
    const overlaps = other.completedAt >= failed.invokedAt;
    const clause = overlaps ? `though ${call}, which overlapped it, ${result}` : beganAfter(wrong, other);
    return { clause, more: [...stateSentences, ...more], named: [other] };
  }
  if (possible.length > 0 && states.length <= statesInHeadlineMax)
    return { clause: `though at that point ${were}`, more, named: [] };
  return {
    clause: 'which no order of the operations explains',
    more: [...stateSentences, ...more],
    named: [],
  };
}

function beganAfter(wrong: WrongResponse, earlier: Operation, isVersionLeftOut = false): string {
  const { call, result } = wordsFor(wrong, earlier, isVersionLeftOut);
  return `though it began ${gap(earlier, wrong.failed)}after ${call} had ${result}`;
}

/** The time from the end of one operation to the start of the next, with a space; empty if none is known. */
function gap({ completedUs = NaN }: Operation, { invokedUs = NaN }: Operation): string {
  const us = invokedUs - completedUs;
  return us >= 0.5 && Number.isFinite(us) ? `${lengthOfTime(us)} ` : '';
}
