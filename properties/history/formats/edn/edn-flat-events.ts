/**
 * Reads the usual event of Jepsen in one pass: a map on one line whose values are all simple. It leaves every
 * other event, and every error, to `edn-forms.ts` and `edn-events.ts`, which take several times as long.
 */
import { LookAlikes } from './edn-look-alikes.ts';
import { SimpleScanner } from './edn-simple-values.ts';
import type { TextPlace } from '../history-error.ts';
import { eventTypes, type EventType, type SaidEvent } from '../history-event.ts';
import { camelCase } from '../meaning.ts';

/** The keys that matter. The last three are rare, and only the general reader knows them. */
const keys = [
  'process',
  'type',
  'f',
  'value',
  'key',
  'time',
  'index',
  'error',
  'exception',
  'op',
  'answer',
  'also',
];
const firstRareKey = keys.indexOf('op');
/** The greatest number of names of operations that are remembered. */
const namesMax = 32;

export class FlatEvents {
  readonly #scanner: SimpleScanner;
  /** The values of the current event, in the order of `keys`. */
  readonly #values = new Array<unknown>(firstRareKey);
  /** The names of operations as they were written, and in camel case. Events share these strings. */
  readonly #written: string[] = [];
  readonly #names: string[] = [];

  constructor(alikes = new LookAlikes()) {
    this.#scanner = new SimpleScanner(alikes);
  }

  /** The position after the last event that was read. */
  get end(): number {
    return this.#scanner.at;
  }

  /** @param from the position of the opening brace. @returns `null` if the event is not a usual one */
  read(text: string, from: number, place: TextPlace): SaidEvent | null {
    const scanner = this.#scanner;
    const values = this.#values;
    scanner.text = text;
    scanner.at = from + 1;
    for (let i = 0; i < values.length; i += 1) values[i] = undefined;
    while (!scanner.leavesMap()) {
      const key = this.#keywordAmong(keys);
      if (key === undefined || key >= firstRareKey) return null;
      const value = key === 1 ? this.#type() : key === 2 ? this.#name() : scanner.value();
      if (value === undefined || (key >= 0 && values[key] !== undefined)) return null;
      if (key >= 0) values[key] = value;
    }
    return eventOf(values, place);
  }

  /** The position of the next keyword among these names; −1: it is another; `undefined`: none is there. */
  #keywordAmong(names: readonly string[]): number | undefined {
    const scanner = this.#scanner;
    scanner.peek();
    const { text, at } = scanner;
    if (!scanner.skipKeyword()) return undefined;
    const length = scanner.at - at - 1;
    for (let i = 0; i < names.length; i += 1) {
      const name = names[i] ?? '';
      let same = name.length === length ? 0 : -1;
      while (same >= 0 && same < length && name.charCodeAt(same) === text.charCodeAt(at + 1 + same))
        same += 1;
      if (same === length) return i;
    }
    return -1;
  }

  #type(): EventType | undefined {
    return eventTypes[this.#keywordAmong(eventTypes) ?? -1];
  }

  #name(): string | undefined {
    const scanner = this.#scanner;
    scanner.peek();
    const from = scanner.at;
    const known = this.#keywordAmong(this.#written);
    if (known === undefined) return undefined;
    if (known >= 0) return this.#names[known];
    const written = scanner.text.slice(from + 1, scanner.at);
    // V8 compares the names of properties by their address, and other strings by their characters.
    const [name = ''] = Object.keys({ [camelCase(written)]: 0 });
    if (this.#names.length < namesMax) {
      this.#written.push(written);
      this.#names.push(name);
    }
    return name;
  }
}

/** `null` if the general reader must look at the event. */
function eventOf(values: readonly unknown[], place: TextPlace): SaidEvent | null {
  const { 0: process, 1: type, 2: f, 3: value, 4: key, 5: time, 6: index, 7: error, 8: exception } = values;
  if (typeof process !== 'number' || type === undefined || typeof f !== 'string') return null;
  if (key !== undefined && typeof key !== 'string' && typeof key !== 'number') return null;
  if (time !== undefined && typeof time !== 'number') return null;
  if (index !== undefined && typeof index !== 'number') return null;
  return {
    type: type as EventType,
    process,
    f,
    // An operation whose outcome is unknown has no answer.
    value: type === 'info' ? undefined : value,
    place,
    key,
    hasError: (error ?? exception ?? null) !== null,
    // Jepsen writes −1 if the event has no index yet.
    index: index !== undefined && index >= 0 ? index : undefined,
    us: time === undefined ? undefined : time / 1000,
  };
}
