/**
 * Events of Jepsen's histories in EDN, and of Porcupine's key–value text, which uses similar maps:
 * `{:process 0, :type :invoke, :f :write, :value 3, :time 1820000, :index 4}`. `:time` is in nanoseconds.
 * The values of the nemesis and unknown entries are not parsed. The writer of this package adds
 * `:op` and `:answer` where `:value` is not enough, and `:also` with facts that only a simulated system
 * knows.
 */
import { isSteps } from '../../linearizability/models/transaction-steps.ts';
import type { EdnForm } from './edn-forms.ts';
import { entriesOf, faultIn, type EdnEvent } from './edn-entries.ts';
import type { LookAlikes } from './edn-look-alikes.ts';
import { HistoryError, quoted } from '../history-error.ts';
import { alsoKnown, eventTypes, type EventType, type SaidEvent } from '../history-event.ts';
import { camelCase, withoutColon } from '../meaning.ts';

/** @returns `null` for a remark of a process that is no client. @throws HistoryError BAD_EDN, BAD_EVENT */
export function readEdn(form: EdnForm, alikes?: LookAlikes): SaidEvent | null {
  const fault = faultIn(form);
  if (fault !== null) return fault;
  const event = entriesOf(form, alikes);
  const bad = (what: string, next: string): HistoryError =>
    new HistoryError('BAD_EVENT', form.place, what, next);
  const need = (name: string): unknown => {
    if (event.has(name)) return event.get(name);
    throw bad(`the event has no :${name}: ${quoted(form.text)}`, `add :${name}`);
  };
  // Elle needs no name for a transaction, and no process, so histories that were typed by hand have none.
  const value = event.get('value');
  const isEnd = event.has('type') && event.get('type') !== ':invoke';
  const isAnonymous = !event.has('process') && (isEnd || isSteps(value));
  const process = isAnonymous ? 0 : need('process');
  const isNamed = typeof process === 'string';
  if (!Number.isSafeInteger(process) && !isNamed) {
    throw bad(
      `:process is a whole number or a name; got ${quoted(JSON.stringify(process))}`,
      'number the clients from 0',
    );
  }
  const type = withoutColon(String(need('type')));
  if (!eventTypes.includes(type as EventType)) {
    throw bad(
      `:type is :invoke, :ok, :fail or :info; got ${quoted(String(event.get('type')))}`,
      'correct that line',
    );
  }
  const mayLackName = isEnd || isSteps(value) || (Array.isArray(value) && value.length === 0);
  const isNameless = !event.has('f') && mayLackName;
  const f = isNameless ? ':txn' : need('f');
  if (typeof f !== 'string' || f.length < 2 || !f.startsWith(':')) {
    // Events of other processes may have any name.
    if (isNamed && type === 'info') return null;
    throw bad(`:f is a keyword such as :read; got ${quoted(JSON.stringify(f))}`, 'name the operation');
  }
  const key = event.get('key');
  if (key !== undefined && typeof key !== 'string' && typeof key !== 'number') {
    throw bad(`:key is a text or a number; got ${quoted(JSON.stringify(key))}`, 'write it as a text');
  }
  return {
    type: type as EventType,
    process: process as number | string,
    // An end without a name belongs to whatever its process has invoked.
    f: isNameless && isEnd ? '' : camelCase(f.slice(1)),
    value,
    place: form.place,
    ...(isAnonymous && { isAnonymous }),
    ...(key !== undefined && { key }),
    ...(event.has('op') && { op: event.get('op') }),
    ...(event.has('answer') && { answer: { value: event.get('answer') } }),
    ...(event.has('error') && { hasError: true }),
    ...numbers(event, bad),
    ...alsoSaid(event.get('also'), bad),
  };
}

function numbers(
  event: EdnEvent,
  bad: (what: string, next: string) => HistoryError,
): { index?: number; us?: number } {
  const time = event.get('time');
  const index = event.get('index');
  if (time !== undefined && time !== null && typeof time !== 'number') {
    throw bad(
      `:time is a number of nanoseconds; got ${quoted(JSON.stringify(time))}`,
      'correct it, or leave it out',
    );
  }
  if (index !== undefined && index !== null && !Number.isSafeInteger(index)) {
    throw bad(
      `:index is a whole number; got ${quoted(JSON.stringify(index))}`,
      'correct it, or leave it out',
    );
  }
  return {
    ...(typeof time === 'number' && { us: time / 1000 }),
    // Jepsen writes −1 if the event has no index yet.
    ...(typeof index === 'number' && index >= 0 && { index }),
  };
}

function alsoSaid(also: unknown, bad: (what: string, next: string) => HistoryError): Pick<SaidEvent, 'also'> {
  if (also === undefined) return {};
  const known: { [name: string]: number } = {};
  for (const [name, value] of Object.entries(also ?? {})) {
    if (!alsoKnown.includes(name as (typeof alsoKnown)[number]) || !Number.isSafeInteger(value)) {
      throw bad(
        `:also holds whole numbers called ${alsoKnown.join(', ')}; got ${quoted(JSON.stringify(also))}`,
        'leave it out',
      );
    }
    known[name] = value as number;
  }
  return { also: known };
}
