/** Makes a run with given faults, and lists the requests that follow each, such as retries and reconnects. */
import assert from 'node:assert';
import type { Envelope, KnownObservation } from '../../../core/observe.ts';
import { factsOfRequest } from '../../../properties/programs/requests/facts.ts';
import type { Handlers } from '../../../properties/property.ts';
import { functionOf } from '../../../properties/programs/services/calls.ts';
import { runsUserCode } from '../../../properties/programs/services/service-at.ts';
import type { StepTaken } from '../../../properties/programs/services/steps.ts';
import type { PlanContext } from '../../programs/schedule/experiments.ts';
import type { Scenario, ScenarioPlan } from '../../engine/author/scenario.ts';
import { learn } from '../../programs/schedule/learning.ts';
import { listening } from '../../programs/runtime/listening.ts';
import { stepsOf } from '../../programs/runtime/request-triggers.ts';
import { planWithFaults, runUnchecked } from './baseline/baseline-run.ts';
import type { Draft } from './pairs.ts';

export interface Answered extends StepTaken {
  readonly values: readonly string[];
  readonly isRoutine: boolean;
  /** It asks for a change, whether or not it makes one. */
  readonly mayWrite: boolean;
  /** The function of its call, if it has one. */
  readonly called: string | undefined;
}

export interface Aftermath {
  /** The position of its fault among the drafts, from 1. */
  readonly episode: number;
  /** The request that the fault hit. */
  readonly hit: Answered | undefined;
  /** The requests of programs and clients from then on, up to the next fault. */
  readonly after: Answered[];
}

export function aftermathsOf(
  context: PlanContext,
  drafts: readonly Draft[],
  hosts: readonly number[],
): readonly Aftermath[] {
  const plan = planWithFaults(context, drafts);
  return learn(context.scenario, {
    what: 'how the system recovers',
    // A scenario may have several `production()`, for other hosts.
    tag: hosts.join(),
    inputs: () => plan,
    run: () => runAndList(context.scenario, plan),
  });
}

/** It only listens, because recording the run would cost much. */
function runAndList(scenario: Scenario, plan: ScenarioPlan): readonly Aftermath[] {
  const { system } = scenario;
  const steps = stepsOf(system);
  const aftermaths: Aftermath[] = [];
  const open = new Map<string, Pick<Answered, 'values' | 'isRoutine' | 'mayWrite'>>();
  /** The number of faults before the first request of each connection. */
  const openedAfter = new Map<string, number>();
  const functions = new Map<number | undefined, string>();
  let last: Answered | undefined;
  const hear = (note: KnownObservation, envelope: Envelope): void => {
    if (note.kind === 'requestTaken') {
      const { routine, effect } = factsOfRequest(note);
      open.set(note.request, {
        values: note.values,
        isRoutine: routine !== undefined,
        mayWrite: effect === 'writes',
      });
    }
    const taken = steps.hear(note, envelope);
    if (taken === null || !runsUserCode(system.services ?? [], taken.sender)) return;
    const request = open.get(taken.request);
    assert(request !== undefined, 'a server takes a request before it answers');
    last = { ...taken, ...request, called: functions.get(taken.call?.id) };
    if (!openedAfter.has(taken.connection)) openedAfter.set(taken.connection, aftermaths.length);
    // Drivers also send their chatter to watch a server. Only on a new connection is it a handshake.
    if (!last.isRoutine || openedAfter.get(taken.connection) === aftermaths.length)
      aftermaths.at(-1)?.after.push(last);
  };
  const listener: Handlers = {
    invoked: ({ id, op }) => functions.set(id, functionOf(op)),
    requestTaken: hear,
    dataUsed: hear,
    statementRan: hear,
    requestAnswered: hear,
    faultStarted: ({ episode }) => aftermaths.push({ episode, hit: last, after: [] }),
  };
  runUnchecked(scenario, plan, { ...listening(listener), hears: ['requests'] });
  return aftermaths;
}
