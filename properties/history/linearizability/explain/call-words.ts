/**
 * Describes an operation as the parts of a sentence: who called what, and what the call returned. A model
 * describes an operation as one text, such as `get k7 → 41`, so these functions take that text apart.
 */
import type { Operation } from '../../history.ts';
import { asClient, counted, forPeople } from './for-people.ts';
import { describeOperation, type AnyModel } from '../model.ts';
import { shownValue } from '../models/json-value.ts';
import { register } from '../models/register.ts';

/** The name of the client that has sent the operation; undefined if none has. */
export type ClientOf = (operation: Operation) => string | undefined;

export interface CallWords {
  /** The caller and the request: `c1’s “get a”`, `process 3’s “read”`. */
  readonly call: string;
  /** The same at the start of a sentence. A client's name keeps its case. */
  readonly subject: string;
  /** A verb in the past tense with the response: `returned 41`, `returned ok`. */
  readonly result: string;
}

/** A longer request or response is cut, because the list of operations below the sentence has all of it. */
const textMax = 80;

/** @param isVersionLeftOut the sentence is about values, so the versions of a register would distract */
export function callWordsOf(
  model: AnyModel,
  operation: Operation,
  client: string | undefined,
  isVersionLeftOut = false,
): CallWords {
  const { process, value } = operation;
  const { request, response, whole } = partsOf(model, operation);
  // The model of a lock names the client, too.
  const asked =
    client === undefined
      ? request
      : request?.replace(`,${asClient(client)}`, '').replace(asClient(client), '');
  const what = asked === undefined ? 'operation' : `“${shortened(asked)}”`;
  // The end of a session is an operation of no process.
  const by = (noun: string): string => (process < 0 ? what : `${client ?? `${noun} ${process}`}’s ${what}`);
  const names = { call: by('process'), subject: by('Process') };
  if (response === undefined) return { ...names, result: `ended as “${shortened(whole)}”` };
  if (Array.isArray(value) && response.length > textMax)
    return { ...names, result: `returned ${counted(value.length, 'element')}` };
  const isPlain = isVersionLeftOut && model.describe === register.describe;
  const text = (isPlain ? withoutVersion(operation) : undefined) ?? response;
  return { ...names, result: `returned ${quotedIfWords(shortened(text))}` };
}

/** Words inside a sentence are quoted: `returned “not done”`. Numbers, JSON and `ok` need no quotes. */
export function quotedIfWords(text: string): string {
  const isLiteral = /^(ok|null|true|false|-?[\d.]+( \(.*\))?|[[{"].*)$/.test(text);
  return isLiteral ? text : `“${text}”`;
}

/** A value of the history, ready to stand in a sentence. */
export function valueInSentence(value: unknown): string {
  return quotedIfWords(shortened(forPeople(shownValue(value))));
}

function shortened(text: string): string {
  const letters = [...text];
  return letters.length <= textMax ? text : `${letters.slice(0, textMax - 1).join('')}…`;
}

interface Parts {
  readonly whole: string;
  /** Absent, like `response`, if the model mixes the two, as in the transaction `txn x → 1, y = 2`. */
  readonly request?: string;
  readonly response?: string;
}

function partsOf(model: AnyModel, { op, value }: Operation): Parts {
  const whole = describeOperation(model, op, value);
  const recorded = value === undefined ? 'ok' : forPeople(shownValue(value));
  const isWrite = model.readOnly?.(op, value) === false;
  const isRead = model.readOnly?.(op, value) === true;
  if (model.describe === undefined)
    return {
      whole,
      request: forPeople(requestOf(op)),
      response: isWrite && value === null ? 'ok' : recorded,
    };
  const request = describedRequest(model, op);
  if (request === null) return { whole };
  if (request === whole) {
    // The model leaves the response out. A write may have echoed its request, as a transaction does.
    const isEmpty = typeof value === 'object' && (isWrite || (value === null && !isRead));
    return { whole, request, response: isEmpty ? 'ok' : recorded };
  }
  const rest = whole.startsWith(request) ? whole.slice(request.length) : '';
  const response = /^(?: ?(?:→|->|=>|=|:) ?| )(.+)$/.exec(rest)?.[1];
  return response === undefined ? { whole } : { whole, request, response };
}

/** The model's text for an operation without a response; null if it has none. */
function describedRequest(model: AnyModel, op: unknown): string | null {
  try {
    return describeOperation(model, op, undefined).replace(/ ?(→|->|=>) ?undefined$/, '');
  } catch {
    // A user's `describe` may rely on a response if all operations of the history have one.
    return null;
  }
}

/** For a model without `describe`: `{ f: 'vote', for: 'a' }` reads `vote for a`. */
function requestOf(op: unknown): string {
  if (typeof op !== 'object' || op === null || !('f' in op) || typeof op.f !== 'string')
    return shownValue(op);
  const { f, ...fields } = op;
  const words = Object.entries(fields)
    .filter(([name, field]) => field !== undefined && !(name === 'value' && field === null))
    .map(([name, field]) => (name === 'key' || name === 'value' ? '' : `${name} `) + shownValue(field));
  return [f, ...words].join(' ');
}

/** The response of the model `register` to a `get` or a `put` that succeeded. */
function withoutVersion({ op, value }: Operation): string | undefined {
  const reply = value as { readonly value?: unknown; readonly version?: unknown } | null | undefined;
  if (typeof reply?.version !== 'number') return undefined;
  const { f } = op as { readonly f: string };
  return f === 'put' ? 'ok' : f === 'get' ? forPeople(shownValue(reply.value)) : undefined;
}
