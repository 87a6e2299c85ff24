/**
 * A map of texts in code unit order, in copy-on-write pages. A `Map` will not do for a million keys: sorting
 * it, copying it and even its own growth each take longer than a heartbeat.
 */

/** The entries of a map at one moment. Later writes do not change them. */
export interface Frozen<Item> extends Iterable<Item> {
  readonly length: number;
}

interface Page<Value> {
  readonly keys: string[];
  readonly values: Value[];
  /** A frozen copy may share the page unless this is the generation of the map. */
  readonly generation: number;
}

/** Values must not change, because frozen copies share them. */
export class SortedMap<Value> {
  size = 0;
  readonly #pageKeys: number;
  /** In order. A page is empty only if it is the only one. */
  readonly #pages: Page<Value>[] = [{ keys: [], values: [], generation: 0 }];
  /** The keys of page i are below bound i, and those of later pages are not. The last page has no bound. */
  readonly #bounds: string[] = [];
  #generation = 0;
  /** Results of earlier searches, while there is only one page. They may be out of date. */
  readonly #hints = new Map<string, number>();

  constructor(pageKeys = 256) {
    this.#pageKeys = pageKeys;
  }

  get(key: string): Value | undefined {
    const { keys, values } = this.#pages[countUpTo(this.#bounds, key)]!;
    const after = this.#countUpTo(keys, key);
    return after > 0 && keys[after - 1] === key ? values[after - 1] : undefined;
  }

  set(key: string, value: Value): void {
    const place = countUpTo(this.#bounds, key);
    const { keys, values } = this.#writable(place);
    const after = this.#countUpTo(keys, key);
    if (after > 0 && keys[after - 1] === key) {
      values[after - 1] = value;
      return;
    }
    keys.splice(after, 0, key);
    values.splice(after, 0, value);
    this.size += 1;
    if (keys.length > this.#pageKeys) this.#split(place);
  }

  delete(key: string): void {
    if (this.get(key) === undefined) return;
    const place = countUpTo(this.#bounds, key);
    const { keys, values } = this.#writable(place);
    const at = countUpTo(keys, key) - 1;
    keys.splice(at, 1);
    values.splice(at, 1);
    this.size -= 1;
    if (!this.#joinIfSmall(place)) this.#joinIfSmall(place - 1);
  }

  /** The entries from this key on. The map must not change while they are read. */
  *from(key: string): Generator<readonly [string, Value], void> {
    for (const entry of entriesOf(this.#pages, countUpTo(this.#bounds, key)))
      if (entry[0] >= key) yield entry;
  }

  /** Copies only the list of pages. */
  freeze(): Frozen<readonly [string, Value]> {
    const pages = this.#pages.slice();
    this.#generation += 1;
    return { length: this.size, [Symbol.iterator]: () => entriesOf(pages, 0) };
  }

  /** Most maps are small, and one hash lookup costs less than a few comparisons of texts. */
  #countUpTo(keys: readonly string[], key: string): number {
    if (this.#bounds.length > 0) return countUpTo(keys, key);
    const hint = this.#hints.get(key);
    if (hint !== undefined && keys[hint - 1] === key) return hint;
    if (this.#hints.size > this.#pageKeys) this.#hints.clear();
    const count = countUpTo(keys, key);
    if (count > 0) this.#hints.set(key, count);
    return count;
  }

  #writable(place: number): Page<Value> {
    const page = this.#pages[place]!;
    if (page.generation === this.#generation) return page;
    return (this.#pages[place] = this.#pageOf(page.keys.slice(), page.values.slice()));
  }

  #pageOf(keys: string[], values: Value[]): Page<Value> {
    return { keys, values, generation: this.#generation };
  }

  #split(place: number): void {
    const { keys, values } = this.#pages[place]!;
    const half = keys.length >>> 1;
    const lower = this.#pageOf(keys.slice(0, half), values.slice(0, half));
    this.#pages.splice(place, 1, lower, this.#pageOf(keys.slice(half), values.slice(half)));
    this.#bounds.splice(place, 0, keys[half]!);
  }

  /** Joins a page with the next one, so that deleted keys leave no long list of pages. */
  #joinIfSmall(place: number): boolean {
    if (place < 0 || place >= this.#bounds.length) return false;
    const [lower, upper] = [this.#pages[place]!, this.#pages[place + 1]!];
    const [below, above] = [lower.keys.length, upper.keys.length];
    if (below > 0 && above > 0 && below + above > this.#pageKeys / 2) return false;
    const both = this.#pageOf([...lower.keys, ...upper.keys], [...lower.values, ...upper.values]);
    this.#pages.splice(place, 2, both);
    this.#bounds.splice(place, 1);
    return true;
  }
}

function* entriesOf<Value>(
  pages: readonly Page<Value>[],
  first: number,
): Generator<readonly [string, Value], void> {
  for (let place = first; place < pages.length; place += 1) {
    const { keys, values } = pages[place]!;
    for (let i = 0; i < keys.length; i += 1) yield [keys[i]!, values[i]!];
  }
}

/** How many of the ascending texts are at most `key`. */
function countUpTo(texts: readonly string[], key: string): number {
  let from = 0;
  for (let above = texts.length; from < above;) {
    const middle = (from + above) >>> 1;
    if (texts[middle]! <= key) from = middle + 1;
    else above = middle;
  }
  return from;
}
