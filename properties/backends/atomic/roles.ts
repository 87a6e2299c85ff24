/**
 * Learns from a run without faults or overlapping requests (the baseline run) what the application uses its
 * data for. Two correct runs may differ in a cache, a queue or an audit log, so `atomicCalls()` must
 * recognise those before it compares runs. The rules here look at how data is used, and not at its name.
 *
 * A *step* is one request, statement or command that a program sends. An *area* is a table, a collection, a
 * group of keys or an outside service.
 */
import { common, isAmong } from './areas.ts';
import type { Owner, Side } from './outcome.ts';
import {
  addsToNumber,
  areasIn,
  isInsert,
  lastingCommits,
  namesOfSteps,
  withAll,
  type Step,
} from './steps.ts';

/** The names of the steps that programs send in the background, outside the handling of a request. */
export interface Background {
  /** Steps that are sent even while there are no requests, such as a worker's polls. */
  readonly idle: readonly string[];
  /** The idle steps that find or change data even without requests, as a heartbeat does. */
  readonly routine: readonly string[];
  /** The steps of background jobs. A request causes them, but after its response or in another program. */
  readonly jobs: readonly string[];
}

export interface Roles extends Background {
  /** The areas that some request or job reads, except for queues and audit logs. */
  readonly read: readonly string[];
  /** The groups of keys that requests fill after a cache miss. */
  readonly caches: readonly string[];
  /** The areas in which queues keep their jobs and their own state. */
  readonly queues: readonly string[];
  /** The areas that even a read-only or refused request writes, such as the counters of a rate limiter. */
  readonly incidental: readonly string[];
  /**
   * The names of middleware's writes to tables that routes update, too, such as `last_seen` in `users`. Such
   * a table holds real data, so it cannot be `incidental`, and comparisons ignore only these writes.
   */
  readonly middleware?: readonly string[];
  /** Audit logs, and other areas that only record what happened to other data. Absent: their names decide. */
  readonly logs?: readonly string[];
  /** Counters that requests increment without using the result, such as a count of page views. */
  readonly unusedCounts?: readonly string[];
  /** By area: the fields that are written and never read. The empty name stands for a whole string. */
  readonly unreadFields?: { readonly [area: string]: readonly string[] };
  /** The routes that never worked. They may read any data. */
  readonly unknownReaders?: readonly string[];
}

/** A request of the baseline run, with its own steps. `isSafe` means that it should only read, like a GET. */
export interface Seen {
  readonly kind: string;
  readonly steps: readonly Step[];
  readonly status: number;
  readonly isSafe: boolean;
  /** The body of its response. */
  readonly body?: string;
}

/** A request of a trial. `toUs` is Infinity while it has no response. */
export interface Sent {
  readonly side: Side;
  readonly call: number;
  readonly fromUs: number;
  readonly toUs: number;
}

const TOO_MANY_REQUESTS = 429;
const LOG_KINDS_LEAST = 3;

/**
 * Decides whether a step belongs to one of the trial's requests, to a background job, or to unrelated work
 * (`stray`). A connection pool may lose the asynchronous context that links a step to its request. A step
 * that nothing else accounts for therefore goes to the latest request that was open at the time.
 */
export function ownerOf({ root, name, takenUs }: Step, sent: readonly Sent[], background: Background): Owner {
  const cause = sent.find(({ call }) => root.kind === 'call' && root.id === call);
  if (cause !== undefined) return cause.side;
  if (background.jobs.includes(name)) return 'job';
  if (root.kind === 'timer' || background.idle.includes(name)) return 'stray';
  return sent.findLast(({ fromUs, toUs }) => fromUs <= takenUs && takenUs <= toUs)?.side ?? 'stray';
}

/**
 * Whether a step is a background poll that found no work. A poll that only changed expiring keys counts as
 * empty, because a worker may renew its lock on each poll.
 */
export function isEmptyPoll(step: Step, { idle }: Pick<Background, 'idle'>): boolean {
  return (
    idle.includes(step.name) &&
    lastingCommits(step).length === 0 &&
    (!step.hasResult || step.commits.length > 0)
  );
}

/** @param steps those that the programs sent during a time without requests */
export function learnBackground(steps: readonly Step[]): Background {
  const idle = namesOfSteps(steps);
  const routine = namesOfSteps(steps.filter((step) => !isEmptyPoll(step, { idle })));
  return { idle, routine, jobs: [] };
}

/**
 * @param idle the steps that the programs sent during a time without requests
 * @param jobs the steps of background jobs, in one list for each request that caused them
 */
export function learnRoles(
  requests: readonly Seen[],
  idle: readonly Step[],
  jobs: readonly (readonly Step[])[],
  background: Background,
): Roles {
  const own = requests.flatMap(({ steps }) => steps);
  const queues = queuesIn(own, idle, jobs);
  const caches = cachesIn(requests);
  const always = incidentalIn(requests);
  const logs = logsIn(requests, [...caches, ...queues, ...areasIn(always, 'commits')]);
  const unread = [...queues, ...logs];
  const updated = updatedByRoutes(own, always);
  const middleware = always.flatMap(({ name, commits }) =>
    common(commits, updated).length > 0 ? [name] : [],
  );
  return {
    ...background,
    read: areasIn([...own, ...jobs.flat()], 'reads').filter((area) => !unread.includes(area)),
    caches,
    queues,
    logs,
    unusedCounts: unusedCountsIn(requests, jobs.flat()),
    incidental: areasIn(always, 'commits').filter(
      (area) => !caches.includes(area) && !updated.includes(area),
    ),
    ...(middleware.length > 0 && { middleware: withAll([], middleware) }),
  };
}

/**
 * Finds the audit logs. A route may display such a log, so being unread is not the test. An area is a log if
 * it is only appended to, by at least three kinds of requests, most of which write other data and do not read
 * the log.
 *
 * Two similar things must not count. A ledger is real data, and is recognised because it is summed up, or is
 * always written together with the same table. A list or a stream that no request reads may be the queue
 * of a service outside the scenario.
 * @param plumbing caches, queues and middleware's areas, which do not count as the other data
 */
function logsIn(requests: readonly Seen[], plumbing: readonly string[]): readonly string[] {
  const all = requests.flatMap(({ steps }) => steps);
  const appends = (step: Step): boolean =>
    step.keys.length > 0 ? step.facts.action === 'appends' : step.to === 'database' && isInsert(step);
  const sums = ({ reads, text }: Step, area: string): boolean =>
    reads.includes(area) && /\bsum\s*\(|"\$sum":\s*"/i.test(text);
  const writersOf = (area: string): readonly Seen[] =>
    requests.filter(({ steps }) => areasIn(steps, 'commits').includes(area));
  const areMany = (writers: readonly Seen[]): boolean =>
    new Set(writers.map(({ kind }) => kind)).size >= LOG_KINDS_LEAST;
  const mayBeQueue = (area: string): boolean =>
    all.some(({ keys }) => keys.some((use) => use.area === area)) && !areasIn(all, 'reads').includes(area);
  const candidates = areasIn(all, 'commits').filter(
    (area) =>
      !mayBeQueue(area) &&
      all.every((step) => (step.writes.includes(area) ? appends(step) : !sums(step, area))) &&
      areMany(writersOf(area)),
  );
  const dataOf = ({ steps }: Seen): readonly string[] =>
    areasIn(steps, 'commits').filter((area) => !candidates.includes(area) && !plumbing.includes(area));
  return candidates.filter((area) => {
    const writers = writersOf(area);
    const loggers = writers.filter(
      (seen) => dataOf(seen).length > 0 && !areasIn(seen.steps, 'reads').includes(area),
    );
    const beside = loggers.map(dataOf);
    return areMany(loggers) && 2 * loggers.length > writers.length && beside.reduce(common).length === 0;
  });
}

/**
 * Finds the counters that are incremented but never used. An increment such as `INCR views` returns the new
 * number, so it counts as a read at first. The counter is unused if that number appears in no response and no
 * later step, cannot have changed which steps the request took, and is read by nothing else.
 */
function unusedCountsIn(requests: readonly Seen[], jobs: readonly Step[]): readonly string[] {
  const numbersIn = (texts: readonly unknown[]): readonly number[] =>
    (JSON.stringify(texts).match(/\b\d+\b/g) ?? []).map(Number);
  const pathOf = ({ status, steps }: Seen): string => [status >= 400, ...namesOfSteps(steps)].join();
  const uses = requests.flatMap((seen) => {
    const mayDecide = requests.some((other) => other.kind === seen.kind && pathOf(other) !== pathOf(seen));
    return seen.steps.map((step, i) => {
      const results = [...numbersIn(step.rows), ...step.keys.map(({ before }) => Number(before) + 1 || NaN)];
      const later = numbersIn([seen.body, seen.steps.slice(i + 1).map(({ text, values }) => [text, values])]);
      // If the result is not a plain number, assume that any later number may have come from it.
      const goesOn = results.some((result) =>
        Number.isNaN(result) ? later.length > 0 : later.includes(result),
      );
      const hasCondition = step.facts.action === 'script' || /\bwhere\b.*[<>]|"\$[lg]te?"/is.test(step.text);
      const isIncrement = step.writes.length > 0 && step.hasResult && addsToNumber(step) && !hasCondition;
      return { step, isRead: !isIncrement || (mayDecide && results.length > 0), goesOn };
    });
  });
  // A small result may appear later by chance, so that counts as a use only in at least half of the runs of a
  // step.
  const read = [...Map.groupBy(uses, ({ step }) => step.name).values()]
    .filter(
      (alike) =>
        alike.some(({ isRead }) => isRead) || 2 * alike.filter(({ goesOn }) => goesOn).length >= alike.length,
    )
    .flatMap((alike) => alike.map(({ step }) => step));
  const used = areasIn([...read, ...jobs], 'reads');
  const steps = uses.map(({ step }) => step);
  return common(areasIn(steps, 'reads'), areasIn(steps, 'commits')).filter((area) => !isAmong(area, used));
}

/**
 * Finds the writes of middleware, such as a rate limiter. They are the writes of a read-only or refused
 * request that another kind of request makes, too. All steps of a request that got status 429 count as well.
 */
function incidentalIn(requests: readonly Seen[]): readonly Step[] {
  const isShared = (name: string, kind: string): boolean =>
    requests.some((other) => other.kind !== kind && other.steps.some((step) => step.name === name));
  return requests.flatMap(({ kind, steps, status, isSafe }) => {
    if (status === TOO_MANY_REQUESTS) return steps;
    if (!isSafe && (status < 400 || status >= 500)) return [];
    return steps.filter(({ name, commits }) => commits.length > 0 && isShared(name, kind));
  });
}

/**
 * Finds the tables that routes update, apart from the middleware's own writes. Inserts and deletes prove
 * nothing, because a login and a logout make them in a table of sessions, too.
 *
 * A table that middleware writes in a transaction is left out. All commits to one table have the same name,
 * so the middleware's commit could not be distinguished from a route's.
 */
function updatedByRoutes(steps: readonly Step[], ofMiddleware: readonly Step[]): readonly string[] {
  const isUpdate = ({ facts, keys, reads, writes }: Step): boolean =>
    keys.length === 0 && /^(update|findAndModify)/i.test(facts.name) && common(writes, reads).length > 0;
  const updates = steps.filter(
    (step) => isUpdate(step) && !ofMiddleware.some(({ name }) => name === step.name),
  );
  const inTransactions = areasIn(
    ofMiddleware.filter(({ writes }) => writes.length === 0),
    'commits',
  );
  return areasIn(updates, 'writes').filter((area) => !inTransactions.includes(area));
}

/**
 * Finds the areas of job queues. A key is a queue if requests or jobs write it and a worker blocks on it, as
 * with `BRPOP`. A polled area is a queue if requests write it and jobs change it, unless requests also look
 * it up, as they would with an `orders` table. Keys with a queue's prefix that a worker's command uses
 * together with that queue belong to it, too.
 */
function queuesIn(
  own: readonly Step[],
  idle: readonly Step[],
  jobs: readonly (readonly Step[])[],
): readonly string[] {
  const written = areasIn(own, 'commits');
  const takes = jobs.flatMap((steps) => steps.filter(({ blocks }, i) => i === 0 || blocks));
  const polled = common(written, areasIn([...idle, ...takes], 'reads'));
  const lookedUp = areasIn(
    own.filter(({ isLookup }) => isLookup),
    'reads',
  );
  const ofJobs = jobs.flat();
  const changedByJobs = areasIn(ofJobs, 'commits');
  const keysOf = (step: Step): readonly string[] => step.keys.map(({ area }) => area);
  // A job may fill a queue, too, as the relay of an outbox does.
  const awaited = common(
    withAll(written, changedByJobs),
    [...idle, ...takes].filter(({ blocks }) => blocks).flatMap(keysOf),
  );
  const queues = withAll(
    awaited,
    polled.filter((area) => changedByJobs.includes(area) && !lookedUp.includes(area)),
  );
  const beside = [...ofJobs, ...idle].map(keysOf).filter((areas) => common(areas, queues).length > 0);
  const prefixOf = (area: string): string => area.replace(/:.*/s, '');
  const prefixes = queues.map(prefixOf);
  return withAll(
    queues,
    beside.flat().filter((area) => prefixes.includes(prefixOf(area))),
  );
}

/**
 * Finds the groups of keys that are caches. The pattern is that a request misses a key, only reads from
 * another server, and then sets the key. A group is no cache if any request looks up one of its keys and then
 * sets it in another way, for example after a hit.
 */
function cachesIn(requests: readonly Seen[]): readonly string[] {
  const filled = new Set<string>();
  const updated = new Set<string>();
  for (const { steps } of requests)
    for (const [i, lookup] of steps.entries())
      for (const { key, area, wasThere } of lookup.isLookup ? lookup.keys : []) {
        const later = steps.slice(i + 1);
        const fill = later.findIndex(({ keys }) =>
          keys.some((use) => use.key === key && use.isChanged && use.isThere),
        );
        if (fill < 0) continue;
        const between = later.slice(0, fill).filter(({ server }) => server !== lookup.server);
        const onlyAsks = between.length > 0 && between.every(({ commits }) => commits.length === 0);
        (!wasThere && onlyAsks ? filled : updated).add(area);
      }
  return [...filled].filter((area) => !updated.has(area));
}
