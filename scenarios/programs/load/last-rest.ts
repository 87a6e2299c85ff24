/**
 * After the last call, the system rests until its servers listen, its handlers have ended, and its background
 * work is as in the baseline run. A healthy system hardly has to wait.
 */
import type { Ports } from '../../../core/ports.ts';
import { factsOfRequest } from '../../../properties/programs/requests/facts.ts';
import { addAt } from '../../../properties/map-entries.ts';
import type { Handlers, ProgramsPlan } from '../../../properties/property.ts';
import { Activity } from '../../../properties/programs/services/activity.ts';
import { serviceAt } from '../../../properties/programs/services/service-at.ts';
import { GIVES_UP_US } from '../../../properties/programs/services/streaks.ts';
import { OpenHandlers, type WaitingHandler } from '../../../sim/programs/index.ts';
import type { Script, Stage } from './later-calls.ts';

const LOOK_US = 500_000;

type Plan = Pick<ProgramsPlan, 'services' | 'baseline'>;

export class LastRest {
  /** These take all observations and notes of the world. */
  readonly watches: readonly { readonly on: Handlers }[];
  readonly #plan: Plan;
  readonly #withinUs: number;
  readonly #activity: Activity;
  /** Null if the plan does not look for handlers that hang. */
  readonly #handlers: OpenHandlers | null;
  /** The requests of streams and long polls, and those of stubs. */
  readonly #mayLast = new Set<string>();

  /** The servers that have died of an error and do not listen yet, with the times of their deaths. */
  readonly #down = new Map<number, number[]>();

  constructor(plan: Plan, withinUs: number) {
    this.#plan = plan;
    this.#withinUs = withinUs;
    this.#activity = new Activity(plan);
    this.#handlers = plan.baseline?.lastingRoutes === undefined ? null : new OpenHandlers();
    this.watches = plan.baseline === undefined ? [] : [this.#activity, { on: this.#on }];
  }

  readonly #on: Handlers = {
    crashed: (_, { node }) => this.#handlers?.exclude(node),
    exited: ({ error, restarts }, { node, at }) => {
      const isServer = this.#plan.baseline?.listeners?.includes(
        serviceAt(this.#plan.services, node)?.name ?? '',
      );
      if (error !== undefined && restarts === true && isServer === true) addAt(this.#down, node, at);
    },
    listened: (_, { node }) => this.#down.delete(node),
    requestTaken: (taken, { node }) => {
      const { kind, shape } = factsOfRequest(taken);
      if (kind !== 'http') return;
      const service = serviceAt(this.#plan.services, node);
      const isLasting = this.#plan.baseline?.lastingRoutes?.includes(`${service?.name} ${shape}`);
      if (service?.kind !== 'program' || isLasting === true) this.#mayLast.add(taken.request);
    },
  };

  /** Call it at each boot of any host. */
  include(ports: Ports): void {
    this.#handlers?.include(ports);
  }

  /** @param ports of the client that waits */
  *script(stage: Pick<Stage, 'nowUs'>, ports: Ports): Script {
    if (this.#plan.baseline === undefined) return;
    const sinceUs = stage.nowUs();
    let waiting = this.#waiting().filter(({ request }) => !this.#mayLast.has(request));
    const isUnsettled = (): boolean =>
      waiting.length > 0 ||
      this.#mayComeUp(sinceUs) ||
      this.#activity.differences(sinceUs, stage.nowUs()).length > 0;
    while (isUnsettled() && stage.nowUs() < sinceUs + this.#withinUs) {
      yield LOOK_US;
      const before = new Set(waiting.map(({ request }) => request));
      waiting = this.#waiting().filter(({ request }) => before.has(request));
    }
    for (const handler of waiting) ports.note?.({ kind: 'handlerWaits', ...handler });
    ports.note?.({ kind: 'restEnded', restUs: stage.nowUs() - sinceUs });
  }

  /** Each start costs time, so it does not wait for a server that has failed for long enough. */
  #mayComeUp(sinceUs: number): boolean {
    return [...this.#down.values()].some((deathsUs) => (deathsUs.at(-2) ?? 0) < sinceUs + GIVES_UP_US);
  }

  #waiting(): readonly WaitingHandler[] {
    return this.#handlers?.waiting() ?? [];
  }
}
