/** Sends the drafts of a route until one succeeds, and keeps the successes as a walk. */
import type { Json } from '../../../../core/observe-requests.ts';
import type { HttpCall, HttpResponse } from '../../services/http-calls.ts';
import type { PlannedCall } from '../trial.ts';
import type { Lab, Script } from '../world/lab.ts';
import { withValues } from '../world/references.ts';
import { rest, waitForPrograms } from '../world/walk.ts';
import { withValue } from './drafts.ts';
import type { Path } from './paths.ts';
import { isRead } from './paths.ts';

/** Grows while the script goes on, because a failure of a program may end its world. */
export interface Explored {
  readonly walk: PlannedCall[];
  /** By the routes that have never succeeded: what their last request got. */
  readonly refused: Map<string, string>;
}

/** A request, and the values that may be right for each parameter of its path, the likeliest first. */
export interface Draft {
  readonly call: HttpCall;
  readonly choices: readonly {
    readonly at: readonly string[];
    readonly key: string;
    readonly values: readonly unknown[];
  }[];
}

export interface Success {
  readonly call: HttpCall;
  readonly data: Json;
  /** Its place in the walk. */
  readonly index: number;
}

const ATTEMPTS_MAX = 16;
const CALL_US_MAX = 30_000_000;
/** By these statuses, services say that a path names nothing. */
const NOT_FOUND = [403, 404, 500];
const SHOWN_MAX = 120;

export class Attempts {
  readonly explored: Explored;
  /** The client that makes the calls. */
  client = 0;
  readonly #lab: Lab;
  readonly #programs = new Set<number>();
  /** The body of the response to each call of the walk. */
  readonly #responses: Json[] = [];
  /** By the key of a choice: which of its values has worked. */
  readonly #chosen = new Map<string, number>();

  constructor(lab: Lab, paths: readonly Path[]) {
    this.#lab = lab;
    this.explored = { walk: [], refused: new Map(paths.map(({ route }) => [route, 'it was not sent'])) };
  }

  /**
   * A success that writes goes before one that does not.
   * @param fill may add calls to the walk that make what the draft needs
   * @param isUseful false: the success is not kept
   */
  *succeed(
    path: Path,
    drafts: readonly HttpCall[],
    fill: (draft: HttpCall) => Script<Draft>,
    isUseful: (data: Json) => boolean = () => true,
  ): Script<Success | null> {
    const { refused } = this.explored;
    const sent = new Set<string>();
    let found: Omit<Success, 'index'> | null = null;
    let guess = 0;
    for (const given of drafts) {
      const draft = yield* fill(given);
      const choices = draft.choices.map((one) => ({
        ...one,
        position: (this.#chosen.get(one.key) ?? guess) % one.values.length,
      }));
      const call = choices.reduce(
        (one, { at, values, position }) => withValue(one, at, values[position]),
        draft.call,
      );
      const text = JSON.stringify(call, (name, value: unknown) => (name === 'pick' ? 0 : value));
      if (sent.size === ATTEMPTS_MAX) break;
      if (sent.has(text)) continue;
      sent.add(text);
      const { status, data, hasWritten } = yield* this.#send(path, call);
      if (status === 0 || status >= 300) {
        if (refused.has(path.route)) refused.set(path.route, refusalOf(status, data));
        if (NOT_FOUND.includes(status) || call.body === undefined) guess += 1;
        continue;
      }
      if (hasWritten || found === null) found = { call, data };
      // Some routes succeed for any id, and then do nothing.
      if (hasWritten || (isRead(path) && !isEmpty(data)))
        for (const { key, position } of choices) this.#chosen.set(key, position);
      if (hasWritten || isRead(path)) break;
      guess += 1;
    }
    if (found === null || !isUseful(found.data)) return null;
    refused.delete(path.route);
    this.explored.walk.push({ client: this.client, op: { f: path.route, ...found.call } });
    this.#responses.push(found.data);
    return { ...found, index: this.#responses.length - 1 };
  }

  *#send({ route }: Path, call: HttpCall): Script<HttpResponse & { readonly hasWritten: boolean }> {
    const lab = this.#lab;
    yield* waitForPrograms(lab, this.#programs);
    const from = lab.steps.answered.length;
    const sent = lab.call(this.client, withValues({ f: route, ...call }, this.#responses));
    yield* lab.until(() => sent.end !== null, CALL_US_MAX);
    yield* rest(lab, sent.id);
    const hasWritten = lab.steps.answered
      .slice(from)
      .some(({ commits, root }) => commits.length > 0 && root.kind !== 'timer');
    return {
      ...(sent.end?.isOk === true ? (sent.end.value as HttpResponse) : { status: 0, data: null }),
      hasWritten,
    };
  }
}

function isEmpty(data: Json): boolean {
  return Object.keys(data ?? {}).length === 0;
}

function refusalOf(status: number, data: Json): string {
  const { message = data } = (data ?? {}) as { readonly message?: Json };
  const text = typeof message === 'string' ? message : JSON.stringify(message ?? '');
  return status === 0 ? 'no response' : `${status} ${text.replace(/\s+/g, ' ').slice(0, SHOWN_MAX)}`.trim();
}
