/**
 * Runs the rounds of a plan. The messages of a server's step wait here until the step is over, because only
 * the whole step shows whether a round begins at it.
 */
import type { Observation } from '../../core/ports.ts';
import type { Fault, FaultControl } from '../faults/faults.ts';
import type { WorldPlan } from '../plan.ts';
import { earliestUs } from '../faults/targets.ts';
import {
  arranged,
  clientIsCut,
  delayOf,
  linkFails,
  LOST,
  stepFateOf,
  type Arrangement,
} from './arrangement.ts';
import { typeOfMessage } from './message-type.ts';
import { inputOf, Moments, type Step } from './moments.ts';
import {
  allowedRestart,
  allowedRestartsOf,
  round as roundClass,
  roundOf,
  type AllowedRestarts,
  type Round,
} from './round.ts';

/** In timeouts: a round ends when nothing new has happened for so long, and at the latest after so long. */
const QUIET_MAX = 1.4;
const LENGTH_MAX = 4;

export interface RoundsWorld {
  readonly servers: readonly number[];
  nowUs(): number;
  /** @param fate `LOST`, or a further delay in microseconds */
  transmit(from: number, to: number, message: unknown, fate: number): void;
  /** Starts the episode at this place of the plan in the next event, with these effects. */
  start(place: number, host: number, effects: Fault): void;
  end(place: number): void;
  /** Whether enough servers stay up and ready if this one restarts. */
  mayRestart(server: number, awayMax: number): boolean;
  observe(host: number, observation: Extract<Observation, { kind: 'roundBegan' }>): void;
}

interface Planned {
  /** Of its episode in the plan. */
  readonly place: number;
  /** It does not begin before this time. */
  readonly fromUs: number;
  readonly round: Round;
  readonly allowed: AllowedRestarts;
}

interface Send {
  readonly to: number;
  readonly type: string;
  readonly message: unknown;
}

interface WholeStep extends Step {
  readonly sends: readonly Send[];
}

export class Rounds {
  readonly #world: RoundsWorld;
  readonly #plan: WorldPlan;
  readonly #queue: Planned[];
  readonly #moments = new Moments();
  /** Null except during a step of a server. */
  #sends: Send[] | null = null;
  /** The round whose links fail now. */
  #current: { readonly place: number; readonly round: Arrangement } | null = null;
  #beganUs = 0;
  /** The latest moment, or later if a held message is worth waiting for. */
  #activeUs = 0;
  /** The moments since the last round that count for the next one. */
  #counted = 0;
  /** The moments of the run that have sent something, until the type of the focus is known. */
  #sendingMoments = 0;
  #focusType: string | null = null;
  #delayed = 0;
  /** A round has begun, and its restart comes in a later event of this instant. No limit counts that yet. */
  #isRestartDue = false;

  constructor(plan: WorldPlan, world: RoundsWorld) {
    this.#world = world;
    this.#plan = plan;
    this.#queue = plan.episodes.flatMap((episode, place) =>
      episode.fault === roundClass.id
        ? [
            {
              place,
              fromUs: earliestUs(episode.when),
              round: roundOf(episode),
              allowed: allowedRestartsOf(episode),
            },
          ]
        : [],
    );
  }

  /** A host is about to handle an input. */
  stepBegins(host: number): void {
    if (host < this.#plan.servers && this.#world.nowUs() < this.#plan.phases.faultPhaseUs) this.#sends = [];
  }

  /** @returns whether the message is sent when the step is over */
  takes(to: number, message: unknown): boolean {
    this.#sends?.push({ to, type: typeOfMessage(message), message });
    return this.#sends !== null;
  }

  /** The input is the event's entry of the queue: its kind, a timer's key, and a message. */
  stepEnded(server: number, kind: number, key: number, body: unknown): void {
    const sends = this.#sends;
    if (sends === null) return;
    this.#sends = null;
    const [next] = this.#queue;
    if (next !== undefined && this.#world.nowUs() >= next.fromUs) {
      const step = { server, input: inputOf(kind, key, body), sends };
      const isAtMoment = this.#isDue(next, step);
      if (isAtMoment || this.#isStale(next.round)) return this.#begin(next, step, isAtMoment);
    }
    for (const { to, message } of sends)
      this.#world.transmit(server, to, message, this.#fateOnLink(server, to));
  }

  #isDue({ fromUs, round: { timeoutUs, focus, moment } }: Planned, step: Step): boolean {
    const nowUs = this.#world.nowUs();
    if (!this.#moments.isMoment(step, nowUs, timeoutUs)) return false;
    this.#activeUs = Math.max(this.#activeUs, nowUs);
    // At the start of a run, every step is new.
    const [first] = nowUs > fromUs + timeoutUs / 2 ? step.sends : [];
    if (focus > 0 && first !== undefined && this.#focusType === null) {
      this.#sendingMoments += 1;
      if (this.#sendingMoments >= focus) this.#focusType = first.type;
    }
    if (focus > 0 && !step.sends.some(({ type }) => type === this.#focusType)) return false;
    this.#counted += 1;
    return this.#counted >= moment;
  }

  #isStale({ timeoutUs }: Round): boolean {
    const nowUs = this.#world.nowUs();
    const isQuiet = nowUs - this.#activeUs > QUIET_MAX * timeoutUs;
    return this.#current === null || isQuiet || nowUs - this.#beganUs > LENGTH_MAX * timeoutUs;
  }

  #begin({ place, round: planned, allowed }: Planned, step: WholeStep, isAtMoment: boolean): void {
    const world = this.#world;
    const wanted = arranged(planned, step, isAtMoment, world.servers);
    const mayRestart =
      wanted.restart !== 'none' && !this.#isRestartDue && world.mayRestart(wanted.struck, allowed.awayMax);
    const round = {
      ...wanted,
      restart: mayRestart ? allowedRestart(allowed, wanted.struck, wanted.restart) : 'none',
    };
    const before = this.#current;
    const keepsLinks = before !== null && isAtMoment && round.keepsLinks && round.shape !== 'none';
    this.#queue.shift();
    this.#isRestartDue ||= round.restart !== 'none';
    this.#counted = 0;
    this.#beganUs = world.nowUs();
    this.#activeUs = Math.max(this.#activeUs, this.#beganUs);
    if (!keepsLinks) this.#current = { place, round };

    const sent = step.sends.map((send, i) => ({
      ...send,
      fate: this.#fateInStep(round, before?.round, step.server, send.to, i),
    }));
    for (const { to, message, fate } of sent) world.transmit(step.server, to, message, fate);
    const shape = keepsLinks ? 'as-before' : round.shape;
    const cuts = keepsLinks ? [] : this.#linksOf(round);
    world.observe(step.server, {
      kind: 'roundBegan',
      isAtMoment,
      shape,
      centre: round.centre,
      failing: cuts.filter(([from]) => from < this.#plan.servers),
      delays: round.delays,
      clientsCut: cuts.filter(([from]) => from >= this.#plan.servers),
      lost: sent.filter(({ fate }) => fate === LOST).map(({ to, type }) => ({ to, type })),
      held: sent.filter(({ fate }) => fate > 0).map(({ to, type, fate }) => ({ to, type, forUs: fate })),
      restart: round.restart,
      restarted: round.struck,
      stalled: round.stallPercent > 0 ? this.#victimOf(round) : null,
    });
    if (!keepsLinks && before !== null) world.end(before.place);
    world.start(place, round.centre, this.#effectsOf(round, cuts));
    if (keepsLinks) world.end(place);
  }

  /** The one-way links that fail: those between servers, and those from clients. */
  #linksOf(round: Arrangement): readonly (readonly [from: number, to: number])[] {
    const { servers } = this.#world;
    const clients = Array.from({ length: this.#plan.clients }, (_, i) => this.#plan.servers + i);
    const among = (senders: readonly number[], fails: typeof linkFails): (readonly [number, number])[] =>
      senders.flatMap((from) =>
        servers.filter((to) => fails(round, from, to)).map((to) => [from, to] as const),
      );
    return [...among(servers, linkFails), ...among(clients, clientIsCut)];
  }

  #victimOf({ victim }: Round): number {
    const { servers } = this.#world;
    return servers[victim % servers.length] ?? 0;
  }

  /** All but the links between servers, whose messages get their fates one by one. */
  #effectsOf(round: Arrangement, links: readonly (readonly [number, number])[]): Fault {
    const ofClients = links.filter(([from]) => from >= this.#plan.servers);
    const stallUs = Math.round((round.timeoutUs * round.stallPercent) / 100);
    return {
      ...roundClass,
      start: (control: FaultControl) => {
        for (const [client, server] of ofClients) control.cut(client, server);
        if (stallUs > 0) control.stallFsync(this.#victimOf(round), stallUs);
        if (round.restart === 'none') return;
        this.#isRestartDue = false;
        control.crash(round.struck, round.restart === 'power-cut');
        control.restart(round.struck);
      },
      stop(control) {
        for (const [client, server] of ofClients) control.mend(client, server);
      },
    };
  }

  #fateOnLink(from: number, to: number): number {
    const round = this.#current?.round;
    if (round === undefined || to >= this.#plan.servers || !linkFails(round, from, to)) return 0;
    return round.delays ? this.#delay(round) : LOST;
  }

  #fateInStep(
    round: Arrangement,
    before: Arrangement | undefined,
    from: number,
    to: number,
    place: number,
  ): number {
    if (round.stepFate === 'by-shape' || to >= this.#plan.servers || to === from)
      return this.#fateOnLink(from, to);
    const fate = stepFateOf(round, place);
    if (fate !== 'held') return fate === 'lost' ? LOST : 0;
    // A server that was cut off stays ignorant, while the others hear of the step late.
    if (before !== undefined && linkFails(before, from, to)) return LOST;
    const delayUs = this.#delay(round);
    this.#activeUs = Math.max(this.#activeUs, this.#beganUs + delayUs - round.timeoutUs);
    return delayUs;
  }

  #delay(round: Round): number {
    this.#delayed += 1;
    return delayOf(round, this.#delayed);
  }
}
