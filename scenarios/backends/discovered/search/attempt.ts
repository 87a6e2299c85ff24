/** Sends one request to the instrumented program, collects what the program did, and restores the data. */
import type { Json } from '../../../../core/observe-requests.ts';
import type { Step } from '../../../../properties/backends/atomic/steps.ts';
import { serviceAt } from '../../../../properties/programs/services/service-at.ts';
import { definitionOf } from '../../../../sim/programs/servers/index.ts';
import type { TrialHarness, Script } from '../../atomic/world/harness.ts';
import { bodyOf, type HttpCall } from '../../../programs/services/clients/http-calls.ts';
import { UPLOADS } from '../../../programs/services/clients/uploads.ts';
import type { Call, Mark, Sent } from '../play/call-log.ts';
import { leavesIn, type Cell, type Leaf } from '../play/cells.ts';
import type { Draft, Lack, Player } from '../play/player.ts';
import { isSafe, type Recipe, type Route, type Step as RecipeStep } from '../play/recipe.ts';
import { treeOf } from '../play/request.ts';
import { Scope } from '../play/scope.ts';
import type { Expected, Observed, Place, Validation } from '../watch/observed.ts';
import { blamedIn, sentencesOf } from './complaint.ts';

/** A statement has looked for rows with this value. */
export interface Lookup {
  readonly column: string;
  readonly value: string;
  readonly hasResult: boolean;
}

export interface Attempt {
  readonly recipe: Recipe;
  /** With all its values, as the client has sent it. */
  readonly request: HttpCall;
  readonly sent: Sent;
  readonly observed: Observed;
  /** It has succeeded. A write has also changed data. */
  readonly works: boolean;
  /** The values of its fields. */
  readonly values: readonly Leaf[];
  /** The latest comes last. */
  readonly lookups: readonly Lookup[];
  /** The calls that have prepared it, and those of its session. */
  readonly earlier: readonly Call[];
  readonly session: readonly Call[];
  /** The sentences of its response, of the program's errors and of the servers' errors. */
  readonly complaint: readonly string[];
  /** The fields that those name or quote, and those that a validator has refused. */
  readonly blamed: readonly Place[];
  /** How it has ended its program, if it has. */
  readonly crash: string | undefined;
}

export interface Watching {
  begin(route: Route, recipe: Recipe, expected: Expected): void;
  hasFailed(): boolean;
  variableTest(): (value: string) => boolean;
  end(): Observed & { readonly crash?: string | undefined };
  /** It is called when the request has been undone. */
  hear(route: Route, attempt: Attempt): void;
}

interface Series extends Pick<Recipe, 'before' | 'role'> {
  readonly mark: Mark;
  readonly scope: Scope;
  /** The call of each step. Null: it has failed. */
  readonly steps: Map<RecipeStep, Call | null>;
}

export class Attempter {
  readonly player: Player;
  readonly #watching: Watching;
  #series: Series | null = null;

  constructor(player: Player, watching: Watching) {
    this.player = player;
    this.#watching = watching;
  }

  /** @param shared keeps the things that it makes for later attempts, unless steps before it change them */
  *attempt(route: Route, recipe: Recipe, shared: Scope): Script<Attempt | Lack> {
    const attempt = yield* this.attemptInSeries(route, recipe, shared);
    yield* this.endSeries();
    return attempt;
  }

  /** It also undoes the calls that have prepared the request, except those of its login. */
  *attemptAlone(route: Route, recipe: Recipe): Script<Attempt | Lack> {
    const { sessions, stage } = this.player;
    if (recipe.role !== null) yield* sessions.of(recipe.role, 0);
    const mark = yield* stage.log.mark();
    const attempt = yield* this.attempt(route, recipe, new Scope(0));
    yield* stage.log.reset(mark);
    return attempt;
  }

  /** Attempts in a row share the steps before them, while those stay the same. `endSeries` must follow. */
  *attemptInSeries(route: Route, recipe: Recipe, shared: Scope): Script<Attempt | Lack> {
    const { log, book } = this.player.stage;
    if (this.#series?.before !== recipe.before || this.#series.role !== recipe.role) yield* this.endSeries();
    if (recipe.before.length === 0) return yield* this.#within(route, recipe, shared);
    const made = new Set(shared.calls.flatMap(({ cells }) => cells.map(({ column }) => column)));
    // The things that depend on a new thing must be new, too.
    const isNewKind = (step: RecipeStep): boolean =>
      book.known.get(step.route ?? '')?.inserts.every((column) => !made.has(column)) === true;
    this.#series ??= {
      before: recipe.before,
      role: recipe.role,
      mark: yield* log.mark(),
      scope: new Scope(shared.user, recipe.before.every(isNewKind) ? [...shared.calls] : []),
      steps: new Map(),
    };
    return yield* this.#within(route, recipe, this.#series.scope);
  }

  /** Undoes the steps that the latest attempts have shared. */
  *endSeries(): Script {
    const mark = this.#series?.mark;
    this.#series = null;
    if (mark !== undefined) yield* this.player.stage.log.reset(mark);
  }

  *#within(route: Route, recipe: Recipe, scope: Scope): Script<Attempt | Lack> {
    const { stage } = this.player;
    for (let waits = 0; ; waits += 1) {
      const draft = yield* this.player.draft(route, recipe, scope, { done: this.#series?.steps });
      if ('lacks' in draft) return draft;
      const attempt = yield* this.#send(route, recipe, draft, scope);
      this.#watching.hear(route, attempt);
      if (attempt.sent.status !== 429 || !(yield* stage.waitOutLimit(waits))) return attempt;
    }
  }

  *#send(route: Route, recipe: Recipe, draft: Draft, scope: Scope): Script<Attempt> {
    const { log, catalog } = this.player.stage;
    const parts = log.valueOf(treeOf(draft.fields)) as Record<string, Json>;
    const request = log.valueOf(draft.op) as HttpCall;
    const { body, type } = request;
    yield* log.getReady();
    this.#watching.begin(route, recipe, {
      parts: { ...(body !== undefined && { body: {} }), ...parts },
      json: body === undefined || type !== undefined ? undefined : JSON.stringify(bodyOf(request)),
      jsonTexts: recipe.jsonTexts,
    });
    const sent = yield* log.send(draft, () => this.#watching.hasFailed());
    const { crash, validations, ...rest } = this.#watching.end();
    const observed = { ...rest, validations: validations.map((one) => inRightPart(one, route)) };
    yield* log.undo(sent);
    catalog.hear(sent.changes);
    const values = leavesIn(parts).filter(({ value }) => !UPLOADS.has(value));
    const isOfVariable = this.#watching.variableTest();
    const complaint = sentencesOf(sent, observed);
    const failed = observed.validations.flatMap((one) => one.failed);
    return {
      recipe,
      request,
      sent,
      observed,
      works: sent.isSuccess && (isSafe(route) || sent.changes.length > 0 || !hasDatabase(log.harness)),
      values,
      lookups: [
        ...sent.steps.flatMap((step) => lookupsOf(step, log.harness)),
        ...observed.miscast.map((one) => ({ ...one, hasResult: false })),
      ].filter(({ value }) => !isOfVariable(value)),
      earlier: scope.calls.filter((call) => log.has(call)),
      session: draft.session?.calls ?? [],
      complaint,
      blamed: [...failed, ...blamedIn(complaint, recipe.fields, values)],
      crash,
    };
  }
}

/** A program may check the parameters of the path together with the body. */
function inRightPart(validation: Validation, { path }: Route): Validation {
  const { at, shape, failed } = validation;
  const isOfBody = (name = ''): boolean => !path.includes(`{${name}}`);
  const properties = Object.entries(shape.properties ?? {}).filter(([name]) => isOfBody(name));
  if (at.join() !== 'path' || properties.length === 0) return validation;
  return {
    at: ['body'],
    shape: {
      ...shape,
      properties: Object.fromEntries(properties),
      required: shape.required?.filter(isOfBody) ?? [],
    },
    failed: failed.map((place) => (isOfBody(place[1]) ? ['body', ...place.slice(1)] : place)),
  };
}

/** The values in the rows that the request may have met. The latest of each column comes first. */
export function cellsAround({ earlier, session }: Attempt): readonly Cell[] {
  return [...session, ...earlier].flatMap(({ cells }) => cells).reverse();
}

/** The lookups whose value comes from a field of the request. */
export function lookupsOfFields({ lookups, values }: Attempt): readonly Lookup[] {
  return lookups.filter(({ value }) => values.some((one) => String(one.value) === value));
}

export function failsValidation({ observed }: Attempt): boolean {
  return observed.validations.some(({ failed }) => failed.length > 0);
}

/** Whether the program has refused the user, and not the request. */
export function isUnwelcome({ sent, observed, recipe }: Attempt): boolean {
  if (sent.isSuccess) return false;
  // Some frameworks parse the cookies of each request.
  const isTelling = (name = ''): boolean => name !== 'cookie' || sent.status < 400;
  // A wrapper may copy the headers for each handler.
  const asksWhat = [...observed.missing, ...observed.read].some(([part]) => part === 'body');
  const namesPath = observed.read.some(([part]) => part === 'path');
  const asksWho =
    !asksWhat &&
    sent.steps.length === 0 &&
    observed.missing.some(([part, name]) => (part === 'headers' && isTelling(name)) || part === 'cookies');
  // Applications with pages send a user whom they refuse to another page.
  const isSentAway = sent.status >= 300 && sent.status < 400 && !asksWhat && !namesPath;
  return sent.status === 401 || sent.status === 403 || isSentAway || (recipe.role === null && asksWho);
}

/** Without one, nothing shows whether a request has changed data. */
function hasDatabase({ hosts }: TrialHarness): boolean {
  return hosts.services.some(({ hosts: [host = -1] }) => hosts.roleOf(host).role === 'database');
}

/** A server that notes each document answers a search without a match like any other. */
export function hasFound({ hasResult, error, facts, hasUsedData }: Step): boolean {
  return (
    hasResult &&
    error === undefined &&
    (facts.notesChanges !== true || facts.effect === 'writes' || hasUsedData === true)
  );
}

function lookupsOf(step: Step, { hosts }: TrialHarness): readonly Lookup[] {
  const { server, text, values } = step;
  const definition = definitionOf(serviceAt(hosts.services, server)?.kind ?? '');
  return (definition?.conditionsOf?.(text, values) ?? []).map(({ table, column, value }) => ({
    column: `${table}.${column}`,
    value,
    hasResult: hasFound(step),
  }));
}
