/**
 * Events of Jepsen's histories in EDN, and of Porcupine's key–value text, which uses similar maps:
 * `{:process 0, :type :invoke, :f :write, :value 3, :time 1820000, :index 4}`. `:time` is in nanoseconds.
 * The values of the nemesis and unknown entries are not parsed. The writer of this package adds
 * `:op` and `:answer` where `:value` is not enough, and `:also` with facts that only a simulated system
 * knows.
 */
import { isSteps } from '../../linearizability/models/transaction-steps.ts';
import { HistoryError, quoted } from '../history-error.ts';
import { alsoKnown, eventTypes, type EventType, type SaidEvent } from '../history-event.ts';
import { camelCase } from '../meaning.ts';
import type { EdnEvent } from './edn-forms.ts';
import { nemesisEvent } from '../nemesis-events.ts';

const typesByName = new Map<unknown, EventType>(
  eventTypes.flatMap((type) => [
    [type, type],
    [`:${type}`, type],
  ]),
);
/** The names of operations in camel case. V8 compares the names of properties by their address. */
const names = new Map<string, string>();
const namesMax = 100;

function nameOf(keyword: string): string {
  const name = names.get(keyword) ?? Object.keys({ [camelCase(keyword.slice(1))]: 0 })[0]!;
  if (names.size < namesMax) names.set(keyword, name);
  return name;
}

function bad({ place }: EdnEvent, what: string, value: unknown, next: string): HistoryError {
  return new HistoryError('BAD_EVENT', place, `${what}; got ${quoted(JSON.stringify(value))}`, next);
}

function lacks({ place, source, from, to }: EdnEvent, name: string): HistoryError {
  const what = `the event has no :${name}: ${quoted(source.slice(from, to))}`;
  return new HistoryError('BAD_EVENT', place, what, `add :${name}`);
}

/** @returns `null` for a remark of a process that is no client. @throws HistoryError BAD_EDN, BAD_EVENT */
export function readEdn(event: EdnEvent): SaidEvent | null {
  const { place, key, time = null, index = null } = event;
  if (event.process === ':nemesis' || event.process === 'nemesis') {
    const value = event.source.slice(event.valueFrom, event.valueTo);
    return nemesisEvent(String(event.f ?? ''), value, Number(time ?? NaN) / 1000, place);
  }
  // An operation whose outcome is unknown has no answer, so its end may hold any value.
  const isUnknown = event.type === ':info';
  const value = isUnknown ? undefined : event.value;
  const problem = (isUnknown ? null : event.problemOfValue) ?? event.problem;
  if (problem !== null) throw problem;
  // Elle needs no name for a transaction, and no process, so histories that were typed by hand have none.
  const isEnd = event.type !== undefined && event.type !== ':invoke';
  const isAnonymous = event.process === undefined;
  if (isAnonymous && !isEnd && !isSteps(value)) throw lacks(event, 'process');
  const process = isAnonymous ? 0 : event.process;
  if (!Number.isSafeInteger(process) && typeof process !== 'string')
    throw bad(event, ':process is a whole number or a name', process, 'number the clients from 0');
  if (event.type === undefined) throw lacks(event, 'type');
  const type = typesByName.get(event.type);
  if (type === undefined) {
    const what = `:type is :invoke, :ok, :fail or :info; got ${quoted(String(event.type))}`;
    throw new HistoryError('BAD_EVENT', place, what, 'correct that line');
  }
  const { f = ':txn' } = event;
  const isNameless = event.f === undefined;
  if (isNameless && !isEnd && !isSteps(value) && !(Array.isArray(value) && value.length === 0))
    throw lacks(event, 'f');
  if (typeof f !== 'string' || f.length < 2 || f[0] !== ':') {
    // Events of other processes may have any name.
    if (typeof process === 'string' && type === 'info') return null;
    throw bad(event, ':f is a keyword such as :read', f, 'name the operation');
  }
  if (key !== undefined && typeof key !== 'string' && typeof key !== 'number')
    throw bad(event, ':key is a text or a number', key, 'write it as a text');
  if (time !== null && typeof time !== 'number')
    throw bad(event, ':time is a number of nanoseconds', time, 'correct it, or leave it out');
  if (index !== null && !Number.isSafeInteger(index))
    throw bad(event, ':index is a whole number', index, 'correct it, or leave it out');
  const said = {
    type,
    process: process as number | string,
    // An end without a name belongs to whatever its process has invoked.
    f: isNameless && isEnd ? '' : nameOf(f),
    value,
    place,
    key,
    hasError: event.hasError,
    // Jepsen writes −1 if the event has no index yet.
    index: typeof index === 'number' && index >= 0 ? index : undefined,
    us: time === null ? undefined : time / 1000,
  };
  const { op, answer, also } = event;
  if (!isAnonymous && op === undefined && answer === undefined && also === undefined) return said;
  return {
    ...said,
    ...(isAnonymous && { isAnonymous }),
    ...(op !== undefined && { op }),
    ...(answer !== undefined && { answer: { value: answer } }),
    ...(also !== undefined && alsoSaid(event)),
  };
}

function alsoSaid(event: EdnEvent): Pick<SaidEvent, 'also'> {
  const { also } = event;
  const known: { [name: string]: number } = {};
  for (const [name, value] of Object.entries(also ?? {})) {
    if (!alsoKnown.includes(name as (typeof alsoKnown)[number]) || !Number.isSafeInteger(value))
      throw bad(event, `:also holds whole numbers called ${alsoKnown.join(', ')}`, also, 'leave it out');
    known[name] = value as number;
  }
  return { also: known };
}
