/**
 * Works out which parts of an address, such as the path of a WebSocket, tell Raft groups apart.
 *
 * `/raft/1` and `/raft/2` may be two groups, or two peers of one group, and only their messages can tell. If
 * a candidate at `/raft/2` has an entry of term 4, and votes for term 4 were only ever requested at
 * `/raft/1`, then both share a log. So the second segment of a path does not name a group.
 */
import type { Address } from './decoded.ts';
import type { Hop } from './heard.ts';
import type { PaperForm } from './paper-form.ts';

/** The words of an address, by their position in it. */
type Words = ReadonlyMap<string, string>;

/** The addresses that differ only in positions that name no group. */
interface Place {
  readonly name: string;
  readonly words: Words;
  /** The terms for which votes were requested here, and who has asked whom. */
  readonly terms: Set<number>;
  readonly links: Set<string>;
}

export class Addresses {
  /** The positions that name no group. */
  readonly #ignored = new Set<string>();
  readonly #places = new Map<string, Place>();

  get mayBeOfSeveralGroups(): boolean {
    return this.#places.size > 1;
  }

  /** Whether a replica has asked the same peer at two places. The names of peers cannot explain that. */
  get hasSharedLink(): boolean {
    const links = [...this.#places.values()].flatMap((place) => [...place.links]);
    return new Set(links).size < links.length;
  }

  /** @returns the name of the group that the address may stand for */
  add(address: Address, hop: Hop, form: PaperForm): string {
    const words = wordsIn(address);
    for (const isOrigin of originsOf(hop, form)) this.#learn(words, isOrigin);
    // An answer to a client can look like a reply of Raft, so only a request makes a new place.
    if (form.type === 'Reply') return this.#places.get(this.#keyOf(words))?.name ?? formatAddress(address);
    const place = this.#placeAt(words, formatAddress(address));
    if (form.type === 'RequestVote') {
      place.terms.add(form.term);
      place.links.add(`${hop.from} ${hop.to}`);
    }
    return place.name;
  }

  /** One of the origins is of the same group, so a position in which all of them differ names no group. */
  #learn(words: Words, isOrigin: (place: Place) => boolean): void {
    const places = [...this.#places.values()];
    const origins = places.filter(isOrigin);
    if (origins[0] === undefined) return;
    const positions = [...words.keys(), ...origins[0].words.keys()].filter(
      (at) => !this.#ignored.has(at) && origins.every((origin) => origin.words.get(at) !== words.get(at)),
    );
    if (positions.length === 0) return;
    for (const at of positions) this.#ignored.add(at);
    this.#places.clear();
    for (const old of places) {
      const { terms, links } = this.#placeAt(old.words, old.name);
      for (const term of old.terms) terms.add(term);
      for (const link of old.links) links.add(link);
    }
  }

  #placeAt(words: Words, name: string): Place {
    return this.#places.getOrInsertComputed(this.#keyOf(words), () => ({
      name,
      words,
      terms: new Set(),
      links: new Set(),
    }));
  }

  #keyOf(words: Words): string {
    return [...words]
      .flatMap(([at, word]) => (this.#ignored.has(at) ? [] : `${at}=${word}`))
      .sort()
      .join();
  }
}

/** One test for each request for votes that must have come before this message, in its own group. */
function originsOf({ from, to }: Hop, form: PaperForm): ((place: Place) => boolean)[] {
  if (form.type !== 'Reply') return termsWithLeader(form).map((term) => (place) => place.terms.has(term));
  return form.answers === 'RequestVote' ? [(place) => place.links.has(`${to} ${from}`)] : [];
}

/** An empty log has no last term, whatever the message puts in its place. */
function termsWithLeader(form: Exclude<PaperForm, { type: 'Reply' }>): number[] {
  const ofEntry = (index: number | null, term: number | null): number[] =>
    index !== null && index > 0 && term !== null && term > 0 && term < form.term ? [term] : [];
  if (form.type === 'RequestVote') return ofEntry(form.lastIndex, form.lastTerm);
  return form.type === 'AppendEntries' ? [form.term, ...ofEntry(form.prevIndex, form.prevTerm)] : [form.term];
}

function wordsIn({ query, ...texts }: Address): Words {
  const words = new Map<string, string>();
  const add = (name: string, text: string): void => {
    for (const [segmentAt, segment] of text.split('/').entries()) {
      const all = segment.match(/[\p{L}\d]+/gu) ?? [];
      // A token may have any number of dashes, so a word after it has a fixed position only from the end.
      for (const [at, word] of all.entries())
        words.set(`${name} ${segmentAt} ${at}`, word).set(`${name} ${segmentAt} ${at - all.length}`, word);
    }
  };
  for (const [name, text] of Object.entries(texts)) add(name, text);
  // A query may be a bare word, as in `?orders`.
  for (const [name, value] of new URLSearchParams(query)) add(value === '' ? '?' : `?${name}`, value || name);
  return words;
}

function formatAddress({ path = '', query = '', namespace = '', prefix = '' }: Address): string {
  const url = query === '' ? path : `${path}?${query}`;
  return [url, namespace, prefix].filter((part) => part !== '').join(' ') || '/';
}
