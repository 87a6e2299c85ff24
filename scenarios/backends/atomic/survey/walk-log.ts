/** Records the requests of the survey's set-up sequence, and saves the data before those worth resending. */
import { isRoute, shownCall } from '../../../../core/text/call-names.ts';
import { leavesOf } from '../../../../properties/backends/atomic/items.ts';
import { functionOf } from '../../../../properties/programs/services/calls.ts';
import { beginWork } from '../../changed/work.ts';
import { stepNameOf } from '../../recorded/operations.ts';
import { isJourney } from '../../../programs/services/journeys/journey.ts';
import { isAside } from '../../../programs/services/clients/linked-calls.ts';
import { tokensIn } from '../requests/needed-calls.ts';
import { keyOfPosition, type HeaderRoles, type Position, type Request } from '../plan/trial.ts';
import { customHeadersOf, fieldsOf, routeOf, USER } from '../requests/fields.ts';
import type { Instance } from '../requests/operations.ts';
import type { TrialHarness, Script } from '../world/harness.ts';
import type { SavedData } from '../world/server-data.ts';
import type { Visitor, Walked } from '../world/walk.ts';

export interface Logged extends Instance {
  readonly walked: Walked;
  readonly hasWritten: boolean;
  /** Its words that no response and no earlier request had. */
  readonly novel: ReadonlySet<string>;
  /** The state before it. Null: it is no sample. */
  saved: SavedData | null;
}

/** A session, and its user. */
const ASKING_STEPS = 2;

export class WalkLog implements Visitor {
  readonly all: Logged[] = [];
  /** The state before the first call. */
  first: SavedData | null = null;
  /** Why a state could not be saved; null: all could. */
  obstacle: string | null = null;
  readonly #harness: TrialHarness;
  #saved: SavedData | null = null;
  #known = new Set<string>();
  /** By route: the success that is kept only because it is the latest. */
  readonly #latest = new Map<string, Logged>();

  constructor(harness: TrialHarness) {
    this.#harness = harness;
  }

  *before(position: Position): Script<boolean> {
    beginWork(keyOfPosition(position));
    const { data, gate } = this.#harness;
    const obstacle = data.obstacle();
    this.obstacle ??= obstacle;
    this.#saved = obstacle === null ? data.save() : null;
    if (position.call === 0 && obstacle === null) this.first ??= data.save();
    this.#known = new Set(gate.words);
    return true;
  }

  after(walked: Walked): void {
    if (isAside(walked.planned.op)) {
      this.#saved?.release();
      return;
    }
    const request = requestOf(walked, this.#harness.gate.names);
    const fields = fieldsOf(request);
    const { gate, leftOut } = this.#harness;
    const sent = [...fields.values(), ...customHeadersOf(request).flat()].join(' ');
    const got = walked.http === null ? '' : gate.response.slice(0, leftOut.most('responseCharacters'));
    if (got !== '' && got !== gate.response) leftOut.reached('responseCharacters', request.route);
    const logged: Logged = {
      request,
      position: walked.position,
      fields,
      hasSucceeded: walked.status > 0 && walked.status < 400,
      got,
      asker: askerOf(walked),
      walked,
      hasWritten: walked.steps.some(({ commits, root }) => commits.length > 0 && root.kind !== 'timer'),
      novel: new Set(tokensIn(sent).filter((word) => !this.#known.has(word))),
      saved: this.#saved,
    };
    this.#choose(logged);
    this.all.push(logged);
  }

  /**
   * The requests by operation. Functions with one request each are operations of their own, even if they
   * share a route.
   */
  byOperation(headerRoles: HeaderRoles | undefined): ReadonlyMap<string, readonly Logged[]> {
    const longer = new Set(
      this.all.filter(({ position }) => position.request > 0).map(({ request }) => request.call),
    );
    const routes = Map.groupBy(this.all, ({ request }) => request.route);
    const isShared = (route: string): boolean =>
      new Set(
        (routes.get(route) ?? []).map(({ request }) => request.call).filter((call) => !longer.has(call)),
      ).size > 1;
    const marked = this.all.map((logged) => {
      const request = { ...logged.request, ...(headerRoles && { headerRoles }) };
      return { ...logged, request, fields: fieldsOf(request) };
    });
    return Map.groupBy(marked, ({ request: { route, call } }) =>
      isShared(route) && !longer.has(call) ? `${route} (${call})` : route,
    );
  }

  #choose(logged: Logged): void {
    const key = keyOf(logged);
    const saved = this.all.filter((earlier) => earlier.saved !== null);
    const kept = saved.filter((earlier) => keyOf(earlier) === key);
    const latest = this.#latest.get(key);
    const { leftOut } = this.#harness;
    // One state is that of the latest success.
    const pathsMax = leftOut.most('states') - 1;
    // The last success before a refusal stays.
    if (logged.walked.status >= 400 && kept.length <= pathsMax) this.#latest.delete(key);
    // A saved state of a database takes megabytes. Each route may still keep its first one.
    const isFull = saved.length >= leftOut.most('savedStates');
    const choice = choiceOf(logged, kept, latest, isFull ? 0 : pathsMax);
    const lost = choice === 'drop' ? logged : choice === 'replace' ? latest : undefined;
    const left = [...kept, logged].filter((other) => other !== lost);
    if (
      lost?.saved != null &&
      lost.hasSucceeded &&
      lost.hasWritten &&
      left.every((other) => pathOf(other) !== pathOf(lost))
    )
      leftOut.reached(isFull ? 'savedStates' : 'states', logged.request.route);
    if (choice === 'drop') drop(logged);
    if (choice !== 'replace') return;
    if (latest !== undefined) drop(latest);
    this.#latest.set(key, logged);
  }
}

/**
 * Keeps the first success on each path through the code, and the last of all.
 * @param kept the earlier samples of its route @param latest the one of them that a later success replaces
 */
function choiceOf(
  logged: Logged,
  kept: readonly Logged[],
  latest: Logged | undefined,
  pathsMax: number,
): 'keep' | 'drop' | 'replace' {
  if (!logged.hasSucceeded || logged.saved === null) return 'drop';
  if (!logged.hasWritten) return kept.length === 0 ? 'keep' : 'drop';
  const writers = kept.filter(({ hasWritten }) => hasWritten).length;
  const isNewPath = !kept.some((earlier) => earlier !== latest && pathOf(earlier) === pathOf(logged));
  if (writers === 0 || (isNewPath && writers < pathsMax)) return 'keep';
  return latest === undefined && pathsMax === 0 ? 'drop' : 'replace';
}

function drop(logged: Logged): void {
  logged.saved?.release();
  logged.saved = null;
}

function askerOf({ steps, call }: Walked): readonly string[] {
  const own = steps.filter(({ root, to }) => root.kind === 'call' && root.id === call && to !== 'service');
  return own
    .slice(0, ASKING_STEPS)
    .flatMap(({ name, rows, keys }) =>
      [rows.length === 1 ? rows[0] : undefined, keys[0]?.before ?? undefined].flatMap((value) =>
        [...leavesOf(value)].map(([path, leaf]) => `${name} ${path}=${String(leaf)}`),
      ),
    );
}

function keyOf({ request: { route, call } }: Logged): string {
  return `${route} ${call}`;
}

function pathOf({ walked: { steps } }: Logged): string {
  return steps
    .flatMap(({ name, root, commits }) => (root.kind === 'call' && commits.length > 0 ? [name] : []))
    .join();
}

function requestOf({ planned: { client, op }, http }: Walked, names: ReadonlySet<string>): Request {
  // Each step of a journey counts as a function of its own.
  const call =
    http !== null && isJourney(op) ? stepNameOf({ method: http.method, request: http }, op) : functionOf(op);
  if (http === null) return { client, route: shownCall(call), call, op };
  return { client, route: isRoute(call) ? call : routeOf(http, op, names), call, http };
}

/** The text fields in which each request has a value that the client has made up. */
export function uniqueFields(requests: readonly Logged[]): readonly string[] {
  const names = new Set(requests.flatMap(({ fields }) => [...fields.keys()]));
  return [...names].filter((name) => {
    const having = requests.filter(({ fields }) => fields.has(name));
    const isText = having.every(
      ({ fields }) =>
        typeof fields.get(name) === 'string' &&
        !/^(-?[\d.]+|\d{4}-\d\d-\d\d.*)$/.test(String(fields.get(name))),
    );
    const isNovel = having.every(({ novel, fields }) =>
      tokensIn(String(fields.get(name))).some((word) => novel.has(word)),
    );
    return (
      name !== USER &&
      isText &&
      isNovel &&
      new Set(having.map(({ fields }) => fields.get(name))).size === having.length &&
      having.length > 1
    );
  });
}
