/**
 * Makes the walk for `openApi()`. A real API refuses most drawn requests, because they name nothing that
 * exists. So this script first makes the things that a route names, and keeps only requests that succeed, as
 * RESTler does (Atlidakis et al., ICSE 2019).
 */
import assert from 'node:assert';
import type { Json } from '../../../../core/observe-requests.ts';
import { inUtc } from '../../../../sim/guest/index.ts';
import { streamOf } from '../../../../sim/random.ts';
import type { Workload } from '../../../engine/author/scenario.ts';
import type { HttpCall } from '../../services/http-calls.ts';
import type { Known } from '../../services/known-values.ts';
import { FROM_LOGIN } from '../../services/known-values.ts';
import type { Lab, Script } from '../world/lab.ts';
import { waitForStart } from '../world/walk.ts';
import type { Draft, Explored, Success } from './attempts.ts';
import { Attempts } from './attempts.ts';
import type { Slot, Style } from './drafts.ts';
import { inStyle, isKnown, slotsOf, withSlot } from './drafts.ts';
import type { Parameter, Path } from './paths.ts';
import { Api, endingSession, fieldIn, inUsableOrder, isRead } from './paths.ts';
import type { Name } from './things.ts';
import { bestNames, namesInResponse, namesOfMade } from './things.ts';

/**
 * The things that some calls share, each with its names. An empty list: it is being made, or cannot be had.
 */
type Scope = Map<string, readonly Name[]>;

const DRAFTS = 20;
const CHANGES_MAX = 8;
/** Many products begin with one project, workspace or tenant. */
const USUAL_NAMES = ['default', 1];

export function* explore(lab: Lab, workload: Workload, pass: number): Script<Explored> {
  const { drawRoute, functions } = workload;
  assert(drawRoute !== undefined && functions !== undefined, 'only the workload of openApi() is explored');
  let drawn = 0;
  const context = { random: streamOf(1 + pass, 'plan/routes'), unique: () => `c1x${(drawn += 1)}` };
  const draw = ({ route }: Path): HttpCall => inUtc(() => drawRoute(route, context)) as HttpCall;
  const api = new Api(functions);
  const attempts = new Attempts(lab, api.paths);
  lab.result = attempts.explored;
  yield* waitForStart(lab);
  const first = new Explorer(api, attempts, draw);
  yield* first.useNewThings();
  yield* first.useChangedThings();
  attempts.client = 1 % lab.hosts.clients;
  const second = new Explorer(api, attempts, draw);
  yield* second.useSameThings();
  yield* second.endSession();
  return attempts.explored;
}

/** Explores as one client. */
class Explorer {
  readonly #api: Api;
  readonly #attempts: Attempts;
  readonly #draw: (path: Path) => HttpCall;
  /** The things that it has found, because no route makes them. */
  readonly #found: Scope = new Map();
  /** The routes that should make a thing, and have never done so. */
  readonly #failed = new Set<Path>();
  readonly #worked = new Set<Path>();

  constructor(api: Api, attempts: Attempts, draw: (path: Path) => HttpCall) {
    this.#api = api;
    this.#attempts = attempts;
    this.#draw = draw;
  }

  /** Each writing route gets things that no other route has changed. */
  *useNewThings(): Script {
    for (const path of inUsableOrder(this.#api.paths).filter((one) => !isRead(one))) {
      const scope: Scope = new Map();
      const undone = this.#api.undoneBy(path);
      if (undone !== undefined) yield* this.#succeed(undone, scope, 'small');
      yield* this.#succeed(path, scope, 'linked');
    }
  }

  /**
   * A route may need a thing in a later state: a claim is approved only after it was submitted. So the other
   * routes change a new thing step by step, and a refused route is tried after each step.
   */
  *useChangedThings(): Script {
    const { refused } = this.#attempts.explored;
    const writing = inUsableOrder(this.#api.paths).filter((one) => !isRead(one));
    for (const path of writing.filter(({ route }) => isConflict(refused.get(route)))) {
      const scope: Scope = new Map();
      if ((yield* this.#succeed(path, scope, 'small')) !== null) continue;
      const thing = [...scope.keys()].at(-1);
      const changes = writing.filter(
        (one) => one.method !== 'DELETE' && !refused.has(one.route) && one.parameters.at(-1)?.thing === thing,
      );
      for (const change of [...changes, ...changes].slice(0, CHANGES_MAX)) {
        if ((yield* this.#succeed(change, scope, 'large')) === null) continue;
        if ((yield* this.#succeed(path, scope, 'small')) !== null) break;
      }
    }
  }

  /** Each route meets what the routes before it have done. */
  *useSameThings(): Script {
    const scope: Scope = new Map();
    for (const path of inUsableOrder(this.#api.paths)) {
      if (this.#api.makes(path) && !scope.has(path.thing)) yield* this.#make(path, scope, 'large');
      else yield* this.#succeed(path, scope, isRead(path) ? 'small' : 'large');
    }
  }

  *endSession(): Script {
    const scope: Scope = new Map();
    for (const path of endingSession(this.#api.paths)) yield* this.#succeed(path, scope, 'small');
  }

  #succeed(
    path: Path,
    scope: Scope,
    style: Style,
    isUseful?: (data: Json) => boolean,
  ): Script<Success | null> {
    const isLink = (slot: Slot): boolean => this.#api.makersOf(this.#thingOf(slot, path), path).length > 0;
    const drafts = inStyle(
      Array.from({ length: DRAFTS }, () => this.#draw(path)),
      style,
      isLink,
    ).filter(({ body }) => body === undefined || !isRead(path));
    const seconds: Scope = new Map();
    return this.#attempts.succeed(
      path,
      drafts,
      (draft) => this.#filled(draft, path, scope, seconds),
      isUseful,
    );
  }

  /** @param seconds second things of a kind in the path: the parent of a comment is a comment */
  *#filled(draft: HttpCall, path: Path, scope: Scope, seconds: Scope): Script<Draft> {
    const choices: Draft['choices'][number][] = [];
    for (const parameter of path.parameters) {
      const { name } = parameter;
      const drawn = draft.path?.[name];
      if (isKnown(drawn))
        choices.push({
          at: ['path', name],
          key: choiceKey(parameter),
          values: yield* this.#valuesFor(parameter, drawn, path, scope),
        });
    }
    let call: HttpCall = { ...draft, returnsResponse: true };
    for (const slot of slotsOf(draft)) {
      const thing = this.#thingOf(slot, path);
      if (thing === undefined) continue;
      const own = choices.find(({ key }) => key.startsWith(`${thing} `));
      const isSecond =
        own !== undefined &&
        (scope.get(thing)?.length ?? 0) > 0 &&
        fieldIn(slot.name, thing) !== fieldIn(own.at[1] ?? '', thing);
      if (own !== undefined && !isSecond) {
        choices.push({ ...own, at: slot.at });
        continue;
      }
      if (isSecond && !seconds.has(thing))
        seconds.set(
          thing,
          yield* this.#get(thing, path, new Map([...scope].filter(([one]) => one !== thing))),
        );
      const names = seconds.get(thing) ?? (yield* this.#get(thing, path, scope));
      const [value] = bestNames(names, this.#api.fieldsOf(thing, slot.name), slot.isNumber);
      const parameter = { name: slot.name, thing };
      if (value !== undefined) call = withSlot(call, slot, value);
      else if (isKnown(slot.drawn))
        choices.push({
          at: slot.at,
          key: choiceKey(parameter),
          values: yield* this.#valuesFor(parameter, slot.drawn, path, scope),
        });
    }
    return { call, choices };
  }

  /** For a thing that no route makes, a value of the login goes first. */
  *#valuesFor(
    { name, thing }: Parameter,
    drawn: Known,
    path: Path,
    scope: Scope,
  ): Script<readonly unknown[]> {
    if (this.#api.makes(path) && thing === path.thing && scope.get(thing)?.length === 0)
      return [drawn.otherwise];
    const values = bestNames(yield* this.#get(thing, path, scope), this.#api.fieldsOf(thing, name), null);
    if (values.length > 0 && scope.has(thing)) return values;
    const $known = drawn.$known.flatMap((key) => (key === 'id' ? [] : [FROM_LOGIN + key]));
    return [...values, drawn.otherwise, ...USUAL_NAMES].map((otherwise): Known => ({
      $known,
      pick: 0,
      otherwise,
    }));
  }

  #thingOf({ name, drawn }: Slot, path: Path): string | undefined {
    return this.#api.thingOfField(name, isKnown(drawn), path);
  }

  /** Makes a thing unless the scope has one. If no route can, it looks for one that exists. */
  *#get(thing: string, user: Path, scope: Scope): Script<readonly Name[]> {
    for (const maker of this.#api.makersOf(thing, user))
      if (!scope.has(thing) && !this.#failed.has(maker)) yield* this.#make(maker, scope, 'small');
    if (!scope.has(thing) && !this.#found.has(thing)) {
      this.#found.set(thing, []);
      this.#found.set(thing, yield* this.#find(thing, scope));
    }
    return scope.get(thing) ?? this.#found.get(thing) ?? [];
  }

  *#make(maker: Path, scope: Scope, style: Style): Script {
    const { thing } = maker;
    scope.set(thing, []);
    const made = yield* this.#succeed(maker, scope, style);
    const given = made === null ? [] : namesOfMade(maker, made);
    const names = made === null || given.length > 0 ? given : yield* this.#find(thing, scope);
    if (names.length > 0) {
      scope.set(thing, names);
      this.#worked.add(maker);
    } else {
      scope.delete(thing);
      if (!this.#worked.has(maker)) this.#failed.add(maker);
    }
  }

  /** Asks the routes that list such things, and those that describe the things of the scope. */
  *#find(thing: string, scope: Scope): Script<readonly Name[]> {
    const isAtHand = (one: Parameter): boolean =>
      one.thing !== thing && (scope.has(one.thing) || this.#found.has(one.thing));
    for (const path of this.#api.paths) {
      const isAbout = path.thing === thing;
      const mayTell = isAbout || (path.shape.endsWith('{}') && scope.has(path.thing));
      if (path.method !== 'GET' || !mayTell || !path.parameters.every(isAtHand)) continue;
      const tells = (data: Json): boolean => namesInResponse(data, thing, 0, isAbout).length > 0;
      const read = yield* this.#succeed(path, scope, 'small', tells);
      if (read !== null) return namesInResponse(read.data, thing, read.index, isAbout);
    }
    return [];
  }
}

/** Whether a refusal may be about the state of a thing. @param refusal begins with its status */
function isConflict(refusal: string | undefined): boolean {
  return /^(400|409|412|422|423)/.test(refusal ?? '');
}

function choiceKey({ name, thing }: Parameter): string {
  return `${thing} ${fieldIn(name, thing)}`;
}
