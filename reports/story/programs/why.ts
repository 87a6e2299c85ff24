/** Why a program's run went wrong: the most telling cause, as steps of a story. */
import type { Finding } from '../../../properties/finding.ts';
import { observationsOf, type RunRecord } from '../../../properties/run/run-record.ts';
import { tasksOf, type Task } from '../../../properties/run/tasks.ts';
import { apart } from './causes/apart.ts';
import { atOnce } from './causes/at-once.ts';
import { betweenReads } from './causes/between-reads.ts';
import { Case, type Cause, type Told } from './causes/case.ts';
import { forgotten } from './causes/forgotten.ts';
import { halfDone } from './causes/half-done.ts';
import { leftOut } from './causes/left-out.ts';
import { named } from './causes/named.ts';
import { outOfOrder } from './causes/out-of-order.ts';
import { overwritten } from './causes/overwritten.ts';
import { repeated } from './causes/repeated.ts';
import { tooLate } from './causes/too-late.ts';
import { expired, passedOver, unheard } from './causes/unseen.ts';
import { vanished } from './causes/vanished.ts';

const finders = [
  atOnce,
  betweenReads,
  overwritten,
  repeated,
  outOfOrder,
  leftOut,
  halfDone,
  vanished,
  expired,
  unheard,
  passedOver,
  tooLate,
  forgotten,
  named,
  apart,
];

/**
 * The steps of the cause, in the order of the run; none if nothing is known.
 * @param until the last step of the violation
 * @param room the number of steps that the story has room for
 */
export function whyOf(record: RunRecord, finding: Finding, until: number, room: number): readonly Told[] {
  const tasks = tasksOf(record).filter(({ from }) => from <= until);
  const isOfCheck = checkOf(record, tasks, until);
  if (isOfCheck === null) return [];
  const known = new Case(record, tasks, finding, isOfCheck);
  const best = strongest(
    finders.map((find) => strongest(find(known).toReversed())).filter((one) => one !== null),
  );
  const told = new Map<string, Told>();
  const steps = best?.tell() ?? [];
  for (const one of [...steps, ...killsAmong(known, steps)].sort((a, b) => b.weight - a.weight)) {
    const key = `${one.step} ${one.order ?? ''}`;
    if (!told.has(key) && one.step <= until && told.size < room) told.set(key, one);
  }
  return [...told.values()].sort((a, b) => a.step - b.step || (a.order ?? 0) - (b.order ?? 0));
}

/** A story has room for this many killed child processes. */
const killsMax = 2;

/** The first child processes that were killed between the steps of a cause, on their hosts. */
function killsAmong(known: Case, told: readonly Told[]): readonly Told[] {
  const steps = told.map(({ step }) => step);
  const hosts = steps.map((step) => known.record.steps.host[step]!);
  return known
    .killsBetween(hosts, Math.min(...steps), Math.max(...steps))
    .slice(0, killsMax)
    .map(({ step, observation }) => ({ step, text: known.tell(observation), weight: 90 }));
}

/** Of equal ones, the first. A finder's last cause comes first: it is closer to the state that the check found. */
function strongest(causes: readonly Cause[]): Cause | null {
  let best: Cause | null = null;
  for (const one of causes) if (one.score > (best?.score ?? 0)) best = one;
  return best;
}

/**
 * The tasks of the check that failed: a function that judges the outcome, or the client's call in which an assertion failed. Null if another property found
 * the violation: it knows its evidence itself.
 */
function checkOf(record: RunRecord, tasks: readonly Task[], until: number): ((task: Task) => boolean) | null {
  const kinds = observationsOf(record, until).map(({ observation: { kind } }) => kind);
  if (kinds.includes('judged')) return ({ isCheck }) => isCheck;
  if (!kinds.includes('exited') && !kinds.includes('threw')) return null;
  const host = record.steps.host[until];
  // An assertion follows the last answer.
  const heardBy = ({ call, requests }: Task): number =>
    call === null
      ? -1
      : Math.max(-1, ...requests.filter(({ asker }) => asker === host).map(({ heard }) => heard));
  let last: Task | null = null;
  for (const task of tasks) if (heardBy(task) > (last === null ? -1 : heardBy(last))) last = task;
  return (task) => last !== null && task.call === last.call;
}
