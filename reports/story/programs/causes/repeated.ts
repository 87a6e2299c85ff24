/** The same thing was done twice. */
import { wholeText, type Request } from '../../../../properties/run/requests.ts';
import { linesMax, placeOf, type Case, type Cause, type TaskWithData, type Told } from './case.ts';
import { beginnings, stoppedHosts, twoTasks } from './two-tasks.ts';
import { Names } from './words.ts';

interface Done {
  readonly task: TaskWithData;
  readonly request: Request;
}

/** What is done more often than this with the same words is a habit. */
const timesMax = 6;

/** Requests that make something new. */
const creates = /^(POST|INSERT|[LR]PUSH|XADD|PUBLISH)\b/i;

export function repeated(known: Case): readonly Cause[] {
  const byWords = new Map<string, Done[]>();
  for (const task of known.tasks)
    for (const request of task.requests) {
      if (!known.isEffect(request) || isRefused(known, request) || !counts(known, task, request)) continue;
      const words = `${request.server} ${wholeText(request)}`;
      const same = byWords.get(words);
      if (same === undefined) byWords.set(words, [{ task, request }]);
      else same.push({ task, request });
    }
  return [...byWords].flatMap(([words, [first, second, ...more]]): Cause[] => {
    if (first === undefined || second === undefined || more.length > timesMax - 2) return [];
    // Two accounts may well get the same amount. A new thing with the same values, however, was hardly meant twice.
    const { call } = first.task;
    const isSame = first.task === second.task || (call !== null && call === second.task.call);
    // Clients may well ask for the same thing again.
    const isAsked = first.request.cause.startsWith('call ');
    const isNew = !isAsked && creates.test(first.request.text) && /\d/.test(words.slice(words.indexOf(' ')));
    if (!isSame && !(isNew && (wereAtOnce(first, second) || first.task.begunBy === null))) return [];
    const isRead = known.readByCheck.some(({ request }) => request.server === second.request.server);
    const score = 75 + (isRead ? 20 : 0) + known.fit(first.request, first.task.begunBy);
    return [{ score, tell: () => tellTwice(known, first, second) }];
  });
}

/** The server says that it has not done it: the request was wrong, or there was too much to do. */
function isRefused(known: Case, request: Request): boolean {
  const status = known.statusOf(request);
  return (status >= 400 && status < 500) || status === 503;
}

/** Whether doing it twice has another result than doing it once. */
function counts(known: Case, { accesses }: TaskWithData, request: Request): boolean {
  return !accesses.some((one) => one.request === request && (known.isLock(one) || one.replaces));
}

function tellTwice(known: Case, first: Done, second: Done): readonly Told[] {
  const names = new Names(known.record, ...new Set([first.task, second.task]));
  const until = second.request.taken;
  const told = ({ task, request }: Done): Told => ({
    ...placeOf(request),
    text: names.told(task, request),
    weight: 99,
  });
  const again = {
    ...told(second),
    text: `${names.told(second.task, second.request)}. This was the second time`,
  };
  if (first.task === second.task)
    return [
      { ...told(first), decides: true },
      again,
      ...beginnings(known, names, first.task),
      ...linesBetween(known, first, second),
      ...stoppedHosts(known, [first.task], until),
      ...crashOfServer(known, first.request, until),
    ];
  const { begunBy, to } = first.task;
  const wasOpen = begunBy === null ? to < until : begunBy.answered < 0;
  const crash = wasOpen ? known.endOfProcess(first.task, first.request.sent, until) : null;
  const isTold = (request: Request): boolean => request === first.request || request === second.request;
  const others = twoTasks(known, names, first.task, second.task, until, isTold);
  if (crash !== null) {
    const next = known.missingIn(first.task);
    const before = next === null ? 'before it was done' : `before it sent ${next}`;
    const text = `${known.tell(crash.observation)} ${before}`;
    return [told(first), again, { step: crash.step, text, weight: 100, decides: true }, ...others];
  }
  const isDecided = others.some(({ decides }) => decides === true);
  return [told(first), isDecided ? again : { ...again, decides: true }, ...others];
}

/** The crash that explains why a request got no answer. */
function crashOfServer(known: Case, { server, taken, heard }: Request, until: number): readonly Told[] {
  const crash = heard < 0 ? known.crashBetween(server, taken, until) : null;
  return crash === null ? [] : [{ step: crash.step, text: known.tell(crash.observation), weight: 50 }];
}

/** What programs printed between the two, for example why it was done again. */
function linesBetween(known: Case, { task, request }: Done, second: Done): readonly Told[] {
  const between = task.printed.filter(({ step }) => step > request.taken && step <= second.request.taken);
  return known.tellLines(between.slice(-linesMax));
}

/** One task after another may do the same on purpose. */
function wereAtOnce({ task: first }: Done, { task: second }: Done): boolean {
  return first.to >= second.from || first.begunBy?.answered === -1;
}
