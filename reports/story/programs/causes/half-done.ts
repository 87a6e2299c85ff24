/** A task changed something, and then failed: what it had done stayed, and the rest never came. Or its caller took it for failed, though it was done. */
import type { Request } from '../../../../properties/run/requests.ts';
import { linesMax, placeOf, type Case, type Cause, type TaskWithData, type Told } from './case.ts';
import { beginnings, stoppedHosts } from './two-tasks.ts';
import { Names } from './words.ts';

export function halfDone(known: Case): readonly Cause[] {
  return known.tasks.flatMap((task): Cause[] => {
    const effects = task.requests.filter((one) => known.isEffect(one));
    const failed = failureIn(known, task, effects);
    if (failed === null) return [];
    const concerns = effects.filter((one) => known.isReadFrom(one.server)).length;
    if (concerns === 0) return [];
    const score = 58 + 4 * Math.min(3, concerns) + known.fit(task.begunBy, ...effects);
    return [{ score, tell: () => tellHalf(known, task, effects, failed) }];
  });
}

/** What ended the task early: a request without a good answer, or a crash. */
function failureIn(
  known: Case,
  task: TaskWithData,
  effects: readonly Request[],
): { readonly request: Request } | { readonly crash: Told } | null {
  const [first] = effects;
  if (first === undefined) return null;
  const bad = task.requests.find(
    (one) => one.order >= first.order && (one.heard < 0 || known.statusOf(one) >= 400),
  );
  const crash = known.endOfProcess(task, first.sent, task.begunBy?.answered === -1 ? Infinity : task.to);
  if (crash !== null) {
    const next = known.missingIn(task);
    const text = `${known.tell(crash.observation)}${next === null ? '' : ` before it sent ${next}`}`;
    return { crash: { step: crash.step, text, weight: 100, decides: true } };
  }
  return bad === undefined || known.isLockRequest(bad) ? null : { request: bad };
}

function tellHalf(
  known: Case,
  task: TaskWithData,
  effects: readonly Request[],
  failed: NonNullable<ReturnType<typeof failureIn>>,
): readonly Told[] {
  const names = new Names(known.record, task);
  const told = (request: Request): Told => ({
    ...placeOf(request),
    text: names.told(task, request),
    weight: 95,
  });
  const end: Told =
    'crash' in failed ? failed.crash : { ...told(failed.request), weight: 100, decides: true };
  return [
    end,
    ...effects.filter((one) => !('request' in failed) || one !== failed.request).map(told),
    ...beginnings(known, names, task),
    ...known.tellLines(task.printed.slice(-linesMax)),
    ...endOf(names, task),
    ...stoppedHosts(known, [task], task.to),
  ];
}

/** What the task answered in the end. */
function endOf(names: Names, { begunBy }: TaskWithData): readonly Told[] {
  return begunBy === null || begunBy.answered < 0
    ? []
    : [{ step: begunBy.answered, text: names.gave(begunBy), weight: 85 }];
}
