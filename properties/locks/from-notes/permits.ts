/** Counts the holders of a lock against the number that it admits: one, its permits, or all readers. */
import type { Doubt } from '../../from-notes/notes.ts';
import type { Grant, Release } from './renewals.ts';

/** A holder that had not given the lock back when another got it. */
export interface Rival {
  readonly grant: Grant;
  /** It shows how long this holder went on. */
  readonly release?: Release | undefined;
  /** Null: the notes prove that it still held the lock. */
  readonly doubt: Doubt | null;
  /** Set if its lease was over by then. `hadFault`: a fault may have delayed it. */
  readonly outlived?: { readonly hadFault: boolean };
}

/** A grant that came while `rivals` had taken all permits. */
export interface Excess {
  readonly grant: Grant;
  readonly rivals: readonly Rival[];
}

/**
 * How many of `others` it takes to exclude `grant`. If their notes disagree, as while a semaphore is resized,
 * the highest number counts.
 * @param others either all of them are readers, or none is
 */
export function permitsAmong(grant: Grant, others: readonly Grant[]): number {
  if (others.some(({ shared }) => shared !== grant.shared)) return 1;
  const permitsOf = ({ permits, shared }: Grant): number => permits ?? (shared === true ? Infinity : 1);
  return others.reduce((most, one) => Math.max(most, permitsOf(one)), permitsOf(grant));
}

/** Collects the rivals of one grant. They come one by one, because each is decided by its own later notes. */
export class Crowd {
  readonly grant: Grant;
  readonly #permits: number;
  readonly #rivals: Rival[] = [];

  constructor(grant: Grant, permits: number) {
    this.grant = grant;
    this.#permits = permits;
  }

  /** @returns null while a permit may have been free */
  add(rival: Rival): Excess | null {
    const proved = this.#rivals.filter(({ doubt }) => doubt === null);
    const doubted = this.#rivals.filter(({ doubt }) => doubt !== null);
    this.#rivals.push(rival);
    const rivals = [rival, ...proved, ...doubted].slice(0, this.#permits);
    if (rivals.length < this.#permits) return null;
    return { grant: this.grant, rivals: rivals.sort((a, b) => a.grant.at - b.grant.at) };
  }
}
