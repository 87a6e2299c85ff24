/** For `run --changed`: which functions and tables each request, timer or start-up in a race test uses. */
import { shownArea } from '../../../../properties/backends/atomic/areas.ts';
import type { Actor, Mark, Usage } from '../../../programs/schedule/selection.ts';
import { ANY_TABLE, functionsOf } from '../../../programs/schedule/selection.ts';
import { REST, START } from '../../changed/work.ts';
import type { Operation, ScheduledJob, Survey, Timer } from '../requests/operations.ts';
import { hasWorked } from '../requests/operations.ts';
import { keyOfPosition, type Subject } from '../plan/trial.ts';

const nameOfTimer = ({ lines }: Timer): string => `timer ${lines[0]}`;
const nameOfJob = ({ area }: ScheduledJob): string => `scheduled job on ${shownArea(area)}`;
const nameOfStart = (service: string): string => `start of ${service}`;

/** The survey makes one request at a time. So all that runs until the next one is its work, also a job. */
export function usageIn(survey: Survey, marks: readonly Mark[]): Usage {
  const { operations, timers = [], scheduledJobs = [], startUps = [] } = survey;
  const isOfTimer = ({ loop }: Mark): boolean => timers.some(({ key }) => key === loop);
  const atRest = marks.filter(({ work }) => work === REST);
  // A timer ticks during any request. What it also runs without one is not that request's work.
  const routine = functionsOf(atRest.filter(({ loop }) => loop !== undefined));
  const ofOperation = ({ name, instances }: Operation): ReadonlySet<number> => {
    const works = new Set([name, ...instances.map(({ position }) => keyOfPosition(position))]);
    const own = marks.filter(({ work }) => works.has(work));
    return new Set(
      own.flatMap(({ loop, functions }) =>
        [...functions].filter((id) => loop === undefined || !routine.has(id)),
      ),
    );
  };
  const ofJobs = functionsOf(
    atRest.filter(({ loop }) => !timers.some(({ key, isPoll }) => key === loop && !isPoll)),
  );
  const actors: readonly Actor[] = [
    ...operations.map((operation) => ({
      name: operation.name,
      functions: ofOperation(operation),
      tables: tablesOf(operation),
    })),
    ...timers.map((timer) => ({
      name: nameOfTimer(timer),
      functions: functionsOf(marks.filter(({ loop }) => loop === timer.key)),
      tables: tablesOf(timer),
    })),
    ...scheduledJobs.map((job) => ({ name: nameOfJob(job), functions: ofJobs, tables: tablesOf(job) })),
    // A start may migrate.
    ...startUps.map(({ service }) => ({
      name: nameOfStart(service),
      functions: new Set<number>(),
      tables: [ANY_TABLE],
    })),
  ];
  return {
    actors,
    atStart: functionsOf(marks.filter((mark) => mark.work === START && !isOfTimer(mark))),
    ran: functionsOf(marks),
    hasWorked: hasWorked(survey),
  };
}

function tablesOf({ reads, writes }: Pick<Operation, 'reads' | 'writes'>): readonly string[] {
  return [...reads, ...writes].map((area) => area.slice(area.indexOf('/') + 1));
}

/** The fields by which the participants of all kinds are known. */
interface Participant {
  readonly route?: string;
  readonly key?: string;
  readonly send?: string;
  readonly service?: string;
}

/**
 * Whether one of these actors takes part in a subject. A participant that the survey does not know may be
 * any.
 */
export function involves(
  { name, cases }: Pick<Subject, 'name' | 'cases'>,
  actors: readonly string[],
  { operations, timers = [], scheduledJobs = [] }: Survey,
): boolean {
  if (cases.length === 0) return actors.some((actor) => name.includes(actor));
  const actorOf = ({ route, key, send, service }: Participant): string | undefined => {
    if (route !== undefined) return operations.find((operation) => operation.name === route)?.name;
    if (service !== undefined) return nameOfStart(service);
    const timer = timers.find((known) => known.key === key);
    const job = scheduledJobs.find((known) => known.send === send);
    return timer === undefined ? job && nameOfJob(job) : nameOfTimer(timer);
  };
  const own = new Set(cases.flatMap(({ parties }) => (parties as readonly Participant[]).map(actorOf)));
  return actors.some((actor) => own.has(actor) || own.has(undefined));
}
