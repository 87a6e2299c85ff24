/** Sends a request for `discovered()`, after creating what it needs: a login, rows and earlier results. */
import type { Json } from '../../../../core/observe-requests.ts';
import { common, shownArea } from '../../../../properties/backends/atomic/areas.ts';
import type { Script } from '../../atomic/world/harness.ts';
import { LOGIN_VALUES } from '../../../programs/services/clients/linked-calls.ts';
import { referencesIn, type Reference } from '../../../programs/services/clients/references.ts';
import { valueAt } from '../../../programs/services/clients/response-values.ts';
import type { Call, CallLog, MadeUp, Planned, Sent } from './call-log.ts';
import type { Catalog } from './catalog.ts';
import { plainName, tableOf, type Plain } from './cells.ts';
import { editOf, mailOf } from './asides.ts';
import { CsrfTokens, withToken } from './csrf-tokens.ts';
import { valueOf, type Numbers } from './fresh.ts';
import { linkTo, namesRow, withItem } from './links.ts';
import type { Book, Edit, Field, Fresh, Known, Recipe, Route, Source, Step } from './recipe.ts';
import { firstAccountsWith, isSafe, keyOf, withFields } from './recipe.ts';
import { orderOf, referenceTo, requestOf, type Parts, type PlannedField } from './request.ts';
import type { Scope } from './scope.ts';
import { type Session } from './scope.ts';
import { Sessions } from './sessions.ts';

export interface Draft extends Planned {
  readonly fields: readonly PlannedField[];
  readonly session: Session | null;
}

/** No request has made what this one needs: `a row of orders`. */
export interface Lack {
  readonly lacks: string;
  /** The value that is lacking. Undefined: the request lacks a login. */
  readonly source?: Source;
}

export interface Stage {
  readonly log: CallLog;
  readonly book: Book;
  readonly catalog: Catalog;
  /** `http://api:3000` */
  readonly base: string;
  readonly nowMs: number;
  /** Lets a rate limit end. @returns false if that is not possible */
  waitOutLimit(attempt: number): Script<boolean>;
}

interface Drafting {
  /** In place of the user of the recipe's role. */
  readonly actor?: Session | undefined;
  readonly numbers?: Numbers;
  /** The steps before the request that were made already. It adds to them. */
  readonly done?: Map<Step, Call | null> | undefined;
}

const MAKERS_MAX = 2;
const READERS_MAX = 4;

export class Player {
  readonly stage: Stage;
  readonly sessions = new Sessions(this);
  readonly csrfTokens = new CsrfTokens(this);
  numbers: Numbers = 'small';
  /** The latest call that has failed. */
  refused: Sent | null = null;
  #serial = 0;
  #requests = 0;
  /** The routes and columns that it works on. One that needs itself cannot be made. */
  #open = new Set<string>();
  /** The routes that have refused the usual numbers. */
  readonly #needsDistinct = new Set<string>();
  /** Each read with a column whose value it has not shown. */
  readonly #useless = new Set<string>();

  constructor(stage: Stage) {
    this.stage = stage;
  }

  /** Makes the call of a step, and keeps it. Null: it has failed. @param actor in place of its role's user */
  *run(step: Step, scope: Scope, actor?: Session): Script<Call | null> {
    if (step.edit !== undefined) return yield* this.#edit(step.edit, scope);
    const known = this.stage.book.known.get(step.route);
    if (known === undefined || this.#open.has(step.route)) return null;
    const recipe = { ...known.recipe, fields: withFields(known.recipe.fields, step.fields ?? []) };
    const hasNumbers = recipe.fields.some(({ source }) => source.type === 'fresh' && isNumber(source));
    const first = this.#needsDistinct.has(step.route) ? 'distinct' : this.numbers;
    const all: readonly Numbers[] = hasNumbers ? [first, 'small', 'distinct'] : [this.numbers];
    for (const numbers of new Set(all)) {
      const draft = yield* this.draft(known.route, recipe, scope, { actor, numbers });
      if ('lacks' in draft) return null;
      const call = yield* this.keepIf(draft, scope, known.hasWritten);
      if (call !== null && numbers === 'distinct') this.#needsDistinct.add(step.route);
      if (call !== null) return call;
    }
    return null;
  }

  /** Makes all calls that the request needs, but not its own. */
  *draft(
    route: Route,
    recipe: Recipe,
    scope: Scope,
    { actor, numbers = this.numbers, done = new Map() }: Drafting = {},
  ): Script<Draft | Lack> {
    const { log, base } = this.stage;
    const isAnonymous = recipe.role === null && !(route.isFunction && actor);
    const session = isAnonymous ? null : (actor ?? (yield* this.sessions.of(recipe.role ?? 0, scope.user)));
    if (recipe.role !== null && session === null) return { lacks: 'a login' };
    this.#open.add(route.name);
    const before: Call[] = [];
    for (const step of recipe.before) {
      if (!done.has(step))
        done.set(step, this.#signUpIn(scope, step) ?? (yield* this.#prepare(step, scope, session)));
      const call = done.get(step);
      if (call != null) before.push(call);
    }
    const fields = yield* this.#plan(recipe.fields, scope, session, numbers);
    this.#open.delete(route.name);
    if ('lacks' in fields) return fields;
    const givers = referencesIn(fields).flatMap((index) => log.calls[index] ?? []);
    // An edit changes what the next login gives.
    const edits = scope.calls.filter((call) => '$edit' in call.op && log.has(call));
    const ofOthers = recipe.hasNoCookies ? [] : [...givers, ...before].filter((call) => !call.hasSession);
    const token = yield* this.csrfTokens.forRequest(route, session?.calls ?? ofOthers, session, scope);
    const op = requestOf(route, recipe, base, {
      fields: withToken(fields, token.field),
      after: [...before, ...edits, ...(session?.calls ?? [])],
      cookieGivers: token.cookieGivers,
      credential: this.credentialOf(session),
    });
    // Programs limit the logins from one address. But with a document, each client is a user.
    const isOfUser = session !== null || route.document !== undefined || route.name === LOGIN_VALUES;
    const client = (isOfUser ? scope.user : this.#requests) % log.harness.hosts.clients;
    return { client, op, fields, session, hasSession: session !== null };
  }

  /** What a request shows of its login, besides the cookies. */
  credentialOf(session: Session | null): Parts['credential'] {
    const { book, log } = this.stage;
    const carrier = session && book.logins[book.roles[session.role]?.login ?? -1]?.carrier;
    return session && carrier ? { carrier, login: session.login, serial: log.sent } : null;
  }

  /** The owner's function works for the user whose request it prepares. A route has its own kind of user. */
  #prepare(step: Step, scope: Scope, session: Session | null): Script<Call | null> {
    if (step.route !== undefined && step.isOfOther) return this.run(step, scope.ofOtherUser);
    const isFunction = this.stage.book.known.get(step.route ?? '')?.route.isFunction === true;
    return this.run(step, scope, (isFunction && session) || undefined);
  }

  /** A session may need a route that waits for it, such as the sign-up of a further user. */
  *apart<T>(script: Script<T>): Script<T> {
    const open = this.#open;
    this.#open = new Set();
    const result = yield* script;
    this.#open = open;
    return result;
  }

  /** A login that signs up first must use the account of its session, which may have a role by now. */
  #signUpIn(scope: Scope, step: Step): Call | undefined {
    const { book, log } = this.stage;
    const { route } = step;
    const isSignUp =
      route !== undefined &&
      step.fields === undefined &&
      book.logins.some(({ signUp }) => signUp?.route === route);
    return isSignUp ? scope.calls.find((call) => call.op.f === route && log.has(call)) : undefined;
  }

  /** Makes a call, and keeps it if it succeeds. Null: it has failed, and was undone. */
  *keepIf(planned: Planned, scope: Scope, mustWrite: boolean): Script<Call | null> {
    const { log } = this.stage;
    for (let attempt = 0; ; attempt += 1) {
      const sent = yield* log.send(planned);
      if (sent.isSuccess && (sent.changes.length > 0 || !mustWrite)) {
        const call = log.keep(sent);
        scope.calls.push(call);
        return call;
      }
      this.refused = sent;
      yield* log.undo(sent);
      if (sent.status !== 429 || !(yield* this.stage.waitOutLimit(attempt))) return null;
    }
  }

  *#edit(edit: Edit, scope: Scope): Script<Call | null> {
    const calls = this.#callsIn(scope, null);
    const row = calls.find(({ cells }) =>
      cells.some((one) => one.isInsert && tableOf(one.column) === edit.table),
    );
    if (edit.isInsert && row !== undefined && '$edit' in row.op) return row;
    const fields = yield* this.#plan(edit.fields, scope, null, 'distinct');
    const op = 'lacks' in fields ? null : editOf(edit, fields, row, this.stage.catalog, calls);
    return op && (yield* this.keepIf({ client: 0, op }, scope, false));
  }

  *#plan(
    all: readonly Field[],
    scope: Scope,
    session: Session | null,
    numbers: Numbers,
  ): Script<readonly PlannedField[] | Lack> {
    const fields = all.filter(({ source }) => source.type !== 'absent');
    const values = new Map<string, unknown>();
    const request = (this.#requests += 1);
    // The first thing must be there before a second one can differ from it.
    const inOrder = fields.toSorted((a, b) => Number('side' in a.source) - Number('side' in b.source));
    for (const { at, source } of inOrder) {
      const planned =
        source.type === 'fresh'
          ? this.#madeUp(source, request, numbers)
          : yield* this.#given(source, scope, session);
      if (planned === undefined) return { lacks: lackOf(source), source };
      values.set(keyOf(at), planned);
    }
    return fields.map(({ at, source }) => ({
      at,
      planned: values.get(keyOf(source.type === 'copy' ? source.of : at)) ?? null,
    }));
  }

  #madeUp({ shape, style, offset }: Fresh, request: number, numbers: Numbers): MadeUp {
    const fresh = { shape, ...(style && { style }), ...(offset !== undefined && { offset }) };
    this.#serial += 1;
    const value = valueOf(fresh, { serial: this.#serial, request, numbers, nowMs: this.stage.nowMs });
    return { $fresh: { ...fresh, numbers }, value };
  }

  /** Undefined: no request gives it. */
  *#given(
    source: Exclude<Source, { type: 'fresh' }>,
    scope: Scope,
    session: Session | null,
  ): Script<unknown> {
    if (source.type === 'fixed') return source.value;
    if (source.type === 'copy' || source.type === 'absent') return null;
    const thing = source.type === 'row' ? source.column : source.route;
    const isMaker = ({ op, cells }: Call): boolean =>
      source.type === 'row'
        ? cells.some(({ column, value }) => column === thing && value !== null)
        : op.f === thing;
    const own = scope.sideOf(source.side, thing, isMaker, session);
    const user =
      session && source.side === 'other' ? yield* this.sessions.of(session.role, own.user) : session;
    let maker = this.#callsIn(own, user).find(isMaker);
    const makers = source.type === 'row' ? this.#makersOf(thing) : [{ route: thing }];
    for (const step of makers.slice(0, MAKERS_MAX))
      if (maker === undefined && (yield* this.#prepare(step, own, user)) !== null)
        maker = this.#callsIn(own, user).find(isMaker);
    if (source.type === 'result')
      return (
        maker && ((yield* this.#inResult(maker, source.at, own)) ?? (yield* this.#inFilledList(source, own)))
      );
    const planned = yield* this.#inRow(thing, maker, own, user, source.side === undefined ? 0 : 1);
    if (source.as === undefined || planned === undefined) return planned;
    return typeof planned === 'object'
      ? { ...planned, as: source.as }
      : { string: String, number: Number }[source.as](planned);
  }

  /** The latest first. */
  #callsIn(scope: Scope, session: Session | null): readonly Call[] {
    return [...(session?.calls ?? []), ...scope.calls]
      .filter((call) => this.stage.log.has(call) && !scope.isHidden(call))
      .reverse();
  }

  #makersOf(column: string): readonly Step[] {
    const all = [...this.stage.book.known.values()].filter(({ route }) => !this.#open.has(route.name));
    const tables = ({ inserts }: Known): number => new Set(inserts.map(tableOf)).size;
    const inserting = all.filter(({ inserts }) => inserts.includes(column));
    // A further request would have to find the value.
    const hides = ({ shows }: Known): number => Number(!shows.includes(column));
    const steps = [
      ...inserting.sort(
        (a, b) =>
          Number(a.mayEndSession) - Number(b.mayEndSession) || hides(a) - hides(b) || tables(a) - tables(b),
      ),
      ...all.filter(({ updates }) => updates.includes(column)),
    ].map(({ route }) => ({ route: route.name }));
    return [...steps, ...firstAccountsWith(column, this.stage.book)];
  }

  *#inResult(call: Call, at: readonly string[], scope: Scope): Script<Reference | undefined> {
    const giver = at[0] === 'mail' ? yield* this.#readMail(call, scope) : call;
    const place = at[0] === 'mail' ? ['codes', ...at.slice(1)] : at;
    return giver && valueAt(giver.result, place) != null ? referenceTo(giver, place) : undefined;
  }

  /**
   * A read may lack a value only because its list is still empty. So a route that fills the list goes first.
   */
  *#inFilledList(
    { route, at }: Extract<Source, { type: 'result' }>,
    scope: Scope,
  ): Script<Reference | undefined> {
    const { known } = this.stage.book;
    const list = known.get(route);
    if (list === undefined || !isSafe(list.route) || list.route.document !== undefined) return undefined;
    const fillers = [...known.values()].filter(
      ({ inserts, commits }) => inserts.length > 0 && common(commits, list.reads.slice(-1)).length > 0,
    );
    for (const filler of fillers.slice(0, MAKERS_MAX)) {
      const reader =
        (yield* this.run({ route: filler.route.name }, scope)) && (yield* this.run({ route }, scope));
      if (reader !== null && valueAt(reader.result, at) != null) return referenceTo(reader, at);
    }
    return undefined;
  }

  /** @param nth which of the rows of the set-up it takes, if no request makes one */
  *#inRow(
    column: string,
    maker: Call | undefined,
    scope: Scope,
    session: Session | null,
    nth: number,
  ): Script<Reference | Json | undefined> {
    const { catalog } = this.stage;
    const made = maker?.cells.findLast((cell) => cell.column === column && cell.value !== null);
    const value = (made?.value ?? catalog.valuesOf(column)[nth]) as Plain | undefined;
    if (value === undefined) return undefined;
    const isOfSetUp = maker === undefined && namesRow(catalog, column, value);
    // Unlike an id, a name is the same wherever the set-up runs.
    if (isOfSetUp && !/\d/.test(String(value))) return value;
    const calls = maker === undefined ? [] : [maker, ...this.#callsIn(scope, session)];
    const [seen] = calls.flatMap((call) => linkTo(call, value, column) ?? []);
    if (seen !== undefined) return seen;
    const mail = maker && (yield* this.#readMail(maker, scope));
    const found = (mail && linkTo(mail, value, column)) ?? (yield* this.#read(column, value, maker, scope));
    return found ?? (isOfSetUp ? value : undefined);
  }

  /** Asks the routes that read its table. */
  *#read(column: string, value: Plain, maker: Call | undefined, scope: Scope): Script<Reference | undefined> {
    const [known] = this.#callsIn(scope, null).flatMap((call) => linkTo(call, value, column) ?? []);
    if (known !== undefined || this.#open.has(column)) return known;
    const table = plainName(tableOf(column));
    const readers = [...this.stage.book.known.values()]
      .filter(
        ({ route, reads }) =>
          isSafe(route) && reads.some((area) => plainName(shownArea(area)).endsWith(table)),
      )
      .filter(
        ({ recipe }) =>
          !recipe.fields.some(({ source }) => source.type === 'row' && source.column === column),
      )
      .filter(({ route }) => !this.#useless.has(`${route.name} ${column}`))
      .sort((a, b) => a.recipe.fields.length - b.recipe.fields.length || a.reads.length - b.reads.length);
    this.#open.add(column);
    let found: Reference | undefined;
    for (const { route } of readers.slice(0, READERS_MAX)) {
      const reader: Call | null = found === undefined ? yield* this.run({ route: route.name }, scope) : null;
      if (reader === null) continue;
      found = linkTo(reader, value, column);
      if (found === undefined) this.#useless.add(`${route.name} ${column}`);
      if (found === undefined) this.stage.log.dropRead(reader);
      else if (maker !== undefined) found = { ...withItem(found, reader, maker), ...orderOf([maker]) };
    }
    this.#open.delete(column);
    return found;
  }

  /** Null: the call has sent none. */
  *#readMail(call: Call, scope: Scope): Script<Call | null> {
    const calls = this.#callsIn(scope, null);
    const read = calls.find(({ op }) => '$mail' in op && referencesIn(op).at(-1) === call.index);
    const op = mailOf(call, this.stage.log.calls);
    return read ?? (op && (yield* this.keepIf({ client: 0, op }, scope, false)));
  }
}

export function isNumber({ shape: { type } }: Fresh): boolean {
  return type === 'integer' || type === 'number';
}

function lackOf(source: Source): string {
  if (source.type === 'row') return `a value of ${source.column}`;
  return source.type === 'result' ? `a result of ${source.route}` : 'a value';
}
