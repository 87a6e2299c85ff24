/** Replays the requests that `discovered()` found on the uninstrumented program, and keeps what works. */
import { heartbeat } from '../../../sim/heartbeat.ts';
import { showProgress } from '../../engine/run/phases.ts';
import type { Script } from '../atomic/world/harness.ts';
import { findLogouts } from './logouts.ts';
import type { Call, Planned, Sent } from './play/call-log.ts';
import type { Numbers } from './play/fresh.ts';
import type { Player } from './play/player.ts';
import { isSafe, type Book, type Field, type Known } from './play/recipe.ts';
import { Scope } from './play/scope.ts';
import type { Climb } from './search/climb.ts';

export interface WalkCall extends Planned {
  /** Many calls share it. */
  readonly isOfSession: boolean;
  /** Its route takes only numbers that no row has yet. Or it fails for all but the first request. */
  readonly repeats?: 'with new numbers' | 'never' | undefined;
}

/** Each seed of trials repeats the walk. Beyond so many requests, only the first user reads. */
const SHORT_WALK = 80;
/** Beyond so many, the second user sends only the POSTs. Those make things, and most races are among them. */
const LONG_WALK = 120;

const JWT = /\beyJ[\w-]+\.eyJ/;

export class Rehearsal {
  /** By route: the response that it has got in place of a success. */
  readonly refusals = new Map<string, Sent | null>();
  /** Writes that only end or renew a session. The list is complete if no other write works. */
  logouts: readonly string[] = [];
  readonly #book: Book;
  #player: Player | undefined;
  /** The next user who serves only one request. */
  #spareUser = 2;
  /** Later calls only test the routes. */
  #walkLength = Infinity;
  readonly #repeats = new Map<string, WalkCall['repeats']>();

  constructor(book: Book) {
    this.#book = book;
  }

  get calls(): readonly WalkCall[] {
    const { stage, sessions } = this.#player ?? {};
    return (stage?.log.calls ?? []).slice(0, this.#walkLength).map((call) => ({
      client: call.client,
      op: call.op,
      givesToken: call.changes.length > 0 && JWT.test(JSON.stringify(call.result)),
      hasSession: call.hasSession,
      isOfSession: sessions?.lasting.has(call) === true,
      repeats: this.#repeats.get(call.op.f),
    }));
  }

  /** @throws Obstacle */
  *walk(player: Player): Script {
    this.#player = player;
    const { log } = player.stage;
    yield* log.begin();
    // The owner's function is called only where a request needs it.
    const all = [...this.#book.known.values()].filter(({ route }) => !route.isFunction);
    const writes = all.filter(({ route }) => !isSafe(route));
    const reads = all
      .filter(({ mayEndSession }) => !mayEndSession)
      .filter(
        ({ route, reads: areas }) =>
          isSafe(route) && (areas.length > 0 || writes.length === 0 || route.document !== undefined),
      );
    const lasting = writes.filter(({ mayEndSession }) => !mayEndSession);
    const removes = ({ route }: Known): boolean => route.method === 'DELETE';
    const isPost = ({ route }: Known): boolean => route.method === 'POST';
    // A trial may send a request as any user who has logged in before it.
    for (const role of new Set(writes.flatMap(({ recipe }) => recipe.role ?? [])))
      for (const user of [0, 1]) yield* player.sessions.of(role, user);
    for (const [user, numbers] of (['least', 'small'] as const).entries()) {
      const round = new Round(player, user, numbers);
      const own = user === 0 || log.calls.length < LONG_WALK ? lasting : lasting.filter(isPost);
      for (const known of own.filter((one) => !removes(one))) yield* this.#call(known, round);
      for (const known of user === 0 || log.calls.length < SHORT_WALK ? reads : [])
        yield* this.#call(known, round);
      for (const known of own.filter(removes)) yield* this.#call(known, round);
    }
    for (const numbers of ['least', 'small'] as const)
      for (const known of all.filter(({ mayEndSession }) => mayEndSession))
        yield* this.#call(known, this.#spareRound(player, numbers));
    this.#walkLength = log.calls.length;
  }

  /** A load sends a route many times. A 5xx for each duplicate would look as if it never recovered. */
  *repeatInserts(player: Player): Script {
    for (const { route, inserts, mayEndSession } of this.#book.known.values())
      if (inserts.length > 0 && !route.isFunction && !mayEndSession && !this.refusals.has(route.name))
        yield* this.#repeat(route.name, player);
  }

  *noteLogouts(player: Player, climbs: readonly Climb[]): Script {
    const repeatable = climbs.filter(({ route }) => !this.refusals.has(route.name));
    this.logouts = yield* findLogouts(player, repeatable, () => (this.#spareUser += 1));
  }

  *#repeat(route: string, player: Player): Script {
    heartbeat();
    player.numbers = 'least';
    player.refused = null;
    const call = yield* player.run({ route }, new Scope(0));
    const refused = player.refused as Sent | null;
    if (refused?.op.f !== route) return;
    if (call !== null) this.#repeats.set(route, 'with new numbers');
    else if (refused.status === 0 || refused.status >= 500) this.#repeats.set(route, 'never');
  }

  #spareRound(player: Player, numbers: Numbers): Round {
    this.#spareUser += 1;
    return new Round(player, this.#spareUser, numbers);
  }

  *#call(known: Known, round: Round): Script {
    const { player } = round;
    const { name } = known.route;
    showProgress(`request ${player.stage.log.calls.length + 1}`);
    heartbeat();
    // A second user would fail in the same way.
    if (this.refusals.has(name)) return;
    const hasWorked = player.stage.log.calls.some(({ op }) => op.f === name);
    player.refused = null;
    if (yield* round.call(known)) return;
    if (hasWorked) return;
    if (isSafe(known.route) || !(yield* this.#spareRound(player, 'small').call(known)))
      this.refusals.set(name, player.refused);
  }
}

/** The calls of one user. They share things, as long as no call has changed them. */
class Round {
  readonly player: Player;
  readonly #numbers: Numbers;
  readonly #unchanged: Scope;
  readonly #all: Call[] = [];

  constructor(player: Player, user: number, numbers: Numbers) {
    this.player = player;
    this.#numbers = numbers;
    this.#unchanged = new Scope(user);
  }

  *call({ route, recipe, optional }: Known): Script<boolean> {
    const { name } = route;
    const { player } = this;
    const { log } = player.stage;
    const { user } = this.#unchanged;
    if (this.#all.some(({ op }) => op.f === name)) return true;
    const sharesThings = recipe.before.length === 0 && (recipe.role !== null || route.document !== undefined);
    const usual = (): Scope => (sharesThings ? this.#unchanged : new Scope(user));
    const { all = [], links = [] } = optional ?? {};
    // The first user adds only the optional fields that name other things.
    const additions = [
      ...(user === 1 && all.length > links.length ? [all] : []),
      ...(links.length > 0 ? [links] : []),
    ];
    const existing = (): Scope =>
      new Scope(
        user,
        this.#all.filter((call) => !this.#isAffected(call, 'removed')),
      );
    const tries: readonly (readonly [Scope, Numbers, (readonly Field[])?])[] = [
      // A read needs no thing of its own.
      ...(isSafe(route) && recipe.before.length === 0 ? [[existing(), this.#numbers] as const] : []),
      ...additions.map((fields) => [usual(), this.#numbers, fields] as const),
      [usual(), this.#numbers],
      [new Scope(user), 'small'],
      // A user may have only one such thing.
      [existing(), 'small'],
    ];
    for (const [scope, numbers, fields] of tries) {
      const mark = yield* log.mark();
      player.numbers = numbers;
      if ((yield* player.run({ route: name, ...(fields && { fields }) }, scope)) === null) {
        yield* log.reset(mark);
        if (player.refused?.status === 401 && recipe.role !== null) player.sessions.forget(recipe.role);
        continue;
      }
      mark.data.release();
      this.#all.push(...log.calls.slice(mark.length).filter((call) => !player.sessions.lasting.has(call)));
      this.#unchanged.keepOnly((call) => !this.#isAffected(call, 'changed'));
      return true;
    }
    return false;
  }

  /** Whether a later call has changed or removed a row that this one has made. */
  #isAffected({ changes, index }: Call, how: 'changed' | 'removed'): boolean {
    const rowOf = ({ name, key }: Call['changes'][number]): string => `${name} ${JSON.stringify(key)}`;
    const own = changes.filter(({ kind, before }) => kind !== 'record' || before === undefined).map(rowOf);
    return this.player.stage.log.calls
      .slice(index + 1)
      .flatMap((later) => later.changes)
      .some(
        (one) =>
          one.before !== undefined &&
          (how === 'changed' || one.after === undefined) &&
          own.includes(rowOf(one)),
      );
  }
}
