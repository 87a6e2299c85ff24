/** Collects what instrumented programs read, compare, validate and throw while they handle one request. */
import type { Comparison, Expected, Observed, Place, Validation } from '../observed.ts';
import { childOf, type Part, Sent } from './sent.ts';
import { ANY_FILE, isStandardHeader } from './standard-names.ts';

const COMPARISONS_MAX = 400;
const PLACES_MAX = 300;
const OTHERS_MAX = 100;
/** To note a loop over the pixels of a picture would take minutes. */
const PROBES_MAX = 30_000;

export class Notes {
  readonly sent: Sent;
  readonly json: string | undefined;
  readonly jsonTexts: readonly string[];
  readonly blocks = new Set<number>();
  /** How many probes have reported. */
  probes = 0;
  /** The numbers of probes, which stand for lines. */
  lastAt: number | undefined;
  thrownAt: number | undefined;
  lastThrownAt: number | undefined;
  answeredAt: number | undefined;
  /** The first error, if the program has made it and not thrown it yet. */
  unthrown: unknown;
  lastThrown: unknown;
  /** An adapter is at work. What it reads or calls is not the program's doing. */
  isMuted = false;
  /** A validator is at work, and may call itself for the values inside. */
  isValidating = false;
  /** The program has looked for files, and found none. */
  wantsFiles = false;
  /** The program has parsed the JSON of the body. */
  hasParsed = false;
  uncaught: string | undefined;
  readonly parsed: Place[] = [];
  readonly miscast: Observed['miscast'][number][] = [];
  readonly #missing = new Map<string, Place>();
  readonly #read = new Map<string, Place>();
  readonly #lists = new Map<string, Place>();
  readonly #comparisons = new Map<string, Comparison>();
  readonly #validations = new Map<string, Validation>();
  readonly #errors = new Set<string>();

  constructor(expected: Expected) {
    this.sent = new Sent(expected);
    this.json = expected.json;
    this.jsonTexts = expected.jsonTexts ?? [];
  }

  get isCostly(): boolean {
    return this.probes >= PROBES_MAX;
  }

  /** @param isAbsent whether the program gets nothing. It may have added or removed the property itself */
  read(holder: Part, key: string, isAbsent: boolean): void {
    if (this.isMuted) return;
    const isHeader = holder.place[0] === 'headers';
    if (isHeader && isStandardHeader(key.toLowerCase())) return;
    const { place, value } = childOf(holder, isHeader ? key.toLowerCase() : key);
    const id = place.join('\n');
    // Without a parser for its type, the program gets nothing of the body.
    const isLost = isAbsent && holder.place.join() === 'body';
    if (value !== undefined && !isLost) putLast(this.#read, id, place, PLACES_MAX);
    else if (isAbsent && !Array.isArray(holder.value) && this.#missing.size < PLACES_MAX)
      this.#missing.set(id, place);
  }

  /** The program has asked for a header, a cookie, a file or the like by its name. */
  asked(part: string, name: unknown, isAbsent = true): void {
    if (typeof name === 'string') this.read(this.sent.part(part), name, isAbsent);
  }

  /** A package has looked there only because it looks everywhere. */
  forget({ place }: Part, key: string): void {
    this.#missing.delete([...place, place[0] === 'headers' ? key.toLowerCase() : key].join('\n'));
  }

  usedAsList({ place }: Part): void {
    if (!this.isMuted) this.#lists.set(place.join('\n'), place);
  }

  compared(comparison: Comparison): void {
    const { kind, left, right } = comparison;
    const id = `${kind} ${typeof left} ${left}\n${typeof right} ${right}`;
    putLast(this.#comparisons, id, comparison, COMPARISONS_MAX);
  }

  validated(validation: Validation): void {
    putLast(this.#validations, JSON.stringify(validation), validation, OTHERS_MAX);
  }

  failedWith(message: string): void {
    if (this.#errors.size < OTHERS_MAX) this.#errors.add(message);
  }

  /** Runs the work of an adapter. Its errors must not reach the program. */
  quietly<T>(work: () => T): T | undefined {
    const { isMuted } = this;
    this.isMuted = true;
    try {
      return work();
    } catch {
      return undefined;
    } finally {
      this.isMuted = isMuted;
    }
  }

  result(lines: readonly string[]): Observed {
    const missing = [...this.#missing.values()];
    const hasNames = [...missing, ...this.#read.values()].some(([part]) => part === 'files');
    if (this.wantsFiles && !hasNames) missing.push(['files', ANY_FILE]);
    const answering = lines[this.answeredAt ?? this.lastAt ?? -1] ?? '';
    const entered = [...this.blocks].map((block) => lines[block] ?? '');
    const line = lines[this.thrownAt ?? this.answeredAt ?? this.lastAt ?? -1] ?? '';
    return {
      blocks: this.blocks,
      missing,
      read: [...this.#read.values()],
      lists: [...this.#lists.values()],
      comparisons: [...this.#comparisons.values()],
      validations: [...this.#validations.values()],
      parsed: this.parsed,
      miscast: this.miscast,
      errors: [...this.#errors],
      ...(this.uncaught !== undefined && { uncaught: this.uncaught }),
      ...(this.isCostly && { isCostly: true }),
      line,
      otherLines: [lines[this.lastThrownAt ?? -1] ?? '', answering, lineBefore(answering, entered)].filter(
        (one) => one !== '',
      ),
    };
  }
}

/** The request that is under way. */
export interface Now {
  notes: Notes | null;
  /** The program gets the parts of the request as they are. */
  readonly hasNoProxies?: boolean;
}

/** @param entered the lines at which functions and branches have begun, in their order */
function lineBefore(line: string, entered: readonly string[]): string {
  const isInFile = (one: string): boolean => one.startsWith(line.replace(/\d+$/, ''));
  return (
    entered.slice(0, Math.max(0, entered.findLastIndex(isInFile))).findLast((one) => !isInFile(one)) ?? line
  );
}

function putLast<Value>(map: Map<string, Value>, key: string, value: Value, most: number): void {
  map.delete(key);
  map.set(key, value);
  if (map.size > most) map.delete(map.keys().next().value!);
}
