/** Learns from the baseline run what each area of data and each background step is for. */
import { common, isLog } from './areas.ts';
import type { Owner, Side } from './outcome.ts';
import { type Step, areasIn, lastingCommits, withAll } from './steps.ts';

/** The names of steps that programs send by themselves. */
export interface Background {
  /** They come without any request, as polls do. */
  readonly idle: readonly string[];
  /** Those among them that find or change data even then. They are never the work of a request. */
  readonly routine: readonly string[];
  /** They follow a request, after its response or in another program. */
  readonly jobs: readonly string[];
}

export interface Roles extends Background {
  /** Requests or jobs read these areas. Queues and audit logs are not among them. */
  readonly read: readonly string[];
  /** Requests fill these keys after a miss. */
  readonly caches: readonly string[];
  /** The bookkeeping of queues. */
  readonly queues: readonly string[];
  /** Even a request that only reads, or is refused, writes these: the counters of a rate limiter, for one. */
  readonly incidental: readonly string[];
  /**
   * The names of such writes to tables whose rows other statements update too, as `last_seen` in `users`.
   * Only these writes are left out, and not their tables.
   */
  readonly middleware?: readonly string[];
}

/** A request of the baseline run, with its own steps. */
export interface Seen {
  readonly kind: string;
  readonly steps: readonly Step[];
  readonly status: number;
  readonly isSafe: boolean;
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

/** A pool may lose the context of a request. So a step without a known cause belongs to the open request. */
export function ownerOf({ root, name, takenUs }: Step, sent: readonly Sent[], background: Background): Owner {
  const cause = sent.find(({ call }) => root.kind === 'call' && root.id === call);
  if (cause !== undefined) return cause.side;
  if (background.jobs.includes(name)) return 'job';
  if (root.kind === 'timer' || background.idle.includes(name)) return 'stray';
  return sent.findLast(({ fromUs, toUs }) => fromUs <= takenUs && takenUs <= toUs)?.side ?? 'stray';
}

/** A poll may renew a lock, and still have found nothing. */
export function isEmptyPoll(step: Step, { idle }: Pick<Background, 'idle'>): boolean {
  return (
    idle.includes(step.name) &&
    lastingCommits(step).length === 0 &&
    (!step.hasResult || step.commits.length > 0)
  );
}

/** @param steps of a time without requests */
export function learnBackground(steps: readonly Step[]): Background {
  const idle = withAll(
    [],
    steps.map(({ name }) => name),
  );
  const routine = withAll(
    [],
    steps.flatMap((step) => (isEmptyPoll(step, { idle }) ? [] : [step.name])),
  );
  return { idle, routine, jobs: [] };
}

/**
 * @param idle the steps of a time without requests @param jobs the steps of jobs, one list for each request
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
  const unread = [...queues, ...logsIn(requests)];
  const always = incidentalIn(requests);
  const updated = updatedByRoutes(own, always);
  const middleware = always.flatMap(({ name, commits }) =>
    common(commits, updated).length > 0 ? [name] : [],
  );
  return {
    ...background,
    read: areasIn([...own, ...jobs.flat()], 'reads').filter((area) => !unread.includes(area)),
    caches,
    queues,
    incidental: areasIn(always, 'commits').filter(
      (area) => !caches.includes(area) && !updated.includes(area),
    ),
    ...(middleware.length > 0 && { middleware: withAll([], middleware) }),
  };
}

/**
 * An audit log may be shown, and still only tells of other data. So requests of several kinds add to it, most
 * of them beside that data and without reading the log. None changes an entry.
 */
function logsIn(requests: readonly Seen[]): readonly string[] {
  const all = requests.flatMap(({ steps }) => steps);
  return areasIn(all, 'commits').filter((area) => {
    if (!isLog(area) || all.some(({ reads, writes }) => reads.includes(area) && writes.includes(area)))
      return false;
    const writers = requests.filter(({ steps }) => areasIn(steps, 'commits').includes(area));
    const loggers = writers.filter(
      ({ steps }) => !areasIn(steps, 'commits').every(isLog) && !areasIn(steps, 'reads').includes(area),
    );
    return (
      new Set(loggers.map(({ kind }) => kind)).size >= LOG_KINDS_LEAST && 2 * loggers.length > writers.length
    );
  });
}

/** Middleware writes for requests of several kinds, whatever becomes of them. */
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
 * A login adds a session and a logout deletes it, so only an update shows that a table has data of routes.
 * All commits to one table look alike. So a table that middleware writes in a transaction does not count.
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
 * Workers poll a queue, or take their job from it. A table that requests look up is more than a queue. The
 * keys that one command uses together with a polled one all belong to the queue.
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
  // A job may pass work on, as the relay of an outbox does.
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
 * A request fills a cache after it has missed a key and asked another server. None changes a key that it has
 * hit.
 */
function cachesIn(requests: readonly Seen[]): readonly string[] {
  const filled = new Set<string>();
  const updated = new Set<string>();
  for (const { steps } of requests)
    for (const [i, lookup] of steps.entries())
      for (const { key, area, wasThere } of lookup.isLookup ? lookup.keys : []) {
        const later = steps.slice(i + 1);
        const fill = later.findIndex(({ keys }) =>
          keys.some((one) => one.key === key && one.isChanged && one.isThere),
        );
        if (fill < 0) continue;
        const between = later.slice(0, fill).filter(({ server }) => server !== lookup.server);
        const onlyAsks = between.length > 0 && between.every(({ commits }) => commits.length === 0);
        (!wasThere && onlyAsks ? filled : updated).add(area);
      }
  return [...filled].filter((area) => !updated.has(area));
}
