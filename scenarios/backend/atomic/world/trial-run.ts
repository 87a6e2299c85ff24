/** Follows one trial: sends its requests, finds the step that it aims at, and adds up its outcome. */
import type {
  DataChange,
  Outcome,
  OwnedStep,
  Owner,
  Response,
  Side,
  StepName,
} from '../../../../properties/atomic/outcome.ts';
import { type Background, type Sent, isEmptyPoll, ownerOf } from '../../../../properties/atomic/roles.ts';
import type { Step } from '../../../../properties/atomic/steps.ts';
import type { Fault } from '../../../../sim/faults.ts';
import type { Resend } from '../../../programs/services/resend.ts';
import type { Hosts } from './hosts.ts';
import type { Call, Lab, Script } from './lab.ts';
import { responseOf } from './responses.ts';
import type { Request } from '../plan/trial.ts';

const RESPONSE_US_MAX = 30_000_000;
const SETTLE_US_MAX = 30_000_000;

interface Made {
  readonly side: Side;
  readonly request: Request | null;
  readonly call: Call;
}

/** A party that is no request, but a program's own work. */
export interface OwnParty {
  readonly side: Side;
  /** Asked for each step from the party's start on, unless a request of the trial has caused it. */
  owns(step: Step): boolean;
  /** Absent: the side keeps the response of an earlier party. @param steps all of its side */
  responseTo?(steps: readonly Step[]): Response;
  /** The longest time for which another party is held while this one works. */
  readonly overtakesUs: number;
}

export class TrialRun {
  /** The step that was aimed at, once it has come. */
  hit: Step | null = null;
  #hitUntilUs = Infinity;
  /** The wall time at which the last response came. */
  answeredMs: number;
  /** As in `Outcome`. */
  pool: Outcome['pool'];
  /** Changes each request before it is sent, as a new login does. */
  renew = (request: Request): Request => request;
  /** The party that was started last, unless that is a request. */
  latestOwn: OwnParty | null = null;
  readonly #own: { readonly party: OwnParty; readonly fromUs: number }[] = [];
  readonly #lab: Lab;
  readonly #background: Background;
  readonly #from: number;
  readonly #made: Made[] = [];
  readonly #parties: number;

  /** @param parties how many the case has. A reference may start only some of them */
  constructor(lab: Lab, background: Background, parties = 1) {
    this.#parties = parties;
    this.#lab = lab;
    this.#background = background;
    this.#from = lab.steps.answered.length;
    this.answeredMs = lab.wallMs;
    lab.listener = {};
    lab.sends.clear();
  }

  begin(party: OwnParty): void {
    this.latestOwn = party;
    this.#own.push({ party, fromUs: this.#lab.nowUs });
  }

  hasBegun(side: Side): boolean {
    return this.#own.some(({ party }) => party.side === side);
  }

  send(side: Side, request: Request): Call {
    const call = this.#lab.call(request.client, opOf(this.renew(request), this.#lab.hosts));
    this.latestOwn = null;
    this.#made.push({ side, request, call });
    return call;
  }

  /** The latest call of the walk is the request of this trial. */
  follow(): void {
    const lab = this.#lab;
    this.#made.push({
      side: 0,
      request: null,
      get call() {
        return lab.lastCall;
      },
    });
  }

  /** Whether the party that was started last has ended. */
  get hasLatestEnded(): boolean {
    return this.latestOwn !== null || this.#made.at(-1)?.call.end != null;
  }

  get hasOpenRequest(): boolean {
    return this.#made.some(({ call }) => call.end === null);
  }

  *waitForResponses(): Script {
    yield* this.#lab.until(() => !this.hasOpenRequest, RESPONSE_US_MAX);
    this.answeredMs = this.#lab.wallMs;
  }

  *settle(
    quietUs: number,
    { maxUs = SETTLE_US_MAX + quietUs, isOver }: { maxUs?: number; isOver?: () => boolean } = {},
  ): Script {
    yield* this.#lab.settle({
      quietUs,
      maxUs,
      isWork: (step) => this.isWork(step),
      ...(isOver && { isOver }),
    });
  }

  /** Whether the requests of this trial have caused the step. */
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
      : this.#own.findLast(({ party, fromUs }) => fromUs <= takenUs && party.owns(step));
    return own?.party.side ?? ownerOf(step, sent, this.#background);
  }

  /** A stateful matcher: call it once for each step. It is true at the nth step with that name. */
  matcherOf({ name, nth }: StepName): (step: Step) => boolean {
    let seen = 0;
    return (step) => {
      if (step.name !== name || this.ownerOf(step) === 'stray') return false;
      seen += 1;
      return seen === nth;
    };
  }

  /** Starts a fault at a step. @returns the function that ends it */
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
    const end = this.#lab.steering.inject(fault, hosts, aimed);
    this.hit = step;
    return () => {
      this.#hitUntilUs = this.#lab.nowUs;
      end();
    };
  }

  /** Ends the delay of a step on its way. That step is then the one that was hit. */
  *releaseSend(): Script {
    const lab = this.#lab;
    const { delayed } = lab.sends;
    const { nowUs } = lab;
    lab.sends.release();
    if (delayed === null) return;
    this.#hitUntilUs = nowUs;
    const found = (): Step | undefined =>
      lab.steps.answered
        .slice(this.#from)
        .find(({ connection, takenUs }) => connection === delayed.connection && takenUs >= nowUs);
    yield* lab.until(() => found() !== undefined, RESPONSE_US_MAX);
    this.hit = found() ?? null;
  }

  get steps(): readonly OwnedStep[] {
    const { steps, sends } = this.#lab;
    return steps.answered
      .slice(this.#from)
      .flatMap((step) =>
        this.counts(step) ? [{ ...step, owner: this.ownerOf(step), ...sends.of(step) }] : [],
      );
  }

  /** @param comparesBody whether the body of a response is a part of the outcome */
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
      if (response.result === 'succeeded') this.#lab.succeeded.add(request.call);
      if (response.result === 'succeeded' && comparesBody(request))
        bodies.push(bodyChange(side, response.body));
    }
    for (const { party } of this.#own)
      if (party.responseTo !== undefined)
        responses[party.side] = party.responseTo(steps.filter(({ owner }) => owner === party.side));
    const hit = steps.find(({ request }) => request === this.hit?.request) ?? null;
    const log = this.#lab.steps;
    const handlers = log.answered.slice(this.#from).flatMap(({ request }) => log.handlerOf(request) || []);
    return {
      responses,
      changes: [...bodies, ...changes],
      steps,
      hit,
      hitUntilUs: this.#hitUntilUs,
      handlers,
      sessions: this.#lab.data.sessions(),
      pool: this.pool,
    };
  }

  /** False for the clients' own requests, and for polls that find nothing. */
  counts(step: Step): boolean {
    const { hosts } = this.#lab;
    if (step.to === 'service' && (hosts.isClient(step.sender) || hosts.isProxy(step.sender))) return false;
    return typeof this.ownerOf(step) === 'number' || !isEmptyPoll(step, this.#background);
  }
}

/** Sends one request, and waits for its response and its jobs. */
export function* sendAlone(
  lab: Lab,
  background: Background,
  request: Request,
  quietUs: number,
): Script<TrialRun> {
  const run = new TrialRun(lab, background);
  run.send(0, request);
  yield* run.waitForResponses();
  yield* run.settle(quietUs);
  return run;
}

/** The outcome of two parties, as if each had had the side of the other. */
export function withSidesSwapped(outcome: Outcome): Outcome {
  const changes = outcome.changes.map((change) => {
    const side = [0, 1].find((party) => change.area === bodyChange(party, '').area);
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

export function opOf(request: Request, hosts: Hosts): unknown {
  if (request.http === undefined) return request.op;
  // Reports show the start of a call's argument.
  const { target, body, host, ...rest } = request.http;
  const resend: Resend = { $resend: { target, body, ...rest, hostName: hosts.nameOf(host) } };
  return { f: request.route, ...resend };
}
