/** All that `production()` and `healthy()` learn from the record of the baseline run, as plain data. */
import { hostName, type RunHosts } from '../../../../properties/run/hosts.ts';
import { group, max } from 'd3-array';
import { idOfCall } from '../../../../core/text/causes.ts';
import type { Baseline } from '../../../../properties/baseline.ts';
import type { Rotation } from '../../../../properties/property.ts';
import { requestsOf } from '../../../../properties/programs/requests/requests.ts';
import type { RunRecord } from '../../../../properties/run/run-record.ts';
import { Calls, functionOf } from '../../../../properties/programs/services/calls.ts';
import { rotationsIn } from '../../../../properties/programs/services/rotations.ts';
import { learnHabits, type Habits, type Observed } from '../../../../properties/backends/warnings/habits.ts';
import type { System } from '../../../engine/author/scenario.ts';
import { baselineCallsOf, type BaselineCalls } from './baseline-calls.ts';
import { baselineStepsOf, type BaselineStep } from './baseline-steps.ts';
import { idleLimitsOf } from '../idle-gaps.ts';
import { eventOf, notesOf, replayNotes, type PlacedNote } from '../../../engine/run/record-notes.ts';
import { usualWorkOf } from './usual-work.ts';
import type { Operations } from '../../../engine/run/phases.ts';
import { shownCall } from '../../../../core/text/call-names.ts';

export interface BaselineFacts {
  readonly steps: readonly BaselineStep[];
  readonly calls: BaselineCalls;
  /** The mean number of events for each call. It stands for the cost of a call. */
  readonly eventsPerCall: number;
  /** Whether any call has returned without an error. */
  readonly hasWorked: boolean;
  /** The functions that work, and those whose calls led to a step. */
  readonly working: readonly string[];
  readonly withSteps: readonly string[];
  readonly operations: Operations;
  /** Whether a client can make two calls at once. */
  readonly speaksHttp: boolean;
  /** Whether programs have work when nobody calls. */
  readonly isBusyAtRest: boolean;
  readonly idleLimitsUs: readonly number[];
  /** The hosts that use files. */
  readonly writers: readonly number[];
  /** The hosts whose program ends when it has done its work, as a migration does. */
  readonly scripts: readonly number[];
  /** When the programs of servers failed. */
  readonly crashesUs: readonly number[];
  readonly rotations: readonly Rotation[];
  readonly usualWork: Required<Baseline>;
  readonly habits: Habits;
}

/** The work that calls leave behind is done after this time. */
const LINGERS_US = 6_000_000;
/** An idle system has only a few events in the rest of the baseline run, such as heartbeats. */
const REST_EVENTS_MAX = 100;

/** The ids of calls, by their function. */
type CallIds = ReadonlyMap<string, readonly number[]>;

export function factsOf(system: System, record: RunRecord): BaselineFacts {
  const { services = [] } = system;
  const notes = notesOf(record);
  const ids = callIdsIn(notes);
  const steps = baselineStepsOf(system, record);
  const calls = baselineCallsOf(record);
  const { working, failing } = workingIn(notes, record);
  const withSteps = new Set(steps.flatMap((step) => step.calls));
  const fileUsers = requestsOf(record).flatMap(({ facts, asker }) => (facts.kind === 'file' ? [asker] : []));
  const senders = notes.flatMap(({ note, host }) =>
    note.kind === 'requestTaken' ? { from: note.from, to: host } : [],
  );
  return {
    steps,
    calls,
    eventsPerCall: Math.ceil(record.steps.at.length / Math.max(1, calls.all.length)),
    hasWorked: notes.some(({ note }) => note.kind === 'completed' && note.outcome === 'ok'),
    working,
    operations: { working: working.length, all: working.length + failing.length, failing },
    withSteps: [...ids].flatMap(([name, own]) => (own.some((id) => withSteps.has(id)) ? [name] : [])),
    speaksHttp: callsSpeakHttp(record, ids),
    isBusyAtRest: isBusyAtRest(record, calls),
    idleLimitsUs: idleLimitsOf(record),
    writers: [...new Set(fileUsers)],
    scripts: notes.flatMap(({ note, host }) =>
      note.kind === 'exited' && note.code === 0 && note.restarts !== true ? [host] : [],
    ),
    crashesUs: notes.flatMap((one) => (one.host < record.servers && isCrash(one) ? [one.atUs] : [])),
    rotations: rotationsIn(senders, services),
    usualWork: usualWorkOf(record, services),
    habits: learnHabits(services, observedIn(record)),
  };
}

/** `failing` says of each other function how its last call has ended. */
function workingIn(
  notes: readonly PlacedNote[],
  hosts: RunHosts,
): { readonly working: string[]; readonly failing: string[] } {
  const calls = new Calls((host) => hostName(host, hosts));
  const endings = new Map<string, string>();
  replayNotes(notes, {
    ...calls.on,
    invoked(note, envelope) {
      calls.on.invoked?.(note, envelope);
      if (!endings.has(functionOf(note.op))) endings.set(functionOf(note.op), 'it never ended');
    },
    completed(note, envelope) {
      calls.on.completed?.(note, envelope);
      if (calls.ended !== null)
        endings.set(calls.ended.name, `it ${calls.ended.trouble?.text ?? 'was refused'}`);
    },
  });
  const working = [...calls.firstWorkedUs.keys()];
  const failing = [...endings].flatMap(([name, ending]) =>
    working.includes(name) ? [] : `${shownCall(name)}: ${ending}`,
  );
  return { working, failing };
}

function isCrash({ note }: PlacedNote): boolean {
  return note.kind === 'threw' || (note.kind === 'exited' && note.code !== 0);
}

function observedIn(record: RunRecord): readonly Observed[] {
  return record.observations.map(({ step, group, observation }) => [
    observation,
    { ...eventOf(record, step), group, boot: 0 },
  ]);
}

function isBusyAtRest({ steps }: RunRecord, { all }: BaselineCalls): boolean {
  const restsFromUs = (max(all, ({ toUs }) => toUs) ?? 0) + LINGERS_US;
  return steps.at.filter((us) => us > restsFromUs).length > REST_EVENTS_MAX;
}

function callIdsIn(notes: readonly PlacedNote[]): CallIds {
  const invoked = notes.flatMap(({ note }) => (note.kind === 'invoked' ? [note] : []));
  const byName = group(invoked, ({ op }) => functionOf(op));
  return new Map([...byName].map(([name, all]) => [name, all.map(({ id }) => id)]));
}

/**
 * A client that speaks with a database, or over a socket of its own, may have one connection and expect one
 * call at a time. The handshake of a WebSocket is HTTP too, so most calls of a function must send a request.
 */
function callsSpeakHttp(record: RunRecord, calls: CallIds): boolean {
  const ofClients = requestsOf(record).filter(({ asker }) => asker >= record.servers);
  const causes = new Set(ofClients.map(({ cause }) => cause));
  return (
    ofClients.every(({ facts }) => facts.kind === 'http') &&
    [...calls.values()].every((ids) => 2 * ids.filter((id) => causes.has(idOfCall(id))).length > ids.length)
  );
}
