/**
 * A map of texts in code unit order, in copy-on-write pages. A `Map` will not do for a million keys: sorting
 * it, copying it and even its own growth each take longer than a heartbeat.
 */
import type { ByteReader, ByteWriter } from '../bytes.ts';
import { defined } from '../assert.ts';
import type { Steps } from '../slices.ts';
import { MapPage, readEntry } from './map-page.ts';
import type { MapEntry, ValueCodec } from './map-page.ts';
import { readEach } from './sections.ts';

/** Values must not change, because snapshots share them. `get` may return a copy of the value. */
export class SortedMap<Value> {
  size = 0;
  readonly #codec: ValueCodec<Value>;
  readonly #pageKeys: number;
  /** In order. A page is empty only if it is the only one. */
  readonly #pages: MapPage<Value>[];
  /** The keys of page i are below bound i, and those of later pages are not. The last page has no bound. */
  readonly #bounds: string[] = [];
  /** Results of earlier searches, while there is only one page. They may be out of date. */
  readonly #hints = new Map<string, number>();

  constructor(codec: ValueCodec<Value>, pageKeys: number) {
    this.#codec = codec;
    this.#pageKeys = pageKeys;
    this.#pages = [new MapPage(codec)];
  }

  get(key: string): Value | undefined {
    const page = this.#pageAt(countUpTo(this.#bounds, key));
    const index = this.#search(page, key);
    return index < 0 ? undefined : page.at(index).value;
  }

  set(key: string, value: Value): void {
    const place = countUpTo(this.#bounds, key);
    const page = this.#writable(place);
    const index = this.#search(page, key);
    if (index >= 0) page.replace(index, { key, value });
    else {
      page.insert(~index, { key, value });
      this.size += 1;
    }
    if (page.length > this.#pageKeys) this.#split(place);
  }

  delete(key: string): void {
    const place = countUpTo(this.#bounds, key);
    const index = this.#search(this.#pageAt(place), key);
    if (index < 0) return;
    this.#writable(place).remove(index);
    this.size -= 1;
    if (!this.#joinIfSmall(place)) this.#joinIfSmall(place - 1);
  }

  /** The entries from this key on. The map must not change while they are read. */
  *from(key: string): Generator<MapEntry<Value>, void> {
    const first = countUpTo(this.#bounds, key);
    const index = this.#pageAt(first).search(key);
    yield* this.#pageAt(first).entries(index < 0 ? ~index : index);
    for (let place = first + 1; place < this.#pages.length; place += 1) yield* this.#pageAt(place).entries();
  }

  /** Freezes the pages at once. The steps write the number of entries, then each one. */
  save(writer: ByteWriter): Steps {
    for (const page of this.#pages) page.isFrozen = true;
    return writePages(writer, this.#pages.slice(), this.size);
  }

  /** Most maps are small, and one hash lookup costs less than a few comparisons of texts. */
  #search(page: MapPage<Value>, key: string): number {
    if (this.#bounds.length > 0 || this.size === 0) return page.search(key);
    const hint = this.#hints.get(key);
    if (hint !== undefined && hint < page.length && page.at(hint).key === key) return hint;
    if (this.#hints.size > this.#pageKeys) this.#hints.clear();
    const index = page.search(key);
    if (index >= 0) this.#hints.set(key, index);
    return index;
  }

  #pageAt(place: number): MapPage<Value> {
    return defined(this.#pages[place], 'there is one page more than bounds');
  }

  #writable(place: number): MapPage<Value> {
    const page = this.#pageAt(place);
    return page.isFrozen ? (this.#pages[place] = page.slice()) : page;
  }

  /** The last page is never packed. It holds all of a small map, and a restore appends each key to it. */
  #pack(place: number): void {
    if (place < this.#bounds.length) this.#pageAt(place).pack();
  }

  #split(place: number): void {
    const page = this.#pageAt(place);
    const half = page.length >>> 1;
    this.#pages.splice(place, 1, page.slice(0, half), page.slice(half));
    this.#bounds.splice(place, 0, page.at(half).key);
    this.#pack(place);
    this.#pack(place + 1);
  }

  /** Joins a page with the next one, so that deleted keys leave no long list of pages. */
  #joinIfSmall(place: number): boolean {
    if (place < 0 || place >= this.#bounds.length) return false;
    const [lower, upper] = [this.#pageAt(place), this.#pageAt(place + 1)];
    const [below, above] = [lower.length, upper.length];
    if (below > 0 && above > 0 && below + above > this.#pageKeys / 2) return false;
    this.#pages.splice(place, 2, new MapPage(this.#codec, [...lower.entries(), ...upper.entries()]));
    this.#bounds.splice(place, 1);
    this.#pack(place);
    return true;
  }
}

function* writePages<Value>(writer: ByteWriter, pages: readonly MapPage<Value>[], size: number): Steps {
  writer.u32(size);
  for (const page of pages) {
    for (let index = 0; index < page.length; index += 1) {
      page.write(writer, index);
      yield;
    }
  }
}

/** Reads what `save` wrote. The caller adds each entry, because it also keeps the digest. */
export function readSavedMap<Value>(
  reader: ByteReader,
  codec: ValueCodec<Value>,
  add: (key: string, value: Value) => void,
): Steps {
  return readEach(reader, () => {
    const { key, value } = readEntry(reader, codec);
    add(key, value);
  });
}

/** How many of the ascending texts are at most `key`. */
function countUpTo(texts: readonly string[], key: string): number {
  let from = 0;
  for (let above = texts.length; from < above;) {
    const middle = (from + above) >>> 1;
    if (defined(texts[middle], 'the bounds have no gaps') <= key) from = middle + 1;
    else above = middle;
  }
  return from;
}
