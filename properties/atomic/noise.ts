/**
 * Decides which values of a run mean nothing. Each run of a trial has other random numbers and another clock.
 * So a value is noise if a repeat of the same run does not have it. Without a repeat, only a time or a word
 * that looks generated is noise, and only if no other run has it.
 */
import { addAt } from '../map-entries.ts';
import { leavesOf, textsIn, type IsExcepted, type Item, itemsOf } from './items.ts';
import type { Outcome } from './outcome.ts';
import { type Token, looksGenerated, mayBeDrawn, tokensOf } from './tokens.ts';
import { fieldName, View, Vocabulary } from './view.ts';

/** One run, ready to be compared. */
export interface Run {
  readonly outcome: Outcome;
  readonly items: readonly Item[];
  readonly vocabulary: Vocabulary;
}

const DURATION = /duration|elapsed|latency|took|response_?time/i;
const DRAWN_SPARE = 8;
const ID_FIELD = /(^|[._])(id|no|ref|code|token)$|Id$|[nN]umber$|[rR]eference$/;

/** The runs from one state. */
export class Runs {
  readonly #isExcepted: IsExcepted;
  readonly #all: Run[] = [];
  readonly #repeats = new Map<Run, Run>();
  /** The tokens of the requests, and of the data before the trial. */
  readonly #old = new Set<string>();
  readonly #randomFields = new Set<string>();
  /**
   * Whether the name of a field may tell that it is a duration. A caller that makes repeats asks them first.
   */
  trustsNames = true;

  /** @param requests the texts of the requests */
  constructor(requests: readonly string[], isExcepted: IsExcepted) {
    this.#isExcepted = isExcepted;
    this.#addOld(requests);
  }

  add(outcome: Outcome): Run {
    const run = this.#runOf(outcome);
    this.#all.push(run);
    return run;
  }

  /** @returns false if the two differ in more than values, and so tell nothing about noise */
  addRepeat(run: Run, outcome: Outcome, counts: (item: Item) => boolean): boolean {
    const repeat = this.#runOf(outcome);
    const statusesOf = ({ responses }: Outcome): string => responses.map((one) => one?.status).join();
    if (statusesOf(outcome) !== statusesOf(run.outcome)) return false;
    if (shapeOf(run.items.filter(counts)) !== shapeOf(repeat.items.filter(counts))) return false;
    this.#repeats.set(run, repeat);
    const own = shortValuesOf(run);
    const other = shortValuesOf(repeat);
    for (const [field, values] of own)
      if (values !== (other.get(field) ?? values)) this.#randomFields.add(field);
    return true;
  }

  /** @param issued numbers that counters have given out */
  viewOf(run: Run, issued: readonly number[] = []): View {
    const repeat = this.#repeats.get(run);
    const others = this.#all.filter((other) => other !== run);
    const handedOut = idsOfOutside(run);
    // Further numbers differ in a repeat.
    const drawnMax = run.outcome.steps.length + run.outcome.changes.length + DRAWN_SPARE;
    const isGenerated = ({ type, text }: Token): boolean => {
      if (type === 'serial' && mayBeDrawn(text, drawnMax)) return true;
      if (!/^\d+$/.test(text) && handedOut.includes(text)) return true;
      if (this.#old.has(text)) return false;
      if (repeat !== undefined) return !repeat.vocabulary.texts.has(text);
      return (
        (type === 'time' || looksGenerated(text)) && !others.some((one) => one.vocabulary.texts.has(text))
      );
    };
    const numbers = new Set([...issued, ...handedOut.map(Number).filter(Number.isInteger)]);
    return new View(run.vocabulary, { isGenerated, issued: numbers, randomFields: this.randomFields });
  }

  /** By `fieldName`: those that differ between repeats, those that name a connection, and durations. */
  get randomFields(): ReadonlySet<string> {
    return new Set([...this.#randomFields, ...sessionFieldsOf(this.#all), ...this.guessedFields]);
  }

  /** Only their names say that they are durations. */
  get guessedFields(): readonly string[] {
    return this.trustsNames
      ? longerDurationsOf(this.#all).filter((name) => !this.#randomFields.has(name))
      : [];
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
 * A held request takes longer. A slower repeat shows that only for milliseconds, so the name of a field must
 * tell. A lost update makes a sum smaller, and still counts. @param runs the one with the hold comes first
 */
function longerDurationsOf(runs: readonly Run[]): readonly string[] {
  const [held, ...others] = runs.map(({ items }) => {
    const sums = new Map<string, number>();
    for (const item of items)
      for (const field of item.fields.filter(({ path }) => DURATION.test(path)))
        sums.set(fieldName(item, field), (sums.get(fieldName(item, field)) ?? 0) + Number(field.after));
    return sums;
  });
  return [...(held ?? [])].flatMap(([name, sum]) =>
    others.length > 0 && others.every((sums) => sum > (sums.get(name) ?? 0)) ? [name] : [],
  );
}

/** How many items each area has gained and lost. Values do not count. */
export function shapeOf(items: readonly Item[]): string {
  return items
    .flatMap(({ area, action }) => (action === 'changed' ? [] : [`${area} ${action}`]))
    .sort()
    .join();
}

/** A stub often numbers what it has made: `ch_1`, `ch_2`. */
function idsOfOutside({ outcome }: Run): readonly string[] {
  return outcome.changes.flatMap(({ after, response }) => {
    const sent = textsIn(after);
    return [...leavesOf(response)].flatMap(([path, value]) =>
      ID_FIELD.test(path) && /\d/.test(String(value)) && !sent.includes(String(value)) ? [String(value)] : [],
    );
  });
}
