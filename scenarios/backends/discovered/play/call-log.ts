/**
 * Sends the requests with which `discovered()` searches for working calls, one at a time. After each call,
 * the search either keeps it, or undoes it by restoring the servers' data. The data is therefore always what
 * the kept calls have produced, so those calls can be replayed in another simulation.
 *
 * Methods throw `Obstacle` if the data cannot be saved or restored, for example because a transaction stays
 * open.
 */
import type { Json } from '../../../../core/observe-requests.ts';
import type { DataChange } from '../../../../properties/backends/atomic/outcome.ts';
import type { Step } from '../../../../properties/backends/atomic/steps.ts';
import { onEachHost } from '../../../../sim/faults/nemesis/storm.ts';
import type { PlannedCall } from '../../atomic/plan/trial.ts';
import type { Call as LabCall, TrialHarness, Script } from '../../atomic/world/harness.ts';
import { restart } from '../../atomic/world/programs.ts';
import type { SavedData } from '../../atomic/world/server-data.ts';
import { waitOrThrow } from '../../atomic/world/starts.ts';
import { rest, waitForPrograms, waitUntilFree } from '../../atomic/world/walk.ts';
import { errorResult, listedError, saysNo } from '../../../programs/services/clients/graphql-errors.ts';
import type { HttpResponse } from '../../../programs/services/clients/http-calls.ts';
import { isAside, isPreparation } from '../../../programs/services/clients/linked-calls.ts';
import { withValues } from '../../../programs/services/clients/references.ts';
import { fillIn, valueAt } from '../../../programs/services/clients/response-values.ts';
import type { WholeResult } from '../../../programs/services/clients/whole-result.ts';
import { leavesIn, newCells, type Cell } from './cells.ts';
import type { Numbers } from './fresh.ts';
import type { Fresh } from './recipe.ts';

/**
 * A placeholder for an invented value, such as an email address. The search sends `value`, and a workload
 * that repeats the call generates a new value from `$fresh`.
 */
export interface MadeUp {
  readonly $fresh: Fresh & { readonly numbers: Numbers };
  readonly value: Json;
}

export interface Planned {
  readonly client: number;
  /** Any value in the operation may be a `MadeUp`, or a `Reference` to an earlier response. */
  readonly op: { readonly f: string };
  readonly givesToken?: boolean | undefined;
  /** Whether a logged-in user makes the call. */
  readonly hasSession?: boolean | undefined;
}

export interface Sent extends Planned {
  /** The HTTP status, or 0 if there was no response. A GraphQL refusal counts as 401 or 403. */
  readonly status: number;
  readonly result: Partial<WholeResult>;
  readonly isSuccess: boolean;
  /** The call caused more than `STEPS_MAX` statements and requests, so the programs were restarted. */
  readonly isEndless: boolean;
  /** The statements, commands and requests that the call caused at databases and outside services. */
  readonly steps: readonly Step[];
  /** What the call changed in the data, without the changes that timers made meanwhile. */
  readonly changes: readonly DataChange[];
  /** The data has changed during the call, even if only through a timer, so `undo` must restore it. */
  readonly isDirty: boolean;
  readonly cells: readonly Cell[];
}

export interface Call extends Sent {
  readonly index: number;
}

/** A point to which `reset` can return: the number of kept calls, and the data at that time. */
export interface Mark {
  readonly length: number;
  readonly data: SavedData;
}

const CALL_US_MAX = 15_000_000;
/** A guessed value can send a program into an endless loop. After this many steps, it is restarted. */
const STEPS_MAX = 1_500;
const OBSTACLE_US_MAX = 2_000_000;

export function withMadeUpValues(op: unknown): unknown {
  return fillIn<MadeUp>(op, '$fresh', ({ value }) => value);
}

export function setsCookies({ result }: Sent): boolean {
  return Object.keys(result.cookies ?? {}).length > 0;
}

/** Turns these calls into the set-up sequence with which `atomicCalls()` builds up its data. */
export function walkOf(calls: readonly Planned[]): readonly PlannedCall[] {
  return calls.map(({ client, op, givesToken }) => ({
    client,
    op: withMadeUpValues(op),
    ...(givesToken === true && { givesToken }),
  }));
}

export class CallLog {
  readonly harness: TrialHarness;
  readonly calls: Call[] = [];
  /** The number of calls that were sent, including those that were undone. */
  sent = 0;
  latestRoute: string | undefined;
  /** A snapshot of the data after the kept calls. Null until the next call needs one. */
  #saved: SavedData | null = null;
  readonly #programs = new Set<number>();
  /** The tables, keys and other data that timers have been seen to change. */
  readonly #background = new Set<string>();

  constructor(harness: TrialHarness) {
    this.harness = harness;
  }

  /**
   * Waits for the programs, and gives each table's sequence a different start. Otherwise the id 1 in a
   * response could belong to any table.
   * @throws Obstacle
   */
  *begin(): Script {
    yield* waitForPrograms(this.harness, this.#programs);
    yield* this.#free(() => this.harness.data.obstacle());
    this.harness.data.moveSequences({}, false);
  }

  /** Whether a call is still among the kept ones. */
  has(call: Call): boolean {
    return this.calls[call.index] === call;
  }

  /** Replaces the placeholders in a planned value by invented values, and by those of earlier responses. */
  valueOf(planned: unknown): unknown {
    return withValues(
      withMadeUpValues(planned),
      this.calls.map(({ result }) => result as Json),
    );
  }

  /**
   * Waits for the programs, and saves the data. `send` does this itself, but call it first if no simulated
   * time may pass between your own preparations and the request.
   * @throws Obstacle
   */
  *getReady(): Script {
    yield* waitForPrograms(this.harness, this.#programs);
    this.#saved ??= yield* this.#save();
  }

  /**
   * Makes one call, and reports what it did. The caller must then pass the result to `keep` or `undo`.
   * @param hasFailed returns true once it is clear that no response will come, which ends the wait
   * @throws Obstacle
   */
  *send({ client, op, hasSession }: Planned, hasFailed = (): boolean => false): Script<Sent> {
    const { harness } = this;
    yield* this.getReady();
    // Drop the steps of earlier calls, because nothing reads them again and a search makes very many.
    this.#noteTimers(harness.steps.answered.splice(0));
    const call = harness.call(client, this.valueOf(op));
    this.sent += 1;
    this.latestRoute = op.f;
    yield* harness.until(
      () => call.end !== null || hasFailed() || harness.steps.answered.length > STEPS_MAX,
      CALL_US_MAX,
    );
    const isEndless = harness.steps.answered.length > STEPS_MAX;
    if (isEndless) yield* restart(harness, this.#ownHosts());
    yield* rest(harness, call.id);
    const { answered } = harness.steps;
    const steps = stepsOf(call, answered);
    const { status = 0, data = {} } = call.end?.isOk === true ? (call.end.value as HttpResponse) : {};
    const result = data as Sent['result'];
    const mayHaveChanged =
      isAside(op) ||
      answered.some(({ commits, root }) => commits.length > 0 && root.kind !== 'timer') ||
      (status > 0 && status < 400 && !op.f.startsWith('GET '));
    if (mayHaveChanged) yield* this.#free(() => harness.data.obstacle());
    const all = mayHaveChanged ? (this.#saved?.changes(harness.wallMs) ?? []) : [];
    const changes = isAside(op) && !isPreparation(op) ? all : this.#withoutBackground(all, answered);
    const isSuccess = succeeds(op.f, status, result, changes);
    return {
      client,
      op,
      hasSession,
      status: (status === 200 ? guardStatusIn(result.body) : undefined) ?? status,
      isEndless,
      result,
      isSuccess,
      steps,
      changes,
      isDirty: all.length > 0,
      cells: newCells(changes),
    };
  }

  keep(sent: Sent): Call {
    const call = { ...sent, index: this.calls.length };
    this.calls.push(call);
    if (sent.isDirty) this.#forgetSaved();
    return call;
  }

  /** @throws Obstacle */
  *undo({ isDirty }: Sent): Script {
    if (isDirty && this.#saved !== null) yield* this.#restore(this.#saved);
  }

  /** Removes a call from the kept ones, if it is the last of them and changed nothing. */
  dropRead(call: Call): void {
    if (this.calls.at(-1) === call && call.changes.length === 0) this.calls.pop();
  }

  /**
   * Saves the present state. The caller must pass the mark to `reset` later.
   * @throws Obstacle
   */
  *mark(): Script<Mark> {
    return { length: this.calls.length, data: yield* this.#save() };
  }

  /** Undoes all calls since the mark. @throws Obstacle */
  *reset({ length, data }: Mark): Script {
    if (this.calls.splice(length).every(({ isDirty }) => !isDirty)) return data.release();
    this.#forgetSaved();
    yield* this.#restore(data);
    this.#saved = data;
  }

  #noteTimers(steps: readonly Step[]): void {
    for (const { root, commits } of steps)
      for (const area of root.kind === 'timer' ? commits : []) this.#background.add(area);
  }

  /**
   * Removes the changes that timers made. Otherwise a request would seem to have written something, only
   * because a timer wrote while it ran.
   */
  #withoutBackground(changes: readonly DataChange[], steps: readonly Step[]): readonly DataChange[] {
    this.#noteTimers(steps);
    // If no step can be traced to a call, the driver may have lost the request's context, and the request's
    // writes may look like a timer's. Keep all changes then.
    if (!steps.some(({ root, to }) => root.kind === 'call' && to !== 'service')) return changes;
    const own = steps.flatMap(({ root, commits }) => (root.kind === 'timer' ? [] : commits));
    return changes.filter(({ area }) => !this.#background.has(area) || own.includes(area));
  }

  #ownHosts(): readonly number[] {
    return [...this.#programs].filter((host) => this.harness.hosts.isProgram(host));
  }

  #forgetSaved(): void {
    this.#saved?.release();
    this.#saved = null;
  }

  *#save(): Script<SavedData> {
    yield* this.#free(() => this.harness.data.obstacle());
    return this.harness.data.save();
  }

  *#restore(data: SavedData): Script {
    yield* this.#free(() => data.obstacle());
    data.restore();
  }

  /**
   * Waits until the data can be saved or restored. A request with wrong values may make a program leave its
   * transaction open, so if waiting does not help, this resets the programs' connections to end the
   * transaction.
   */
  *#free(obstacleOf: () => string | null): Script {
    const { harness } = this;
    if ((yield* waitUntilFree(harness, obstacleOf, OBSTACLE_US_MAX)) === null) return;
    harness.steering.inject(disconnection, this.#ownHosts(), null)();
    yield* harness.sleep(OBSTACLE_US_MAX);
    yield* waitForPrograms(harness, this.#programs);
    yield* waitOrThrow(harness, obstacleOf);
  }
}

const disconnection = onEachHost(
  { id: 'disconnection', sentence: 'All connections that a program has made are reset.' },
  (control, host) => {
    for (const { name, client } of control.connectionsOf(host))
      if (client === host) control.resetConnection(name);
  },
  () => {},
);

/**
 * The steps that a call caused at databases and outside services. Some drivers lose the asynchronous context
 * that links a step to its request. If no step has that link, all steps before the response count, except
 * those of timers and those that block.
 */
function stepsOf({ id, end }: LabCall, answered: readonly Step[]): readonly Step[] {
  const all = answered.filter(({ to }) => to !== 'service');
  const own = all.filter(({ root }) => root.kind === 'call' && root.id === id);
  const isMeanwhile = ({ root, takenUs, blocks }: Step): boolean =>
    root.kind !== 'timer' && !blocks && takenUs <= (end?.atUs ?? 0);
  return own.length > 0 ? own : all.filter(isMeanwhile);
}

/**
 * A GraphQL server responds with 200 even when it refuses the user. This finds the real status in its first
 * error, which has either the number or a name such as `FORBIDDEN`.
 */
function guardStatusIn(body: Json | undefined): number | undefined {
  const values = leavesIn(valueAt(body, ['errors', '0']) as Json).map(({ value }) => String(value));
  if (values.some((one) => /^(403|forbidden)$/i.test(one))) return 403;
  return values.some((one) => /^(401|unauthenticated|unauthorized)$/i.test(one)) ? 401 : undefined;
}

/**
 * Whether a call worked. A redirect counts only if data changed, because a successful form and a login guard
 * both redirect. A 2xx response counts unless its body reports an error.
 */
function succeeds(
  route: string,
  status: number,
  { body }: Sent['result'],
  changes: readonly DataChange[],
): boolean {
  if (status === 0 || status >= 400) return false;
  if (status >= 300) return changes.length > 0;
  const isOfGraphQl = route.split(' ').length > 2;
  return (
    listedError(body) === undefined && !saysNo(body) && !(isOfGraphQl && errorResult(body) !== undefined)
  );
}
