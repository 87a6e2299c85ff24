/** Members ordered by score, then by their bytes. */
import { NamedMap } from './names.ts';
import { Sequence } from './sequence.ts';

export type ScoredMember = readonly [member: string, score: number];

export class SortedSet {
  readonly #scores = new NamedMap<number>();
  readonly #order = new Sequence<ScoredMember>();
  /** See `updateForm`. */
  isCompact = true;
  longest = 0;

  static of(members: Iterable<ScoredMember>): SortedSet {
    const set = new SortedSet();
    for (const [member, score] of members) set.set(member, score);
    return set;
  }

  copy(): SortedSet {
    return Object.assign(SortedSet.of(this.#order), { isCompact: this.isCompact });
  }

  get size(): number {
    return this.#order.length;
  }
  get order(): Omit<Sequence<ScoredMember>, 'put' | 'push' | 'insert' | 'cut'> {
    return this.#order;
  }
  get scores(): Omit<NamedMap<number>, 'set' | 'delete' | 'clear'> {
    return this.#scores;
  }

  scoreOf(member: string): number | undefined {
    return this.#scores.get(member);
  }

  /** @returns undefined if there is no such member */
  rankOf(member: string): number | undefined {
    const score = this.#scores.get(member);
    return score === undefined ? undefined : this.#place(member, score);
  }

  set(member: string, score: number): void {
    const old = this.#scores.get(member);
    if (old === score) return;
    if (old !== undefined) this.#drop(member, old);
    this.#scores.set(member, score);
    const last = this.#order.at(-1);
    if (last === undefined || last[1] < score) this.#order.push([member, score]);
    else this.#order.insert(this.#place(member, score), [member, score]);
    this.longest = Math.max(this.longest, member.length);
  }

  delete(member: string): boolean {
    const score = this.#scores.get(member);
    if (score === undefined) return false;
    this.#drop(member, score);
    return this.#scores.delete(member);
  }

  /** Removes the members from one index (included) to another (excluded). */
  cut(from: number, to: number): readonly ScoredMember[] {
    const gone = this.#order.cut(from, to);
    for (const [member] of gone) this.#scores.delete(member);
    return gone;
  }

  #drop(member: string, score: number): void {
    const place = this.#place(member, score);
    this.#order.cut(place, place + 1);
  }

  #place(member: string, score: number): number {
    return this.#order.firstPast(([other, its]) => its > score || (its === score && other >= member));
  }
}
