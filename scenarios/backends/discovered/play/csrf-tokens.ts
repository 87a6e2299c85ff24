/** Fetches the CSRF token for a write, as a browser would: with the cookies that the write will send. */
import type { Script } from '../../atomic/world/harness.ts';
import type { Call } from './call-log.ts';
import type { Player } from './player.ts';
import { isSafe, keyOf, type Route } from './recipe.ts';
import { referenceTo, requestOf, unknownToken, type PlannedField } from './request.ts';
import type { Scope, Session } from './scope.ts';

interface Fetched {
  /** The calls whose cookies the write sends. The one that has given the token is among them. */
  readonly cookieGivers: readonly Call[];
  readonly field?: PlannedField;
}

export class CsrfTokens {
  readonly #player: Player;

  constructor(player: Player) {
    this.#player = player;
  }

  /** @param cookieGivers the calls whose cookies the request would send without a token */
  *forRequest(
    route: Route,
    cookieGivers: readonly Call[],
    session: Session | null,
    scope: Scope,
  ): Script<Fetched> {
    const { book, log } = this.#player.stage;
    const token = book.csrfToken;
    if (token === undefined || route.method === 'GET') return { cookieGivers };
    const isGiver = (call: Call): boolean =>
      call.op.f === token.route && call.index >= (session?.login.index ?? 0);
    const giver = session?.calls.findLast(isGiver) ?? (yield* this.fetch(cookieGivers, session, scope));
    if (giver === null) return { cookieGivers };
    const planned = token.at === null ? unknownToken(log.sent) : referenceTo(giver, token.at);
    return { cookieGivers: [...cookieGivers, giver], ...(token.to && { field: { at: token.to, planned } }) };
  }

  /** Null: the program needs no token, its login gives the token, or the route has refused this user. */
  *fetch(cookieGivers: readonly Call[], session: Session | null, scope: Scope): Script<Call | null> {
    const player = this.#player;
    const { book, base, log } = player.stage;
    const known = book.known.get(book.csrfToken?.route ?? '');
    if (known === undefined || !isSafe(known.route) || (session === null && known.recipe.role !== null))
      return null;
    const parts = { fields: [], after: cookieGivers, cookieGivers, credential: player.credentialOf(session) };
    const op = requestOf(known.route, known.recipe, base, parts);
    const client = scope.user % log.harness.hosts.clients;
    return yield* player.keepIf({ client, op, hasSession: session !== null }, scope, false);
  }
}

/** The token replaces a value that the search has made up for its place. */
export function withToken(
  fields: readonly PlannedField[],
  token: PlannedField | undefined,
): readonly PlannedField[] {
  return token === undefined ? fields : [...fields.filter(({ at }) => keyOf(at) !== keyOf(token.at)), token];
}
