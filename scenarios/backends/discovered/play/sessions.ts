/** Signs users up, gives them their roles, and logs them in. */
import type { Script } from '../../atomic/world/harness.ts';
import type { Call } from './call-log.ts';
import type { Player } from './player.ts';
import { Scope, type Session } from './scope.ts';

/** Most tokens last at least five minutes. */
const AGE_US_MAX = 240_000_000;

export class Sessions {
  /** All calls that have made a session of the users 0 and 1. */
  readonly lasting = new Set<Call>();
  readonly #player: Player;
  readonly #made = new Map<string, Session>();
  readonly #open = new Set<number>();

  constructor(player: Player) {
    this.#player = player;
  }

  /** The next request gets a new account. @param role default: all */
  forget(role?: number): void {
    for (const [key, session] of this.#made)
      if (session.role === (role ?? session.role)) this.#made.delete(key);
  }

  /** Null: a step has failed. */
  *of(role: number, user: number): Script<Session | null> {
    const { log } = this.#player.stage;
    const key = `${role} ${user}`;
    const known = this.#made.get(key);
    if (known !== undefined && log.has(known.login) && log.harness.nowUs - known.sinceUs < AGE_US_MAX)
      return known;
    if (this.#open.has(role)) return null;
    this.#open.add(role);
    const session = yield* this.#player.apart(this.#make(role, user));
    this.#open.delete(role);
    if (session === null) return null;
    this.#made.set(key, session);
    if (user < 2) for (const call of session.calls) this.lasting.add(call);
    return session;
  }

  *#make(role: number, user: number): Script<Session | null> {
    const player = this.#player;
    const { book, log } = player.stage;
    const { login: index = -1, fields = [], steps = [] } = book.roles[role] ?? {};
    const login = book.logins[index];
    if (login === undefined) return null;
    const { signUp, route, fields: account } = login;
    const scope = new Scope(user);
    const first =
      signUp && (yield* player.run(signUp.edit ? signUp : { route: signUp.route, fields }, scope));
    if (signUp !== null && first === null) return null;
    function* logIn(): Script<Session | null> {
      const call = route === signUp?.route ? first : yield* player.run({ route, fields: account }, scope);
      if (call === null) return null;
      const calls = scope.calls.filter((one) => log.has(one));
      const session = { role, calls, login: call, sinceUs: log.harness.nowUs };
      // A login often ends the CSRF token from before it.
      const token = yield* player.csrfTokens.fetch(calls, session, scope);
      return token === null ? session : { ...session, calls: [...calls, token] };
    }
    for (const step of steps) {
      const needsLogin = step.route !== undefined && book.known.get(step.route)?.recipe.role !== null;
      const actor = needsLogin ? yield* logIn() : undefined;
      if (actor === null || (yield* player.run(step, scope, actor)) === null) return null;
    }
    return yield* logIn();
  }
}
