/**
 * Histories as JSON Lines, one document on each line:
 *
 * - an optional header on the first line: `{"history":1,"model":"cas-register","initial":88}`. `model` and
 *   `initial`, the initial value of each object, are optional;
 * - events in the order of real time: `{"type":"invoke","process":0,"f":"write","value":3}`, later
 *   `{"type":"ok","process":0}`. `type` is `invoke`, `ok`, `fail` or `info` (unknown). The other fields of an
 *   invocation, with `f`, are the request. The `value` of an end is the answer. Optional: `timeUs`
 *   (microseconds) and `id` (ascending; an end may repeat it). If the request consists of `f` and `value`
 *   only, they mean the same as in Jepsen's histories: a cas of `[1, 2]` is one from 1 to 2;
 * - or whole operations, in any order:
 *   `{"id":0,"process":0,"op":{"f":"read"},"invokedAt":1,"completedAt":4,"outcome":"ok","value":3}`, with the
 *   fields of `Operation`. Without `completedAt`, the operation never completed (`info`).
 *
 * The same documents may be the elements of one array. Jepsen's own JSON has the same fields, and means what
 * its EDN means (`jepsen-json.ts`).
 *
 * A file contains events or operations, not both. Numbers are doubles. An integer beyond 2^53 is refused,
 * because different ones could become equal. A decimal that would lose digits becomes a text.
 */
import { jsonIn } from '../../../core/text/plain-data.ts';
import type { Operation } from '../history.ts';
import { isSteps } from '../linearizability/models/transaction-steps.ts';
import { hasLongNumber, parseWithAllDigits } from './exact-numbers.ts';
import { cutAdvice, HistoryError, quoted } from './history-error.ts';
import { eventTypes, type EventType, type FirstValue, type SaidEvent } from './history-event.ts';
import { isOfNemesis } from './jepsen-json.ts';
import { placeIn } from './json-array.ts';
import type { JsonElement } from './json-splitter.ts';
import type { HistoryLimits } from './limits.ts';
import { camelCase, withoutColon } from './meaning.ts';
import { nemesisEvent } from './nemesis-events.ts';
import { isKnownOperation } from './operation-names.ts';
import type { TextLine } from './text-lines.ts';
import { isKeyedCas, isPair } from './value-shape.ts';

/** The content of a line. */
export type JsonLine =
  | { readonly says: 'header'; readonly model: string | null; readonly initial: FirstValue | null }
  | { readonly says: 'event'; readonly event: SaidEvent }
  | { readonly says: 'operation'; readonly operation: Operation };

type Fields = { readonly [name: string]: unknown };
type Bad = (what: string, next: string, code?: 'TIME_GOES_BACK') => HistoryError;

const outcomes: readonly unknown[] = ['ok', 'fail', 'info'];

/**
 * @param isJepsens whether the history is Jepsen's JSON
 * @throws HistoryError BAD_JSON, CUT_HISTORY, MIXED_FORMATS, NESTED_TOO_DEEP, BAD_EVENT
 */
export function readJsonLine(line: TextLine, limits: HistoryLimits, isJepsens: boolean): JsonLine {
  if (isOfNemesis(line.text)) return { says: 'event', event: faultIn(line, isJepsens) };
  const document = parse(line);
  const place = { line: line.line, column: 1 };
  const bad: Bad = (what, next, code) => new HistoryError(code ?? 'BAD_EVENT', place, what, next);
  if (typeof document !== 'object' || document === null || Array.isArray(document)) {
    throw bad(
      `each line is an object; this is ${quoted(line.text)}`,
      'write {"type":"invoke","process":0,"f":"read"}',
    );
  }
  const rounded = document as Fields;
  if (rounded['process'] === 'nemesis' || rounded['process'] === ':nemesis')
    return { says: 'event', event: faultIn(line, isJepsens) };
  checkValues(document, line, limits);
  const fields = hasLongNumber(line.text) ? withAllDigits(rounded, line.text) : rounded;
  if (Object.hasOwn(fields, 'history')) return header(fields, bad);
  if (Object.hasOwn(fields, 'invokedAt')) return { says: 'operation', operation: operationOf(fields, bad) };
  return { says: 'event', event: eventOf(fields, line, bad, isJepsens) };
}

/** Times stay numbers. Rounding keeps their order, and at worst makes two operations concurrent. */
const times = ['time', 'timeUs', 'invokedAt', 'completedAt', 'invokedUs', 'completedUs'];

function withAllDigits(rounded: Fields, text: string): Fields {
  const kept = Object.entries(rounded).filter(([name]) => times.includes(name));
  return { ...(parseWithAllDigits(text) as Fields), ...Object.fromEntries(kept) };
}

/** Reads an element of an array like a line. @throws HistoryError as `readJsonLine` */
export function readJsonElement(element: JsonElement, limits: HistoryLimits, isJepsens: boolean): JsonLine {
  const { text, place } = element;
  try {
    const read = readJsonLine({ text, line: place.line, whole: true }, limits, isJepsens);
    return read.says === 'event' ? { ...read, event: { ...read.event, place } } : read;
  } catch (error) {
    if (!(error instanceof HistoryError)) throw error;
    const next = error.code === 'BAD_JSON' ? 'correct the JSON there' : error.next;
    throw new HistoryError(error.code, placeIn(element, error.place?.column ?? 1), error.what, next);
  }
}

function faultIn({ text, line }: TextLine, isJepsens: boolean): SaidEvent {
  const fields = (jsonIn(text) ?? { f: /"f"\s*:\s*"([^"]*)"/.exec(text)?.[1] }) as Fields;
  const { f, value } = fields;
  const timeUs = timeOf(fields, isJepsens);
  const us = typeof timeUs === 'number' ? timeUs : NaN;
  const detail = typeof value === 'string' ? value : (JSON.stringify(value) ?? '');
  const event = nemesisEvent(typeof f === 'string' ? f : '', detail, us, { line, column: 1 });
  return { ...event, isRecordedTwice: isJepsens || hasIndexAndTime(fields) || fields['type'] === 'invoke' };
}

function parse({ text, line, whole }: TextLine): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    if (/^\s*(\{\s*:|#jepsen|\[\s*\{\s*:)/.test(text)) {
      throw new HistoryError(
        'MIXED_FORMATS',
        { line, column: 1 },
        `the history began as JSON Lines, and this line is EDN: ${quoted(text)}`,
        'use one format in each file',
      );
    }
    const message = (error as Error).message;
    const position = /position (\d+)/.exec(message)?.[1];
    const column = position === undefined ? text.length + 1 : Number(position) + 1;
    const cut = !whole && column > text.trimEnd().length;
    throw new HistoryError(
      cut ? 'CUT_HISTORY' : 'BAD_JSON',
      { line, column },
      cut
        ? `the text ends inside this document: ${quoted(text)}`
        : `this is not a JSON document: ${quoted(text.slice(Math.max(0, column - 21), column + 20))}`,
      cut ? cutAdvice : 'write one document on each line',
    );
  }
}

/** Checks the depth, and finds numbers that were rounded by the parser. */
function checkValues(document: object, { line, text }: TextLine, limits: HistoryLimits): void {
  let level: unknown[] = [document];
  for (let depth = 1; level.length > 0; depth += 1) {
    if (depth > limits.nesting) {
      throw new HistoryError(
        'NESTED_TOO_DEEP',
        { line, column: 1 },
        `brackets are nested more than ${limits.nesting} deep in one line`,
        'leave out the nested data: values of operations are small',
      );
    }
    const inner: unknown[] = [];
    for (const container of level) {
      for (const value of Object.values(container as object)) {
        if (typeof value === 'object' && value !== null) inner.push(value);
        else if (typeof value === 'number' && Number.isInteger(value) && !Number.isSafeInteger(value)) {
          const digits = /-?\d{16,}/.exec(text);
          throw new HistoryError(
            'BAD_EVENT',
            { line, column: (digits?.index ?? 0) + 1 },
            `a whole number is beyond 2^53: ${digits?.[0] ?? String(value)}`,
            'if it is a value, write it as a text, in quotes. If it is a time, subtract the start of the test from all times',
          );
        }
      }
    }
    level = inner;
  }
}

function header({ history, model, initial }: Fields, bad: Bad): JsonLine {
  if (history !== 1)
    throw bad(`version ${JSON.stringify(history)} of this format is not known`, 'write version 1');
  if (model !== undefined && typeof model !== 'string') {
    throw bad(`"model" is a name; got ${JSON.stringify(model)}`, 'leave it out, or name a model');
  }
  return { says: 'header', model: model ?? null, initial: initial === undefined ? null : { value: initial } };
}

function eventOf(fields: Fields, line: TextLine, bad: Bad, isJepsens: boolean): SaidEvent {
  const { id, value, index } = fields;
  // Elle needs no name for a transaction, and no process, so histories that were typed by hand have none.
  const isBare = (fields['f'] === undefined || fields['process'] === undefined) && isSteps(value);
  const { process = isBare ? 0 : undefined } = fields;
  const timeUs = timeOf(fields, isJepsens);
  const type = nameIn(fields['type']);
  if (!eventTypes.includes(type as EventType)) {
    throw bad(
      `"type" is invoke, ok, fail or info; got ${JSON.stringify(type) ?? 'none'}`,
      'write {"type":"invoke","process":0,"f":"read"}, or an operation with "invokedAt"',
    );
  }
  if (typeof process !== 'string' || process === '') whole('process', process, bad);
  if (id !== undefined) whole('id', id, bad);
  if (timeUs !== undefined && typeof timeUs !== 'number') {
    throw bad(
      `"timeUs" is a number of microseconds; got ${JSON.stringify(timeUs)}`,
      'correct it, or leave it out',
    );
  }
  const f = operationName(fields['f'] ?? (isBare && type === 'invoke' ? 'txn' : undefined));
  if ((type === 'invoke' || f !== undefined) && (typeof f !== 'string' || f === '')) {
    throw bad(`"f" names what is asked; got ${JSON.stringify(f) ?? 'none'}`, 'write "f":"read"');
  }
  const error = fields['error'] ?? (isJepsens ? fields['exception'] : null);
  return {
    type: type as EventType,
    process: process as number | string,
    f: (f as string | undefined) ?? '',
    value,
    isLiteral: !isJepsens,
    place: { line: line.line, column: 1 },
    ...(fields['process'] === undefined && { isAnonymous: true }),
    ...(type === 'invoke' && askedIn(fields, f as string, isJepsens)),
    ...((error ?? null) !== null && { hasError: true }),
    // Jepsen writes −1 if the event has no index yet.
    ...(isJepsens && typeof index === 'number' && index >= 0 && { index }),
    ...(id !== undefined && { id: id as number }),
    ...(timeUs !== undefined && { us: timeUs as number }),
  };
}

/** Fields of an invocation that are not part of the request. */
const aside: readonly string[] = ['type', 'process', 'id', 'f', 'timeUs'];

/** The operation, if its fields contain it. If `f` and `value` are the whole request, only the key. */
function askedIn(fields: Fields, f: string, isJepsens: boolean): Pick<SaidEvent, 'op' | 'key' | 'more'> {
  const isAside = (name: string): boolean =>
    aside.includes(name) ||
    ((isJepsens || hasIndexAndTime(fields)) && (name === 'index' || name === 'time')) ||
    (name === 'error' && fields[name] === null);
  // Most invocations of Jepsen hold nothing else, and the copies below take long.
  const isPlain = isJepsens && Object.keys(fields).every((name) => name === 'value' || isAside(name));
  if (isPlain) return {};
  const own: Fields = Object.fromEntries(Object.entries(fields).filter(([name]) => !isAside(name)));
  const { value, key, ...others } = own;
  const isKey = typeof key === 'string' || typeof key === 'number';
  const isWhole = f !== 'cas' || isPair(value) || (isKeyedCas(value) && key === undefined);
  const isSpelledOut = (f === 'cas' && !isWhole && value !== null) || 'from' in others || 'ops' in others;
  if (isJepsens && !isSpelledOut && (isKey || key === undefined))
    return { ...(isKey && { key }), ...(Object.keys(others).length > 0 && { more: others }) };
  if (isKnownOperation(f) && isWhole && Object.keys(others).length === 0 && (isKey || key === undefined)) {
    return isKey ? { key } : {};
  }
  // Jepsen's tests add fields such as "node" or "time". Beside them, a pair may still be [key value],
  // and the value of a transaction is still its steps.
  const isCompound =
    f === 'txn'
      ? !('ops' in others)
      : (isPair(value) || (f === 'cas' && isKeyedCas(value))) && !('from' in others);
  const mayBeWrapped = isKnownOperation(f) && isCompound && key === undefined;
  // A cas keeps its `value` beside `from` and `to`, because a user's model may read it there.
  if (mayBeWrapped && ('time' in fields || 'index' in fields)) return { more: f === 'cas' ? own : others };
  return { op: { f, ...own } };
}

/** Microseconds. Jepsen's `time` is in nanoseconds. */
function timeOf(fields: Fields, isJepsens: boolean): unknown {
  const { timeUs, time } = fields;
  const hasTime = isJepsens ? typeof time === 'number' : hasIndexAndTime(fields);
  return timeUs ?? (hasTime ? (time as number) / 1000 : undefined);
}

/** Recorders that imitate Jepsen write these two fields, which are then no part of the request. */
function hasIndexAndTime({ index, time }: Fields): boolean {
  return Number.isInteger(index) && Number.isInteger(time);
}

/** Removes the colon of an EDN keyword that was converted to JSON. */
function nameIn(value: unknown): unknown {
  return typeof value === 'string' ? withoutColon(value) : value;
}

/** `add-and-get` becomes `addAndGet`. Names that no built-in model has stay the same. */
function operationName(f: unknown): unknown {
  if (typeof f !== 'string') return f;
  const name = camelCase(withoutColon(f));
  return isKnownOperation(name) ? name : f;
}

function whole(name: string, value: unknown, bad: Bad): void {
  if (Number.isSafeInteger(value)) return;
  throw bad(`"${name}" is a whole number; got ${JSON.stringify(value) ?? 'none'}`, 'correct that line');
}

/** Optional integer fields of `Operation` and `RecordedOperation`. */
const wholeIfThere = ['place', 'appliedAt', 'session', 'node'] as const;

function operationOf(fields: Fields, bad: Bad): Operation {
  const { id, process, op, invokedAt, value, invokedUs } = fields;
  // JSON has no Infinity: JSON.stringify writes null.
  const completedAt = fields['completedAt'] ?? undefined;
  const completedUs = fields['completedUs'] ?? undefined;
  whole('id', id, bad);
  whole('process', process, bad);
  if (op === undefined) throw bad('the operation has no "op"', 'write what was asked: "op":{"f":"read"}');
  const outcome = fields['outcome'] ?? (completedAt === undefined ? 'info' : 'ok');
  if (!outcomes.includes(outcome)) {
    throw bad(`"outcome" is ok, fail or info; got ${JSON.stringify(outcome)}`, 'correct that line');
  }
  for (const [name, time] of Object.entries({ invokedAt, completedAt, invokedUs, completedUs })) {
    if (time === undefined || typeof time === 'number') continue;
    throw bad(
      `"${name}" is a number; got ${JSON.stringify(time)}`,
      'correct it, or leave it out if it is unknown',
    );
  }
  if (outcome !== 'info' && completedAt === undefined) {
    throw bad(
      `an operation that ended ${outcome as string} has a "completedAt"`,
      'write when it ended, or "outcome":"info"',
    );
  }
  const ended = outcome === 'info' ? Infinity : (completedAt as number);
  if (ended < (invokedAt as number)) {
    throw bad(
      `operation ${id as number} completed at ${ended}, before it was invoked at ${invokedAt as number}`,
      'check whether the two fields were swapped, or come from two clocks',
      'TIME_GOES_BACK',
    );
  }
  const optional: { [name: string]: number } = {};
  for (const name of wholeIfThere) {
    if (fields[name] === undefined) continue;
    whole(name, fields[name], bad);
    optional[name] = fields[name] as number;
  }
  return {
    id: id as number,
    process: process as number,
    op,
    invokedAt: invokedAt as number,
    completedAt: ended,
    outcome: outcome as Operation['outcome'],
    value: outcome === 'ok' ? value : undefined,
    place: 0,
    ...optional,
    ...(invokedUs !== undefined && {
      invokedUs: invokedUs as number,
      completedUs: (completedUs as number | undefined) ?? Infinity,
    }),
  };
}
