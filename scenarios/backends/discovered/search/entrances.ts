/** Decides which routes and accounts `discovered()` tries as logins, and keeps those that work. */
import type { Json } from '../../../../core/observe-requests.ts';
import type { Script } from '../../atomic/world/harness.ts';
import { setsCookies } from '../play/call-log.ts';
import { tableOf } from '../play/cells.ts';
import {
  isSafe,
  withFields,
  type Book,
  type Field,
  type Known,
  type Login,
  type Recipe,
  type Step,
} from '../play/recipe.ts';
import { sharedRowIn } from '../play/role-rows.ts';
import { Scope } from '../play/scope.ts';
import {
  fieldsFor,
  fieldsWithPassword,
  otherFirstAccounts,
  seededNames,
  withFirstAccount,
  withUnknownName,
  withWrongPassword,
  type Account,
} from './accounts.ts';
import { isUnwelcome, lookupsOfFields, type Attempt } from './attempt.ts';
import type { Effort } from './changes/index.ts';
import { preparationsOf } from './changes/roles.ts';
import type { Climb, Shared } from './climb.ts';
import { findCsrfToken } from './csrf.ts';
import { doorsOf, withLateSecrets, type Door } from './doors.ts';
import { knownOf } from './known.ts';
import { guardsAmong, loginBy, tryLogin, type Guard } from './logins.ts';

/** What may open accounts that are there already. */
export interface Keys {
  /** The owner has given these. */
  readonly accounts: readonly Account[];
  /** The texts in the scripts of the set-up, the likeliest password first. */
  passwords(): readonly string[];
}

interface Testing {
  /** A login of the same accounts, which the new one replaces. */
  readonly rival?: Login | undefined;
  /** The login must pass one of these. Default: any route that refuses a request without a login. */
  readonly guards?: readonly Guard[];
}

const LOGINS_MAX = 5;
/** Of the accounts behind one login. */
const TABLES_MAX = 3;
const EDITS_OF_OTHER_HASHES = 3;

export class Entrances {
  /** The owner's accounts with which a login has worked. */
  readonly #opened = new Set<Account>();
  readonly #climbs: readonly Climb[];
  readonly #keys: Keys;
  readonly #tested = new Set<unknown>();

  constructor(climbs: readonly Climb[], keys: Keys) {
    this.#climbs = climbs;
    this.#keys = keys;
  }

  /** The places of the owner's accounts that no login has accepted. */
  get unusedAccounts(): readonly number[] {
    return this.#keys.accounts.flatMap((account, i) => (this.#opened.has(account) ? [] : [i]));
  }

  /** Each request may be tried as a login once more. */
  startAgain(): void {
    this.#tested.clear();
  }

  /** Call it after each pass through the routes. */
  *look(shared: Shared, effort: Effort): Script {
    const { book, catalog } = shared.attempter.player.stage;
    if (yield* this.#findsCsrfToken(shared)) return;
    const open = this.#climbs.filter(
      ({ route, best }) => !isSafe(route) && !route.isFunction && best?.recipe.role === null,
    );
    for (const climb of open) yield* this.#tryGiven(climb, shared);
    // A login of its own goes before the token of a sign-up, because it shows a later change of the account.
    const ranked = open.toSorted((a, b) => rankOf(a) - rankOf(b));
    for (const climb of ranked) yield* this.#tryKnown(climb, shared);
    // The next pass may edit them.
    if (effort === 'prepared') yield* findCollections(open, shared);
    if (effort !== 'shown' && effort !== 'edited') return;
    for (const climb of open) {
      const refusal = yield* this.#refusalAt(climb, shared, effort);
      if (refusal === null) continue;
      for (const door of doorsOf(refusal, catalog).slice(0, TABLES_MAX)) {
        if (
          this.#isServed(door, book, effort) ||
          !this.#isFirst(`${climb.route.name} ${door.column} ${effort}`)
        )
          continue;
        yield* this.#tryDoor({ climb, refusal }, door, shared, effort);
      }
    }
  }

  /** @returns true if it has found one now. Each write that was refused without it then starts again */
  *#findsCsrfToken(shared: Shared): Script<boolean> {
    const { sessions, stage } = shared.attempter.player;
    if (stage.book.csrfToken !== undefined) return false;
    stage.book.csrfToken = yield* findCsrfToken(this.#climbs, shared, (subject) => this.#isFirst(subject));
    if (stage.book.csrfToken === undefined) return false;
    sessions.forget();
    shared.failedRoles.clear();
    for (const climb of this.#climbs)
      if (climb.route.method !== 'GET' && climb.best?.sent.isSuccess !== true) climb.startAgain(undefined);
    return true;
  }

  /** An account of the set-up keeps its role. So a guard that refuses it needs a new account. */
  #isServed({ column }: Door, { logins }: Book, effort: Effort): boolean {
    const own = logins.filter(({ table }) => table === tableOf(column));
    const needsNew = effort === 'edited' && this.#lacksUser && own.every(({ signUp }) => signUp === null);
    return own.length > 0 && !needsNew;
  }

  get #lacksUser(): boolean {
    return this.#climbs.some(({ best }) => best?.sent.status === 403 && best.recipe.role !== null);
  }

  /** A login that works is asked for a stranger, if a guard has refused all its users. */
  *#refusalAt(climb: Climb, shared: Shared, effort: Effort): Script<Attempt | null> {
    const { best, route } = climb;
    if (best?.sent.isSuccess !== true) return best;
    const { logins } = shared.attempter.player.stage.book;
    const isLogin = logins.some((one) => one.route === route.name && one.signUp?.route !== route.name);
    if (!isLogin || !this.#lacksUser || !this.#isFirst(`${route.name} ${effort}`)) return null;
    return yield* this.#send(climb, withUnknownName(best), shared);
  }

  *#tryDoor(entrance: Guard, given: Door, shared: Shared, effort: Effort): Script {
    const door = given.secrets.length > 0 ? given : yield* this.#withSecrets(entrance, given, shared, effort);
    if (door.secrets.length === 0) return;
    if (effort === 'shown') yield* this.#trySeeded(entrance, door, shared);
    else yield* this.#tryFirstAccount(entrance, door, shared);
  }

  /** Names an account that is there, to see which further fields the route reads then. */
  *#withSecrets({ climb, refusal }: Guard, door: Door, shared: Shared, effort: Effort): Script<Door> {
    const { catalog } = shared.attempter.player.stage;
    const naming = (value: Json): Recipe => ({
      ...refusal.recipe,
      fields: withFields(refusal.recipe.fields, [{ at: door.name.at, source: { type: 'fixed', value } }]),
    });
    const [recipe] =
      effort === 'shown' ? seededNames(door, catalog).map(naming) : withFirstAccount(door, refusal, catalog);
    const found = recipe === undefined ? null : yield* this.#send(climb, recipe, shared);
    return found === null ? door : withLateSecrets(door, found);
  }

  #isFirst(subject: unknown): boolean {
    const isFirst = !this.#tested.has(subject);
    this.#tested.add(subject);
    return isFirst;
  }

  *#tryKnown(climb: Climb, shared: Shared): Script {
    const { book } = shared.attempter.player.stage;
    const success = climb.working ?? climb.best;
    if (!book.known.has(climb.route.name) || success?.sent.isSuccess !== true || !this.#isFirst(success))
      return;
    const attempt = yield* this.#withOwnCookies(climb, success, shared);
    const known = book.known.get(climb.route.name)!;
    const login = loginBy(known, attempt, shared);
    const rival = book.logins.find(
      ({ signUp }) => signUp !== null && JSON.stringify(signUp) === JSON.stringify(login.signUp),
    );
    const isBetter =
      rival === undefined || (rival.route === rival.signUp?.route && login.route !== rival.route);
    // The same accounts may have a second way in, such as a login of its own for staff.
    const isFurtherWay = !isBetter && book.logins.every(({ route }) => route !== login.route);
    const found = isBetter
      ? yield* this.#test(login, known, shared, { rival })
      : isFurtherWay && (yield* this.#test(login, known, shared, { guards: this.#guardsAgainstUsers }));
    // A login need not change data, so no further attempt is of use.
    if (found && climb.working === null) climb.settle(success);
    const isHarmless = ({ edit }: Step): boolean =>
      edit === undefined || (sharedRowIn(edit) !== undefined && this.#isSignUp(known));
    if (found || rival?.route === login.route || known.recipe.before.every(isHarmless)) return;
    // Only a login justifies an edit.
    book.known.delete(climb.route.name);
    climb.giveUp();
  }

  /**
   * A login that is sent with the cookie of the sign-up may only change that session, and set no cookie. Then
   * nothing would show that it is a login. So it is sent once more without cookies.
   */
  *#withOwnCookies(climb: Climb, success: Attempt, shared: Shared): Script<Attempt> {
    if (setsCookies(success.sent) || !preparationsOf(success).some(setsCookies)) return success;
    const { book } = shared.attempter.player.stage;
    const alone = yield* this.#send(climb, { ...success.recipe, hasNoCookies: true }, shared);
    if (alone?.sent.isSuccess !== true || !(setsCookies(alone.sent) || book.csrfToken)) return success;
    book.known.set(climb.route.name, knownOf(climb.route, alone, book));
    return alone;
  }

  /** The routes that have refused each user so far, with their refusals of a request without a login. */
  get #guardsAgainstUsers(): readonly Guard[] {
    return this.#climbs.flatMap((climb): Guard[] =>
      climb.best !== null && climb.anonymous !== null && isUnwelcome(climb.best)
        ? [{ climb, refusal: climb.anonymous }]
        : [],
    );
  }

  /** Another route looks up what this one has stored, and needs no login for that. */
  #isSignUp({ route, inserts }: Known): boolean {
    return this.#climbs.some(
      ({ route: other, best }) =>
        other !== route &&
        !isSafe(other) &&
        best?.recipe.role === null &&
        lookupsOfFields(best).some(({ column }) => inserts.includes(column)),
    );
  }

  *#tryGiven(climb: Climb, shared: Shared): Script {
    for (const [i, account] of this.#keys.accounts.entries()) {
      const fields = climb.best && !this.#opened.has(account) ? fieldsFor(account, climb.best) : undefined;
      if (
        fields === undefined ||
        !this.#isFirst(`${climb.route.name} ${i} ${climb.best?.recipe.fields.length}`)
      )
        continue;
      if (yield* this.#tryAccount(climb, fields, shared)) this.#opened.add(account);
    }
  }

  *#trySeeded({ climb }: Guard, door: Door, shared: Shared): Script {
    const names = seededNames(door, shared.attempter.player.stage.catalog);
    let passwords = names.length > 0 ? this.#keys.passwords() : [];
    for (const value of names)
      for (const password of passwords) {
        const fields = fieldsWithPassword(door, { type: 'fixed', value }, password);
        if (shared.isSpent() || !(yield* this.#tryAccount(climb, fields, shared))) continue;
        passwords = [password, ...passwords.filter((one) => one !== password)];
        break;
      }
  }

  /** The defaults of a new row may be those of an account that must not log in yet. */
  *#tryFirstAccount({ climb, refusal }: Guard, door: Door, shared: Shared): Script {
    const { catalog } = shared.attempter.player.stage;
    const refusals: Attempt[] = [];
    const tryAll = function* (this: Entrances, recipes: readonly Recipe[]): Script<boolean> {
      for (const recipe of recipes) {
        const attempt = yield* this.#send(climb, recipe, shared);
        if (attempt?.sent.isSuccess === false) refusals.push(attempt);
        if (attempt?.sent.isSuccess !== true) continue;
        // A row that lets anybody in who names it is a token, and no account.
        const wrong = yield* this.#send(climb, withWrongPassword(door, recipe), shared);
        return wrong?.sent.isSuccess === false && (yield* this.#isLogin(climb, attempt, [], shared));
      }
      return false;
    };
    if (yield* tryAll.call(this, withFirstAccount(door, refusal, catalog))) return;
    // The right kind of hash gets another refusal than the wrong ones.
    const textOf = ({ complaint }: Attempt): string => complaint.join();
    const odd = refusals.find(
      (one) =>
        one.sent.status < 500 && refusals.filter((other) => textOf(other) === textOf(one)).length === 1,
    );
    const failed = refusals.find(({ sent }) => sent.status >= 500);
    // The owner must hear why a login fails for the right password.
    if (failed !== undefined && refusals.every((one) => one === failed || one.sent.status < 500))
      shared.hear(climb.route, failed);
    const others = (odd === undefined ? refusals : [odd]).flatMap((refused, i) =>
      otherFirstAccounts(refused, catalog).slice(0, i === 0 ? Infinity : EDITS_OF_OTHER_HASHES),
    );
    yield* tryAll.call(this, others);
  }

  *#tryAccount(climb: Climb, fields: readonly Field[], shared: Shared): Script<boolean> {
    const recipe = climb.best?.recipe;
    if (recipe === undefined) return false;
    const attempt = yield* this.#send(
      climb,
      { ...recipe, fields: withFields(recipe.fields, fields), before: [] },
      shared,
    );
    return attempt !== null && (yield* this.#isLogin(climb, attempt, fields, shared));
  }

  *#send({ route }: Climb, recipe: Recipe, { attempter }: Shared): Script<Attempt | null> {
    const { log } = attempter.player.stage;
    const mark = yield* log.mark();
    const attempt = yield* attempter.attempt(route, recipe, new Scope(0));
    yield* log.reset(mark);
    return 'lacks' in attempt ? null : attempt;
  }

  /** @param fields name an account that is there already */
  *#isLogin(climb: Climb, attempt: Attempt, fields: readonly Field[], shared: Shared): Script<boolean> {
    const { book } = shared.attempter.player.stage;
    const { route } = climb;
    if (!attempt.sent.isSuccess || (fields.length > 0 && makesAccount(attempt))) return false;
    const earlier = book.known.get(route.name);
    const known = knownOf(route, attempt, book);
    book.known.set(route.name, known);
    const login = loginBy(known, attempt, shared, fields);
    // The book keeps the earlier recipe, which names the accounts of another table.
    const own = earlier !== undefined && fields.length === 0 ? { fields: attempt.recipe.fields } : {};
    const isLogin = yield* this.#test({ ...login, ...own }, known, shared);
    if (earlier !== undefined) book.known.set(route.name, earlier);
    else if (!isLogin) book.known.delete(route.name);
    if (isLogin && earlier === undefined) climb.settle(attempt);
    this.#tested.add(attempt);
    return isLogin;
  }

  *#test(
    login: Login,
    known: Known,
    shared: Shared,
    { rival, guards: given }: Testing = {},
  ): Script<boolean> {
    const { sessions, stage } = shared.attempter.player;
    const { logins, roles } = stage.book;
    const guards = guardsAmong(
      given ??
        this.#climbs.flatMap((climb): Guard[] =>
          climb.anonymous ? [{ climb, refusal: climb.anonymous }] : [],
        ),
    );
    const found = logins.length < LOGINS_MAX ? yield* tryLogin(login, known, guards, shared) : null;
    if (found === null) return false;
    if (rival === undefined) roles.push({ login: logins.push(found) - 1, fields: [], steps: [] });
    else logins[logins.indexOf(rival)] = found;
    sessions.forget();
    return true;
  }
}

/** A collection exists only from its first document on. Until then, only its server knows its database. */
function* findCollections(open: readonly Climb[], { attempter }: Shared): Script {
  const { catalog, log } = attempter.player.stage;
  const lookups = open.flatMap(({ best }) => best?.lookups ?? []);
  if (lookups.every(({ column }) => catalog.tables.has(tableOf(column)))) return;
  // A mark waits until the servers can be asked.
  const mark = yield* log.mark();
  catalog.addEmpty(log.harness.data.tables());
  yield* log.reset(mark);
}

function rankOf({ working, best }: Climb): number {
  const attempt = working ?? best;
  return (attempt && preparationsOf(attempt).length) || 100;
}

/** A sign-up takes the same fields as a login. */
function makesAccount({ sent, lookups }: Attempt): boolean {
  return sent.cells.some(
    ({ column, isInsert }) => isInsert && lookups.some((one) => one.column === column && !one.hasResult),
  );
}
