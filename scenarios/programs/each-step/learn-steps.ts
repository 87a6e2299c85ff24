/** Makes a run without faults, and lists the moments at which a fault can hit one of the user's programs. */
import type { Envelope, KnownObservation } from '../../../core/observe.ts';
import { serviceAt } from '../../../properties/programs/services/service-at.ts';
import type { Handlers, Property } from '../../../properties/property.ts';
import { matchesRequest, type AnsweredRequest } from '../../../sim/faults/request-match.ts';
import { heartbeat } from '../../../sim/heartbeat.ts';
import type { Pattern } from '../../../sim/plan.ts';
import { withWorld } from '../../engine/author/plan-parts.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import { listening } from '../runtime/listening.ts';
import { leavingRefusals } from '../runtime/refusals.ts';
import { stepsOf } from '../runtime/request-triggers.ts';
import type { PlanContext } from '../schedule/experiments.ts';
import { learn } from '../schedule/learning.ts';
import type { ScenarioPlan, System, Scenario } from '../types.ts';

/** A program has just made a note, or a server has just answered its request. */
export interface Moment {
  /** A trigger with this pattern fires here at its nth match. */
  readonly match: Pattern;
  readonly nth: number;
  readonly host: number;
  readonly atUs: number;
}

export interface LearntSteps {
  /** The plan of the run. With a fault at one moment, it is the same run until then. */
  readonly plan: ScenarioPlan;
  readonly moments: readonly Moment[];
  /** The longest lease that a program has held; 0: none. */
  readonly leaseUs: number;
}

/** @param pass from 0: how often the seeds have gone through all moments. Each pass has its own calls */
export function learnSteps({ scenario, drawn }: PlanContext, pass: number): LearntSteps {
  const plan = withWorld(drawn(pass + 1), { episodes: [] });
  const learnt = learn(scenario, {
    what: 'the steps of the programs',
    pass,
    inputs: () => plan,
    run() {
      const steps = new StepListener(scenario.system);
      const properties: Property[] = [{ ...listening(steps.on), hears: ['requests'] }];
      const options = { plan, withTimeline: false, onProgress: heartbeat };
      // The campaign's own seeds report what Stormglass does not simulate.
      const watched: Scenario = { ...scenario, properties, learnt: new Map() };
      leavingRefusals(() => runSeed(watched, pass + 1, options));
      const moments = steps.all.filter(({ atUs }) => atUs < plan.world.phases.faultPhaseUs);
      return { moments: distinct(moments), leaseUs: steps.leaseUs };
    },
  });
  return { plan, ...learnt };
}

interface Step extends Moment {
  readonly name: string;
  /** How many keys it has changed. */
  readonly changes: number;
  /** The steps of one call, or of a program's own loop, have the same. */
  readonly work: string;
}

class StepListener {
  readonly all: Step[] = [];
  readonly on: Handlers;
  leaseUs = 0;
  readonly #system: System;
  readonly #answered: AnsweredRequest[] = [];
  readonly #routine = new Set<string>();
  readonly #changes = new Map<string, number>();
  readonly #notes = new Map<string, number>();

  constructor(system: System) {
    this.#system = system;
    const steps = stepsOf(system);
    const hear = (note: KnownObservation, envelope: Envelope): void => {
      if (note.kind === 'requestTaken' && note.facts?.routine !== undefined) this.#routine.add(note.request);
      if (note.kind === 'requestAnswered' && note.facts?.isExpected === true) this.#routine.add(note.request);
      if (note.kind === 'dataUsed' && note.before !== note.after)
        this.#changes.set(note.request, (this.#changes.get(note.request) ?? 0) + 1);
      const request = steps.hear(note, envelope);
      if (request !== null) this.#requested(request, envelope.at);
    };
    this.on = {
      requestTaken: hear,
      dataUsed: hear,
      statementRan: hear,
      requestAnswered: hear,
      recorded: ({ name, protocol }, envelope) => {
        if (protocol?.name === 'lock.acquired') this.#leased(protocol.ttlUs);
        this.#noted({ on: 'observation', kind: 'recorded', type: name }, name, envelope);
      },
      sometimes: ({ text }, envelope) =>
        this.#noted({ on: 'observation', kind: 'sometimes' }, text, envelope),
      inGroup: ({ observation }) => {
        if (observation.kind === 'lockGranted') this.#leased(observation.ttlUs as number);
      },
    };
  }

  #leased(ttlUs: number | null): void {
    this.leaseUs = Math.max(this.leaseUs, ttlUs ?? 0);
  }

  #isProgram(host: number): boolean {
    return serviceAt(this.#system.services ?? [], host)?.kind === 'program';
  }

  #isClient(host: number): boolean {
    return serviceAt(this.#system.services ?? [], host) === undefined;
  }

  #requested(request: AnsweredRequest, atUs: number): void {
    this.#answered.push(request);
    const { step, sender: host, server, call } = request;
    // The fault of a client that only calls a service would end its call, and test nothing of the service.
    const isOfProgram = this.#isProgram(host) || (this.#isClient(host) && !this.#isProgram(server));
    if (!isOfProgram || this.#routine.has(request.request)) return;
    const match = { on: 'request', step, host } as const;
    const nth = this.#answered.filter((one) => matchesRequest(match, one)).length;
    const changes = this.#changes.get(request.request) ?? 0;
    this.all.push({
      match,
      nth,
      host,
      atUs,
      name: step,
      changes,
      work: `${host} ${call?.client} ${call?.id}`,
    });
  }

  #noted(match: Pattern, name: string, { node: host, at: atUs }: Envelope): void {
    const counted = `${match.kind} ${match.type}`;
    const nth = (this.#notes.get(counted) ?? 0) + 1;
    this.#notes.set(counted, nth);
    if (this.#isProgram(host) || this.#isClient(host))
      this.all.push({ match, nth, host, atUs, name, changes: 0, work: `${host} notes` });
  }
}

/** A step is tried in at most so many different surroundings. */
const TURNS_MAX = 8;

/**
 * A step is tried once for each way in which it and its two neighbours have changed the data. So the same
 * request is tried in a transfer between two shards, in one within a shard, and in one that gives up. Each
 * step comes once before any comes again.
 */
function distinct(steps: readonly Step[]): readonly Moment[] {
  const placed = [...Map.groupBy(steps, ({ work }) => work).values()].flatMap((own) =>
    own.map((step, at) => {
      const around = [own[at - 1], step, own[at + 1]];
      const effects = around.map((one) => `${one?.name} ${one?.changes}`).join();
      return { step, effects, stake: Math.min(step.changes, own[at + 1]?.changes ?? 0) };
    }),
  );
  const inTime = placed.sort((a, b) => a.step.atUs - b.step.atUs);
  const firsts = [...Map.groupBy(inTime, ({ effects }) => effects).values()].map(([first]) => first!);
  // A fault does most harm between two steps that both change much.
  firsts.sort((a, b) => b.stake - a.stake);
  return [...Map.groupBy(firsts, ({ step }) => step.name).values()]
    .flatMap((alike) => alike.slice(0, TURNS_MAX).map(({ step }, turn) => ({ step, turn })))
    .sort((a, b) => a.turn - b.turn)
    .map(({ step: { match, nth, host, atUs } }) => ({ match, nth, host, atUs }));
}
