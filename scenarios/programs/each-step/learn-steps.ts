/** Makes a run without faults, and lists the moments at which a fault can hit one of the user's programs. */
import { max } from 'd3-array';
import { serviceAt } from '../../../properties/programs/services/service-at.ts';
import { matchesRequest, type AnsweredRequest } from '../../../sim/faults/request-match.ts';
import type { Pattern } from '../../../sim/plan.ts';
import { withWorld } from '../../engine/author/plan-parts.ts';
import { leavingRefusals } from '../runtime/refusals.ts';
import type { PlanContext } from '../schedule/experiments.ts';
import { learn } from '../schedule/learning.ts';
import type { ScenarioPlan, System, Scenario } from '../types.ts';
import { rehearse } from '../../engine/run/rehearsal.ts';
import { notesOf } from '../../engine/run/record-notes.ts';
import type { PlacedNote } from '../../engine/run/record-notes.ts';
import { answeredIn, routineIn } from '../runtime/rehearsed-requests.ts';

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
      const unchecked: Scenario = { ...scenario, properties: [], learnt: new Map() };
      // The campaign's own seeds report what Stormglass does not simulate.
      const { record } = leavingRefusals(() => rehearse(unchecked, plan, { wantsStacks: false }));
      const notes = notesOf(record);
      const steps = stepsIn(scenario.system, notes).filter(
        ({ atUs }) => atUs < plan.world.phases.faultPhaseUs,
      );
      return { moments: distinct(steps), leaseUs: max(notes, leaseUsOf) ?? 0 };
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

function leaseUsOf({ note }: PlacedNote): number | null {
  if (note.kind === 'recorded' && note.protocol?.name === 'lock.acquired') return note.protocol.ttlUs;
  return note.kind === 'inGroup' && note.observation.kind === 'lockGranted'
    ? (note.observation.ttlUs as number)
    : null;
}

function stepsIn(system: System, notes: readonly PlacedNote[]): readonly Step[] {
  const kindAt = (host: number): string => serviceAt(system.services ?? [], host)?.kind ?? 'client';
  const answered = answeredIn(system, notes);
  const routine = routineIn(notes.map(({ note }) => note));
  const requests: AnsweredRequest[] = [];
  const changes = new Map<string, number>();
  const counts = new Map<string, number>();

  const ofRequest = (request: AnsweredRequest, atUs: number): Step[] => {
    requests.push(request);
    const { step, sender: host, server, call } = request;
    // The fault of a client that only calls a service would end its call, and test nothing of the service.
    const isOfProgram =
      kindAt(host) === 'program' || (kindAt(host) === 'client' && kindAt(server) !== 'program');
    if (!isOfProgram || routine.has(request.request)) return [];
    const match = { on: 'request', step, host } as const;
    const nth = requests.filter((one) => matchesRequest(match, one)).length;
    const work = `${host} ${call?.client} ${call?.id}`;
    return [{ match, nth, host, atUs, name: step, changes: changes.get(request.request) ?? 0, work }];
  };
  const ofNote = (match: Pattern, name: string, { host, atUs }: PlacedNote): Step[] => {
    const counted = `${match.kind} ${match.type}`;
    const nth = (counts.get(counted) ?? 0) + 1;
    counts.set(counted, nth);
    const isOwn = kindAt(host) === 'program' || kindAt(host) === 'client';
    return isOwn ? [{ match, nth, host, atUs, name, changes: 0, work: `${host} notes` }] : [];
  };

  return notes.flatMap((placed) => {
    const { note } = placed;
    if (note.kind === 'recorded')
      return ofNote({ on: 'observation', kind: note.kind, type: note.name }, note.name, placed);
    if (note.kind === 'sometimes') return ofNote({ on: 'observation', kind: note.kind }, note.text, placed);
    if (note.kind === 'dataUsed' && note.before !== note.after)
      changes.set(note.request, (changes.get(note.request) ?? 0) + 1);
    const request = answered.get(placed);
    return request === undefined ? [] : ofRequest(request, placed.atUs);
  });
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
