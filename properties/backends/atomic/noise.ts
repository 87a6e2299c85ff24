/**
 * Decides which values of a run mean nothing. Each run of a trial has other random numbers and another clock.
 * So a value is noise if a repeat of the same run does not have it. Without a repeat, only a time or a word
 * that looks generated is noise, and only if no other run has it.
 */
import { sum } from 'd3-array';
import { addAt } from '../../map-entries.ts';
import { itemsOf, leavesOf, literalsIn, textsIn, type IsExcepted, type Item } from './items.ts';
import type { Outcome } from './outcome.ts';
import { looksGenerated, mayBeDrawn, tokensOf, type Token } from './tokens.ts';
import { fieldName, View, Vocabulary } from './view.ts';

/** One run, ready to be compared. */
export interface Run {
  readonly outcome: Outcome;
  readonly items: readonly Item[];
  readonly vocabulary: Vocabulary;
}

const DRAWN_SPARE = 8;

/** The runs from one state. */
export class Runs {
  /** The texts of the requests, and their values. */
  readonly requests: readonly string[];
  readonly #isExcepted: IsExcepted;
  readonly #all: Run[] = [];
  readonly #repeats = new Map<Run, Run>();
  /** The tokens of the requests, and of the data before the trial. */
  readonly #old = new Set<string>();
  readonly #randomFields = new Set<string>();
  readonly #literals = new Map<string, Set<string>>();

  constructor(requests: readonly string[], isExcepted: IsExcepted) {
    this.requests = requests;
    this.#isExcepted = isExcepted;
    this.#addOld(requests);
  }

  add(outcome: Outcome): Run {
    const run = this.#runOf(outcome);
    this.#all.push(run);
    for (const item of run.items)
      for (const field of item.fields)
        for (const text of literalsIn(field.after))
          this.#literals.getOrInsertComputed(fieldName(item, field), () => new Set()).add(text);
    return run;
  }

  /** @returns false if the two differ in more than values, and so tell nothing about noise */
  addRepeat(run: Run, outcome: Outcome, counts: (item: Item) => boolean): boolean {
    const repeat = this.#runOf(outcome);
    const statusesOf = ({ responses }: Outcome): string =>
      responses.map((response) => response?.status).join();
    if (statusesOf(outcome) !== statusesOf(run.outcome)) return false;
    if (shapeOf(run.items.filter(counts)) !== shapeOf(repeat.items.filter(counts))) return false;
    this.#repeats.set(run, repeat);
    const own = shortValuesOf(run);
    const other = shortValuesOf(repeat);
    for (const [field, values] of own)
      if (values !== (other.get(field) ?? values)) this.#randomFields.add(field);
    return true;
  }

  /** @param issued numbers that counters have given out @param ignored fields, by `fieldName` */
  viewOf(run: Run, issued: readonly number[] = [], ignored: readonly string[] = []): View {
    const repeat = this.#repeats.get(run);
    const others = this.#all.filter((other) => other !== run);
    const handedOut = idsOfOutside(run, this.#all);
    // Further numbers differ in a repeat.
    const drawnMax = run.outcome.steps.length + run.outcome.changes.length + DRAWN_SPARE;
    const isGenerated = ({ type, text }: Token): boolean => {
      if (type === 'serial' && mayBeDrawn(text, drawnMax)) return true;
      if (!/^\d+$/.test(text) && handedOut.includes(text)) return true;
      if (this.#old.has(text)) return false;
      if (repeat !== undefined) return !repeat.vocabulary.texts.has(text);
      return (
        (type === 'time' || looksGenerated(text)) && !others.some((other) => other.vocabulary.texts.has(text))
      );
    };
    const numbers = new Set([...issued, ...handedOut.map(Number).filter(Number.isInteger)]);
    const randomFields = new Set([...this.randomFields, ...ignored]);
    return new View(run.vocabulary, { isGenerated, issued: numbers, randomFields, literals: this.#literals });
  }

  /** By `fieldName`: those that differ between repeats, and those that name a connection. */
  get randomFields(): ReadonlySet<string> {
    return new Set([...this.#randomFields, ...sessionFieldsOf(this.#all)]);
  }

  #runOf(outcome: Outcome): Run {
    const items = itemsOf(outcome.changes, this.#isExcepted);
    this.#addOld(items.flatMap(({ change }) => textsIn(change.before)));
    return { outcome, items, vocabulary: new Vocabulary(items) };
  }

  #addOld(texts: readonly string[]): void {
    for (const text of texts) for (const token of tokensOf(text)) this.#old.add(token.text);
  }
}

/** By field: its values that are one plain word or number. A program may draw them from a few. */
function shortValuesOf({ items, vocabulary }: Run): ReadonlyMap<string, string> {
  const values = new Map<string, string[]>();
  for (const item of items)
    for (const field of item.fields) {
      const [token, ...more] = vocabulary.tokensOf(String(field.after));
      if (more.length === 0 && token?.type === 'word' && !looksGenerated(token.text))
        addAt(values, fieldName(item, field), token.text);
    }
  return new Map([...values].map(([field, texts]) => [field, texts.sort().join()]));
}

/** It is chance which connection of a pool serves a request. These fields name one in every run. */
function sessionFieldsOf(runs: readonly Run[]): readonly string[] {
  const verdicts = new Map<string, boolean>();
  for (const { items, outcome } of runs)
    for (const item of items)
      for (const field of item.kind === 'record' ? item.fields : []) {
        const isAmount =
          item.action === 'changed' &&
          !outcome.sessions?.includes(Number(field.before)) &&
          field.before !== null;
        const isSession = !isAmount && outcome.sessions?.includes(Number(field.after)) === true;
        const name = fieldName(item, field);
        verdicts.set(name, isSession && verdicts.get(name) !== false);
      }
  return [...verdicts].flatMap(([name, isSession]) => (isSession ? [name] : []));
}

/**
 * The fields that may tell how long a held request took. A slower repeat shows milliseconds, but not whole
 * seconds. A lost update makes a sum smaller, so only larger sums qualify.
 */
export function longerDurationsOf(held: Run, reference: Run): readonly string[] {
  const { hit, hitUntilUs } = held.outcome;
  const heldSeconds =
    hit === null || hitUntilUs === Infinity ? 0 : Math.round((hitUntilUs - hit.answeredUs) / 1e6);
  const sumOf = ({ items }: Run, name: string): number =>
    sum(
      items.flatMap((item) => item.fields.filter((field) => fieldName(item, field) === name)),
      ({ after }) => Number(after),
    );
  return held.items.flatMap((item) =>
    item.fields.flatMap((field) => {
      const name = fieldName(item, field);
      const excess = sumOf(held, name) - sumOf(reference, name);
      const fitsHold = item.action === 'added' && item.kind === 'record' && excess <= 2 * heldSeconds;
      return excess > 0 && fitsHold ? [name] : [];
    }),
  );
}

/** How many items each area has gained and lost. Values do not count. */
export function shapeOf(items: readonly Item[]): string {
  return items
    .flatMap(({ area, action }) => (action === 'changed' ? [] : [`${area} ${action}`]))
    .sort()
    .join();
}

/**
 * A stub often numbers what it has made: `ch_1`, `ch_2`. A plain number is an id if a run has the next, too.
 */
function idsOfOutside(run: Run, all: readonly Run[]): readonly string[] {
  const givenIn = ({ outcome }: Run): readonly { place: string; text: string }[] =>
    outcome.changes.flatMap(({ name, after, response }) =>
      [...leavesOf(response)]
        .map(([path, value]) => ({ place: `${name} ${path}`, text: String(value) }))
        .filter(({ text }) => /^[\w-]*\d[\w-]*$/.test(text) && !textsIn(after).includes(text)),
    );
  const counted = all
    .map(givenIn)
    .flatMap((given) =>
      given.filter(({ place, text }) =>
        given.some((next) => next.place === place && Number(next.text) === Number(text) + 1),
      ),
    );
  const isId = ({ place, text }: { place: string; text: string }): boolean =>
    Number.isNaN(Number(text)) || counted.some((other) => other.place === place);
  return givenIn(run)
    .filter(isId)
    .map(({ text }) => text);
}
