/**
 * Tracks one running trial of `atomicCalls()`. It sends the trial's requests, finds the step at which a pause
 * or a fault is planned, and collects the outcome.
 *
 * A *step* is one request, statement or command that a program sends. A participant's *side*
 * is its number: 0 for A, 1 for B.
 */
import type {
  DataChange,
  Outcome,
  OwnedStep,
  Owner,
  Response,
  Side,
  StepName,
} from '../../../../properties/backends/atomic/outcome.ts';
import {
  type Background,
  type Sent,
  isEmptyPoll,
  ownerOf,
} from '../../../../properties/backends/atomic/roles.ts';
import type { Step } from '../../../../properties/backends/atomic/steps.ts';
import type { Fault } from '../../../../sim/faults/faults.ts';
import type { Resend } from '../../../programs/services/clients/resend.ts';
import type { Hosts } from './hosts.ts';
import type { Call, TrialHarness, Script } from './harness.ts';
import { responseOf } from './responses.ts';
import type { Request } from '../plan/trial.ts';

const RESPONSE_US_MAX = 30_000_000;
const SETTLE_US_MAX = 30_000_000;

/** A call that the trial has made. `request` is null if the call was adopted with `follow()`. */
interface Made {
  readonly side: Side;
  readonly request: Request | null;
  readonly call: Call;
}

/** A participant that is not a request, but a program's own work, such as a timer's tick or its start. */
export interface OwnParticipant {
  readonly side: Side;
  /**
   * Whether this participant sent the step. It is asked only about steps since the participant began, and not
   * about those that a request of the trial caused.
   */
  owns(step: Step): boolean;
  /**
   * Makes up a response for this participant, so that outcomes can be compared. Without this method, the
   * response of an earlier participant with the same side stays.
   * @param steps all steps of that side
   */
  responseTo?(steps: readonly Step[]): Response;
  /** While this participant works, another one stays paused for at most this long. */
  readonly overtakesUs: number;
}

export class TrialRun {
  /** The step at which the trial's pause or fault took effect. Null until that happens. */
  hit: Step | null = null;
  #hitUntilUs = Infinity;
  /** The wall-clock time of the last response. The remaining lifetimes of keys are measured from then. */
  answeredMs: number;
  /** Set by the trials that exhaust a connection pool, and copied into the outcome. */
  pool: Outcome['pool'];
  /** Rewrites each request before it is sent, for example to use a new token after the old one expired. */
  renew = (request: Request): Request => request;
  /** The participant that was started last. Null if that was a request. */
  latestOwn: OwnParticipant | null = null;
  readonly #own: { readonly participant: OwnParticipant; readonly fromUs: number }[] = [];
  readonly #harness: TrialHarness;
  readonly #background: Background;
  readonly #from: number;
  readonly #made: Made[] = [];
  readonly #parties: number;

  /** @param parties the number of participants of the case. A serial run may start only some of them */
  constructor(harness: TrialHarness, background: Background, parties = 1) {
    this.#parties = parties;
    this.#harness = harness;
    this.#background = background;
    this.#from = harness.steps.answered.length;
    this.answeredMs = harness.wallMs;
    harness.listener = {};
    harness.sends.clear();
  }

  begin(participant: OwnParticipant): void {
    this.latestOwn = participant;
    this.#own.push({ participant, fromUs: this.#harness.nowUs });
  }

  hasBegun(side: Side): boolean {
    return this.#own.some(({ participant }) => participant.side === side);
  }

  send(side: Side, request: Request): Call {
    const call = this.#harness.call(request.client, opOf(this.renew(request), this.#harness.hosts));
    this.latestOwn = null;
    this.#made.push({ side, request, call });
    return call;
  }

  /** Adopts the latest call of the set-up sequence as participant A, instead of sending a request. */
  follow(): void {
    const harness = this.#harness;
    this.#made.push({
      side: 0,
      request: null,
      get call() {
        return harness.lastCall;
      },
    });
  }

  /** Whether the latest request has ended. Always true if the latest participant is not a request. */
  get hasLatestEnded(): boolean {
    return this.latestOwn !== null || this.#made.at(-1)?.call.end != null;
  }

  get hasOpenRequest(): boolean {
    return this.#made.some(({ call }) => call.end === null);
  }

  *waitForResponses(): Script {
    yield* this.#harness.until(() => !this.hasOpenRequest, RESPONSE_US_MAX);
    this.answeredMs = this.#harness.wallMs;
  }

  /** Waits until the trial has caused no step for `quietUs`, but for `maxUs` at most. */
  *settle(
    quietUs: number,
    { maxUs = SETTLE_US_MAX + quietUs, isOver }: { maxUs?: number; isOver?: () => boolean } = {},
  ): Script {
    yield* this.#harness.settle({
      quietUs,
      maxUs,
      isWork: (step) => this.isWork(step),
      ...(isOver && { isOver }),
    });
  }

  /** Whether a participant or one of its jobs sent the step, and not unrelated background work. */
  isWork(step: Step): boolean {
    return this.counts(step) && this.ownerOf(step) !== 'stray';
  }

  ownerOf(step: Step): Owner {
    const sent = this.#made.map(({ side, call }): Sent => ({
      side,
      call: call.id,
      fromUs: call.fromUs,
      toUs: call.end?.atUs ?? Infinity,
    }));
    const { root, takenUs } = step;
    const isOfRequest = root.kind === 'call' && sent.some(({ call }) => call === root.id);
    const own = isOfRequest
      ? undefined
      : this.#own.findLast(({ participant, fromUs }) => fromUs <= takenUs && participant.owns(step));
    return own?.participant.side ?? ownerOf(step, sent, this.#background);
  }

  /**
   * Returns a function that recognises the trial's nth step with this name, such as its second `UPDATE`. The
   * function counts the steps that it sees, so call it exactly once for each.
   */
  matcherOf({ name, nth }: StepName): (step: Step) => boolean {
    let seen = 0;
    return (step) => {
      if (step.name !== name || this.ownerOf(step) === 'stray') return false;
      seen += 1;
      return seen === nth;
    };
  }

  /**
   * Starts a fault at a step, and records that step as `hit`.
   * @returns the function that ends the fault
   */
  inject(fault: Fault, step: Step, hosts = [step.sender, step.server]): () => void {
    const { request, name, text, sender, server, connection, isLookup } = step;
    const effect = isLookup ? 'reads' : 'writes';
    const aimed = {
      request,
      step: name,
      text,
      effect,
      isCommit: false,
      sender,
      server,
      connection,
      call: null,
    } as const;
    const end = this.#harness.steering.inject(fault, hosts, aimed);
    this.hit = step;
    return () => {
      this.#hitUntilUs = this.#harness.nowUs;
      end();
    };
  }

  /**
   * Delivers a step that was delayed on its way to the server, and waits for its response. The step becomes
   * `hit` only now, because a step is not recorded before its server has received it.
   */
  *releaseSend(): Script {
    const harness = this.#harness;
    const { delayed } = harness.sends;
    const { nowUs } = harness;
    harness.sends.release();
    if (delayed === null) return;
    this.#hitUntilUs = nowUs;
    const found = (): Step | undefined =>
      harness.steps.answered
        .slice(this.#from)
        .find(({ connection, takenUs }) => connection === delayed.connection && takenUs >= nowUs);
    yield* harness.until(() => found() !== undefined, RESPONSE_US_MAX);
    this.hit = found() ?? null;
  }

  get steps(): readonly OwnedStep[] {
    const { steps, sends } = this.#harness;
    return steps.answered
      .slice(this.#from)
      .flatMap((step) =>
        this.counts(step) ? [{ ...step, owner: this.ownerOf(step), ...sends.of(step) }] : [],
      );
  }

  /**
   * The outcome of the trial so far.
   * @param changes how the data differs from that before the trial
   * @param comparesBody whether the body of a request's response is compared, too. It then counts as a change
   */
  outcome(
    changes: readonly DataChange[],
    comparesBody: (request: Request) => boolean = () => false,
  ): Outcome {
    const { steps } = this;
    const responses = Array.from({ length: this.#parties }, (): Response | null => null);
    const bodies: DataChange[] = [];
    for (const { side, request, call } of this.#made.toSorted((a, b) => a.side - b.side)) {
      if (request === null) continue;
      const response = responseOf(request, call);
      responses[side] = response;
      if (response.result === 'succeeded') this.#harness.succeeded.add(request.call);
      if (response.result === 'succeeded' && comparesBody(request))
        bodies.push(bodyChange(side, response.body));
    }
    for (const { participant } of this.#own)
      if (participant.responseTo !== undefined)
        responses[participant.side] = participant.responseTo(
          steps.filter(({ owner }) => owner === participant.side),
        );
    const hit = steps.find(({ request }) => request === this.hit?.request) ?? null;
    const log = this.#harness.steps;
    const handlers = log.answered.slice(this.#from).flatMap(({ request }) => log.handlerOf(request) || []);
    return {
      responses,
      changes: [...bodies, ...changes],
      steps,
      hit,
      hitUntilUs: this.#hitUntilUs,
      handlers,
      sessions: this.#harness.data.sessions(),
      pool: this.pool,
    };
  }

  /**
   * Whether a step belongs in the outcome. The requests from clients and proxies to the services do not,
   * because the outcome has their responses. Nor do background polls that find nothing, whose number depends
   * on timing.
   */
  counts(step: Step): boolean {
    const { hosts } = this.#harness;
    if (step.to === 'service' && (hosts.isClient(step.sender) || hosts.isProxy(step.sender))) return false;
    return typeof this.ownerOf(step) === 'number' || !isEmptyPoll(step, this.#background);
  }
}

/** Sends one request with nothing beside it, and waits for its response and its background jobs. */
export function* sendAlone(
  harness: TrialHarness,
  background: Background,
  request: Request,
  quietUs: number,
): Script<TrialRun> {
  const run = new TrialRun(harness, background);
  run.send(0, request);
  yield* run.waitForResponses();
  yield* run.settle(quietUs);
  return run;
}

/** The same outcome with A and B exchanged in the responses, their bodies, and the owners of the steps. */
export function withSidesSwapped(outcome: Outcome): Outcome {
  const changes = outcome.changes.map((change) => {
    const side = [0, 1].find((participant) => change.area === bodyChange(participant, '').area);
    return side === undefined ? change : bodyChange(1 - side, change.after as string);
  });
  const steps = outcome.steps.map((step) =>
    typeof step.owner === 'number' ? { ...step, owner: 1 - step.owner } : step,
  );
  return { ...outcome, responses: outcome.responses.toReversed(), changes, steps };
}

function bodyChange(side: Side, body: string): DataChange {
  const letter = String.fromCharCode('A'.charCodeAt(0) + side);
  return { kind: 'response', area: `client/body ${side}`, name: `body for ${letter}`, after: body };
}

/** The operation that makes a client send this request again. */
export function opOf(request: Request, hosts: Hosts): unknown {
  if (request.http === undefined) return request.op;
  // Reports show only the start of a call's argument, so the target and the body come first.
  const { target, body, host, ...rest } = request.http;
  const resend: Resend = { $resend: { target, body, ...rest, hostName: hosts.nameOf(host) } };
  return { f: request.route, ...resend };
}
