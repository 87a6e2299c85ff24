/**
 * Uses later answers to limit the search for strings that grow by appending. Each order of concurrent appends
 * leaves another string, and all of them would stay possible until a get shows which one it was. But a later
 * get already tells now: the string must be a prefix of its answer, unless a put comes in between. And
 * strings that are no prefix of any answer are indistinguishable.
 */
import { countWhile } from '../../../../core/text/count-while.ts';
import type { Operation } from '../../history.ts';

/** The response of a later get, and the responses of all gets. */
export class Ahead {
  /** After the operation, the string is a prefix of this. `null`: nothing is certain. */
  readonly shown: string | null;
  /** Sorted, without duplicates. `null`: keep all strings, even indistinguishable ones. */
  readonly texts: readonly string[] | null;
  constructor(shown: string | null, texts: readonly string[] | null) {
    this.shown = shown;
    this.texts = texts;
  }

  /** Whether a response starts with this text. */
  begins(text: string): boolean {
    const { texts } = this;
    if (texts === null) return true;
    return texts[countWhile(texts.length, (i) => texts[i]! < text)]?.startsWith(text) ?? false;
  }

  /** Operations are compared as JSON. This information is not part of the request. */
  toJSON(): undefined {
    return undefined;
  }
}

/**
 * The greatest number of writes of unknown result for which indistinguishable strings are kept. Each may
 * double their number.
 */
const unknownWritesMax = 8;

interface KvOp {
  readonly f: string;
  readonly value?: string;
}

/** An answered get. */
interface Get {
  readonly text: string;
  readonly invokedAt: number;
  readonly completedAt: number;
}

/**
 * The number of later gets that are searched for a prefix. Only the first of them can be affected by a
 * concurrent put.
 */
const getsAsked = 3;

/**
 * Adds to puts and appends what later gets show, or that they have no visible effect. @param doubted position
 * of an operation whose answer must not be used; −1: none
 */
export function foreseeTexts(operations: readonly Operation[], doubted: number): readonly Operation[] {
  const gets: Get[] = [];
  const anywhere = new Set<string>();
  const unknown: KvOp[] = [];
  operations.forEach(({ op, outcome, value, invokedAt, completedAt }, position) => {
    if ((op as KvOp).f !== 'get') {
      if (outcome !== 'ok') unknown.push(op as KvOp);
    } else if (typeof value === 'string') {
      // The doubted answer is compared as well, so its text must be kept.
      anywhere.add(value);
      if (outcome === 'ok' && position !== doubted) gets.push({ text: value, invokedAt, completedAt });
    }
  });
  gets.sort((a, b) => a.invokedAt - b.invokedAt);
  // An explanation of a violation names the current string, as long as there are few possible ones.
  const report = doubted >= 0 && unknown.length <= unknownWritesMax;
  const texts = report ? null : [...anywhere].sort((a, b) => (a < b ? -1 : 1));
  const puts = new Puts(operations);
  const plain = new Ahead(null, texts);
  const isSeen = sightings(anywhere, unknown);
  return operations.map((o) => {
    const op = o.op as KvOp;
    if (op.f === 'get') return o;
    if (o.outcome !== 'ok' && !isSeen(op)) {
      return { ...o, op: { ...op, useless: true } };
    }
    let shown: string | null = null;
    const first = countWhile(gets.length, (i) => gets[i]!.invokedAt <= o.completedAt);
    for (let i = first; i < Math.min(first + getsAsked, gets.length); i += 1) {
      const get = gets[i]!;
      if ((shown === null || get.text.length < shown.length) && !puts.mayComeBetween(o, get))
        shown = get.text;
    }
    // A spread with a further field takes several times as long as these copies.
    const ahead = shown === null ? plain : new Ahead(shown, texts);
    return Object.assign({}, o, { op: Object.assign({}, op, { ahead }) });
  });
}

/**
 * A test whether a get shows the text of a write. A write of unknown result that no get shows can be left
 * out: nothing reads it before the next put.
 */
function sightings(anywhere: ReadonlySet<string>, writes: readonly KvOp[]): (op: KvOp) => boolean {
  const seen = new Set<KvOp>();
  // Each text is read once, whatever the number of writes: a write is looked up by its first characters.
  const length = writes.reduce((least, { value = '' }) => Math.min(least, value.length || least), Infinity);
  const byStart = Map.groupBy(writes, ({ value = '' }) => value.slice(0, length));
  const firstCodes = new Set(writes.map(({ value = '' }) => value.charCodeAt(0)));
  const sorted = writes.length === 0 ? [] : [...anywhere].sort((a, b) => (a < b ? -1 : 1));
  for (const text of sorted.filter((one, i) => !(sorted[i + 1]?.startsWith(one) ?? false))) {
    for (let at = 0; at + length <= text.length; at += 1) {
      if (!firstCodes.has(text.charCodeAt(at))) continue;
      for (const write of byStart.get(text.slice(at, at + length)) ?? [])
        if ((at === 0 || write.f !== 'put') && text.startsWith(write.value ?? '', at)) seen.add(write);
    }
  }
  return (op) => (op.value === '' ? anywhere.size > 0 : seen.has(op));
}

/**
 * The puts of a history by their text. If puts come between an operation and a get, the last of them wrote a
 * prefix of what the get shows.
 */
class Puts {
  readonly #lengths: readonly number[];
  /** By text, in order of invocation: the invocation time, and the latest completion time up to this put. */
  readonly #byText = new Map<string, { readonly invokedAt: number; readonly doneBy: number }[]>();

  constructor(operations: readonly Operation[]) {
    const puts = operations.filter((o) => (o.op as KvOp).f === 'put');
    puts.sort((a, b) => a.invokedAt - b.invokedAt);
    for (const { op, invokedAt, completedAt } of puts) {
      const text = (op as KvOp).value!;
      const same = this.#byText.getOrInsertComputed(text, () => []);
      same.push({ invokedAt, doneBy: Math.max(completedAt, same.at(-1)?.doneBy ?? -Infinity) });
    }
    this.#lengths = [...new Set([...this.#byText.keys()].map((text) => text.length))];
  }

  /** Whether a put of a prefix of the get's answer may have taken effect between `operation` and `get`. */
  mayComeBetween(operation: Operation, get: Get): boolean {
    return this.#lengths.some((length) => {
      if (length > get.text.length) return false;
      const same = this.#byText.get(get.text.slice(0, length));
      const last = same?.findLast(({ invokedAt }) => invokedAt <= get.completedAt);
      return last !== undefined && last.doneBy >= operation.invokedAt;
    });
  }
}
