/**
 * A queue runs its next task when another one ends, and so in the context of that one. The task belongs to
 * the caller who still waits for the queue's promise, at the line on which the task's function begins. A
 * function that stands elsewhere is known as a task after the queue has run it within the call of that line.
 */
import type { Guest } from '../program/guest.ts';
import { perBoot } from '../program/per-boot.ts';
import { currentCallback } from './lines.ts';
import type { Made } from './made.ts';
import { driversOf, openPromises } from './made.ts';
import { contexts, recordedCause } from './tracing.ts';

/** A call may span this many lines before its callback begins. */
const LINES_APART = 2;

const started = new WeakSet<Made>();
/** Pairs of a line that calls a queue, and the first line of its task. */
const tasksOf = perBoot(() => new Set<string>());

/** Corrects the context if a package has called the program's function for somebody else. */
export function enterQueuedTask(guest: Guest): void {
  const drivers = driversOf(guest);
  const open = [...openPromises(guest)].filter(
    ({ maker, place }) => place !== '' && !drivers.has(maker!.owner),
  );
  if (open.every((one) => started.has(one))) return;
  const callback = currentCallback(guest);
  if (callback === null) return;
  const tasks = tasksOf(guest);
  tasks.add(`${callback.calledAt} ${callback.start}`);
  const waiting = open.filter(
    ({ maker, place }) =>
      maker!.owner === callback.caller &&
      (isAbove(place, callback.start) || tasks.has(`${place} ${callback.start}`)),
  );
  const cause = recordedCause(guest);
  const task = waiting.find((one) => one.cause === cause) ?? waiting.find((one) => !started.has(one));
  if (task === undefined) return;
  started.add(task);
  if (task.cause !== cause) contexts.enterWith({ request: contexts.getStore()?.request, cause: task.cause });
}

function isAbove(call: string, start: string): boolean {
  const [file, line] = [start.replace(/\d+$/, ''), Number(/\d+$/.exec(start)![0])];
  const apart = line - Number(call.slice(file.length));
  return call.startsWith(file) && apart >= 0 && apart <= LINES_APART;
}
