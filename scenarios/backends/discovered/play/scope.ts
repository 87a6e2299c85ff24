/** Tracks which earlier calls a request may take ids from, so that each user works on their own data. */
import type { Call } from './call-log.ts';
import type { Side } from './recipe.ts';

export interface Session {
  readonly role: number;
  /** From the sign-up to the login. */
  readonly calls: readonly Call[];
  readonly login: Call;
  readonly sinceUs: number;
}

export class Scope {
  /** Each role has the users 0 and 1. Higher ones serve one request, which may end their session. */
  readonly user: number;
  /** The latest comes last. Some may have been undone since. */
  calls: Call[];
  /** Calls that it must not use, also in a session. */
  readonly isHidden: (call: Call) => boolean;
  readonly #sides = new Map<string, Scope>();

  constructor(user: number, calls: Call[] = [], isHidden: (call: Call) => boolean = () => false) {
    this.user = user;
    this.calls = calls;
    this.isHidden = isHidden;
  }

  get ofOtherUser(): Scope {
    return this.#sides.getOrInsertComputed('other', () => new Scope(this.user === 0 ? 1 : 0));
  }

  keepOnly(isKept: (call: Call) => boolean): void {
    this.calls = this.calls.filter(isKept);
    this.#sides.clear();
  }

  /**
   * A second thing has the same parents as the first one.
   * @param thing names what `isMaker` looks for
   */
  sideOf(
    side: Side | undefined,
    thing: string,
    isMaker: (call: Call) => boolean,
    session: Session | null,
  ): Scope {
    if (side === undefined) return this;
    if (side === 'other') return this.ofOtherUser;
    return this.#sides.getOrInsertComputed(thing, () => {
      const firsts = new Set([...this.calls, ...(session?.calls ?? [])].filter(isMaker));
      return new Scope(this.user, [...this.calls], (call) => firsts.has(call));
    });
  }
}
