/** Makes a run with given faults, and lists the requests that follow each of them. */
import type { Envelope, KnownObservation } from '../../../core/observe.ts';
import { factsOfRequest } from '../../../properties/data/facts.ts';
import { runsUserCode } from '../../../properties/services/service-at.ts';
import type { StepTaken } from '../../../properties/services/steps.ts';
import type { AmendContext } from '../../engine/author/amend-plan.ts';
import { stepsOf } from '../../engine/run/request-triggers.ts';
import { runWithFaults } from './calm-run.ts';
import type { Draft } from './pairs.ts';

export interface Answered extends StepTaken {
  readonly values: readonly string[];
  readonly isRoutine: boolean;
}

export interface Aftermath {
  /** The position of its fault among the drafts, from 1. */
  readonly episode: number;
  /** The request that the fault hit. */
  readonly hit: Answered | undefined;
  /** The requests of programs and clients from then on, up to the next fault. */
  readonly after: Answered[];
}

export function aftermathsOf(context: AmendContext, drafts: readonly Draft[]): readonly Aftermath[] {
  const { system } = context.scenario;
  const steps = stepsOf(system);
  const aftermaths: Aftermath[] = [];
  const open = new Map<string, Pick<Answered, 'values' | 'isRoutine'>>();
  /** The number of faults before the first request of each connection. */
  const openedAfter = new Map<string, number>();
  let last: Answered | undefined;
  const hear = (note: KnownObservation, envelope: Envelope): void => {
    if (note.kind === 'requestTaken')
      open.set(note.request, { values: note.values, isRoutine: factsOfRequest(note).routine !== undefined });
    const taken = steps.hear(note, envelope);
    if (taken === null || !runsUserCode(system.services!, taken.sender)) return;
    last = { ...taken, ...open.get(taken.request)! };
    if (!openedAfter.has(taken.connection)) openedAfter.set(taken.connection, aftermaths.length);
    // Drivers also send their chatter to watch a server. Only on a new connection is it a handshake.
    if (!last.isRoutine || openedAfter.get(taken.connection) === aftermaths.length)
      aftermaths.at(-1)?.after.push(last);
  };
  runWithFaults(context, drafts, {
    requestTaken: hear,
    dataUsed: hear,
    statementRan: hear,
    requestAnswered: hear,
    faultStarted: ({ episode }) => aftermaths.push({ episode, hit: last, after: [] }),
  });
  return aftermaths;
}
