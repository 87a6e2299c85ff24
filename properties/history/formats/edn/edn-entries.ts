/**
 * Takes an EDN event apart, and parses only the entries that a checker needs. The others often hold what is
 * not EDN, such as a Java object in the `:exception` of a client or in the `:value` of the nemesis.
 */
import type { EdnForm } from './edn-forms.ts';
import type { LookAlikes } from './edn-look-alikes.ts';
import { readEdnValue } from './edn-values.ts';
import { HistoryError, quoted } from '../history-error.ts';
import type { SaidEvent } from '../history-event.ts';
import { nemesisEvent } from '../nemesis-events.ts';

/**
 * The needed entries of an event, by the names of their keywords. `error` is `true` if the event has an
 * `:error` or an `:exception`, and absent otherwise.
 */
export type EdnEvent = ReadonlyMap<string, unknown>;

const needed = new Set(['process', 'type', 'f', 'value', 'key', 'op', 'answer', 'time', 'index', 'also']);

/**
 * Reads a form that must be a map with keywords as keys, tagged (`#jepsen.history.Op{…}`) or not.
 *
 * @throws HistoryError BAD_EDN if a needed entry cannot be parsed, BAD_EVENT if the form is no such map
 */
export function entriesOf(form: EdnForm, alikes?: LookAlikes): EdnEvent {
  const { text, place, bounds, errors } = form;
  if (bounds.length === 0) {
    throw new HistoryError(
      'BAD_EVENT',
      place,
      `an event is a map such as {:process 0, :type :invoke, :f :read, :value nil}; this is ${quoted(text)}`,
      'write each event as such a map, and begin other lines with a semicolon',
    );
  }
  const parts = partsOf(form);
  // An error after the last key or value concerns the whole map, such as a key without a value.
  const wholeError = errors?.get(parts.length);
  if (wholeError !== undefined) throw wholeError;
  // An operation whose outcome is unknown has no answer, so its end may hold any value.
  const isUnknown = parts[parts.indexOf(':type') + 1] === ':info';
  const entries = new Map<string, unknown>();
  for (let at = 0; at < parts.length; at += 2) {
    const name = nameOfKey(form, parts, at);
    const value = parts[at + 1]!;
    if ((name === 'error' || name === 'exception') && value !== 'nil') entries.set('error', true);
    if (!needed.has(name) || (isUnknown && name === 'value')) continue;
    if (entries.has(name)) {
      throw new HistoryError('BAD_EVENT', place, `:${name} occurs twice in one event`, 'keep one of them');
    }
    const error = errors?.get(at + 1);
    if (error !== undefined) throw error;
    // Nanoseconds since 1970 exceed a double's precision, but need not be exact.
    const isLongTime = name === 'time' && /^[-+]?\d[\d.eE+-]*(?:N+|MM+)$/.test(value);
    // The type, the name and the process are no values, and each may be a keyword or a string.
    const among = ['process', 'type', 'f'].includes(name) ? undefined : alikes;
    entries.set(name, isLongTime ? Number.parseFloat(value) : readEdnValue({ text: value, place }, among));
  }
  return entries;
}

/** The texts of the keys and values, in turn. */
function partsOf({ text, bounds }: EdnForm): readonly string[] {
  const parts: string[] = [];
  for (let at = 1; at < bounds.length; at += 1) {
    let from = bounds[at - 1]!;
    while (' ,\t\n\r'.includes(text[from]!)) from += 1;
    parts.push(text.slice(from, bounds[at]));
  }
  return parts;
}

/** `null` if the event is not of the nemesis. */
export function faultIn(form: EdnForm): SaidEvent | null {
  if (!form.text.includes('nemesis')) return null;
  const parts = partsOf(form);
  // A key may stand at an odd position here, because a value such as `#<Thread main>` has two parts.
  const after = (key: string): string => (parts.includes(key) ? (parts[parts.indexOf(key) + 1] ?? '') : '');
  if (after(':process') !== ':nemesis' && after(':process') !== '"nemesis"') return null;
  return nemesisEvent(after(':f'), after(':value'), Number.parseFloat(after(':time')) / 1000, form.place);
}

function nameOfKey({ place, errors }: EdnForm, parts: readonly string[], at: number): string {
  const error = errors?.get(at);
  if (error !== undefined) throw error;
  const text = parts[at]!;
  // A key is more than a keyword if a form before it was discarded with `#_`.
  const key = text.startsWith('#_') ? readEdnValue({ text, place }) : text;
  if (typeof key === 'string' && key.startsWith(':')) return key.slice(1);
  throw new HistoryError(
    'BAD_EVENT',
    place,
    `keys of an event are keywords; got ${quoted(text)}`,
    'write them as :process, :type, :f, :value, :time',
  );
}
