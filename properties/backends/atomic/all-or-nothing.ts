/**
 * The rule for one request that a fault has hit: no part of its writes may remain, unless something has
 * finished, undone or marked it.
 */
import { assert } from '../../../core/assert.ts';
import { common, isAmong, isExternalService } from './areas.ts';
import { isLog, isUnusedCount, onlyTells } from './bookkeeping.ts';
import { identityOf, numbersItems, risingIn } from './counters.ts';
import type { IsExcepted, Item } from './items.ts';
import { Runs, type Run } from './noise.ts';
import { causedSteps, nameIn, type Outcome, type OwnedStep } from './outcome.ts';
import type { Roles } from './roles.ts';
import { addsToNumber, areasIn, isInsert, lastingCommits, pushedAreas, type Step } from './steps.ts';
import { dataRows, type Column, type Row } from './table.ts';
import { writeOnlyUnread } from './unread-fields.ts';

export interface PartFacts {
  readonly roles: Roles;
  readonly isExcepted: IsExcepted;
  /** The areas that such a request always writes. Other writes are optional. */
  readonly usual: readonly string[];
  /** The text of the request, and its values. */
  readonly requests?: readonly string[];
}

export interface HalfDone {
  /** `read`, `unread`: whether requests read a part that remains or is missing. `mail`: only mails differ. */
  readonly differs: 'read' | 'unread' | 'mail';
  /** It is the part that remains which no request reads. */
  readonly isRestUnread?: boolean;
  /** The last write that remains, and the first that is missing. */
  readonly done: Step;
  readonly missing: Step | null;
  /** The missing commits that do harm. */
  readonly lost: readonly Step[];
  /** Their columns are the run with the fault, no run, and the run without the fault. */
  readonly rows: readonly Row[];
  /** All steps of the request without the fault. */
  readonly steps: readonly Step[];
}

/** The areas of a step's commit that are parts of the work of its request. */
export function partsOf(step: Step, roles: Roles): readonly string[] {
  return withoutPlumbing(lastingCommits(step), step, roles);
}

/** The lists and streams in which a step may queue a job. Its worker may be outside of the scenario. */
export function pushesOf(step: Step, roles: Roles): readonly string[] {
  return withoutPlumbing(pushedAreas(step), step, roles);
}

function withoutPlumbing(
  areas: readonly string[],
  step: Step,
  { caches, incidental, middleware }: Roles,
): readonly string[] {
  if (middleware?.includes(step.name) === true) return [];
  return areas.filter((area) => !caches.includes(area) && !incidental.includes(area));
}

/** @param whole the same request without a fault */
export function checkHalfDone(broken: Outcome, whole: Outcome, facts: PartFacts): HalfDone | null {
  const { roles, isExcepted, usual, requests = [] } = facts;
  const runs = new Runs([], isExcepted);
  const brokenRun = runs.add(broken);
  const wholeRun = runs.add(whole);
  const parts = causedSteps(whole).flatMap((step) => partsOf(step, roles));
  const lacking = stepsLacking(broken, whole);
  // A job is lost even if its list expires. What remains in such a list may be the mark of a rate limiter.
  const lostPushes = lacking.flatMap((step) => pushesOf(step, roles));
  const isPart = (item: Item): boolean =>
    item.kind === 'mail' ||
    (!roles.queues.includes(item.area) &&
      (item.isTemporary ? lostPushes.includes(item.area) : isAmong(item.area, parts)));
  const columnOf = (run: Run): Column => {
    const view = runs.viewOf(run);
    return { view, items: run.items.filter((item) => isPart(item) && view.tells(item)) };
  };
  const withFault = columnOf(brokenRun);
  const withoutFault = columnOf(wholeRun);
  const left = withFault.items;
  const wanted = withoutFault.items;
  const unseenQueues = queuesOfUnseenWork(whole, facts);
  const areasOf = (step: Step): readonly string[] =>
    common(common([...partsOf(step, roles), ...pushesOf(step, roles)], usual), [
      ...wanted.map(({ area }) => area),
      // Once the job is in its queue, it is the worker's task.
      ...(common(areasIn(broken.steps, 'commits'), unseenQueues).length > 0 ? [] : unseenQueues),
    ]);
  const missing = lacking.filter((step) => areasOf(step).length > 0);
  const remains = lastingAreas(left, wanted, whole, facts);
  const done = causedSteps(broken).findLast((step) => common(partsOf(step, roles), remains).length > 0);
  if (broken.hit === null || done === undefined) return null;
  const missingAreas = missing.flatMap(areasOf);
  const before = { ...withFault, items: [] };
  const rows = dataRows([withFault, before, withoutFault]);
  const [firstMissing] = missing;
  if (firstMissing === undefined) {
    const [sent, due] = [left, wanted].map((items) => items.filter(({ kind }) => kind === 'mail').length);
    return sent === due
      ? null
      : { differs: 'mail', done: writeOf(done, broken), missing: null, lost: [], rows, steps: whole.steps };
  }
  if (isHandled(broken, whole, { remains, missing: missingAreas }, roles)) return null;
  const queues = [...unseenQueues, ...common(lostPushes, missingAreas)];
  const isRead = (area: string): boolean =>
    isExternalService(area) || isAmong(area, roles.read) || queues.includes(area);
  // A set counts even if it only repeats values of other data, because a job for a service outside of the
  // scenario looks just like that: `SADD to-register ann` after `SET name:ann 1`. Such a row that nobody
  // reads does not count, because it looks just like a line of an audit table.
  const counts = (item: Item): boolean =>
    isRead(item.area) || (item.kind === 'key' && !isLog(item.area, roles))
      ? !isUnusedCount(item, whole, roles)
      : !onlyTells(item, wholeRun, requests, roles);
  const isData = (area: string): boolean =>
    queues.includes(area) || wanted.some((item) => item.area === area && counts(item));
  const missingWrites = missing.flatMap((step) => writesOf(step, whole));
  const lacksOnlyUnread = (area: string): boolean =>
    rowsIn(left, area) === rowsIn(wanted, area) && writeOnlyUnread(missingWrites, area, roles);
  // A charge of which the program has stored nothing at all does harm, whoever reads its record.
  const isUnrecorded = remains.every(isExternalService);
  const matters = missingAreas.filter((area) => isData(area) && (isUnrecorded || !lacksOnlyUnread(area)));
  // A copy that nothing reads may be written before its original. A lost job or charge is no such original.
  const mayBeOriginal = (area: string): boolean =>
    isAmong(area, roles.read) &&
    !queues.includes(area) &&
    wanted.every((item) => item.area !== area || !mayBeWork(item));
  const isUnreadCopy = (area: string): boolean =>
    !isRead(area) &&
    matters.every(mayBeOriginal) &&
    writeOnlyUnread(causedSteps(broken), area, roles) &&
    wanted.every((item) => item.area !== area || onlyTells(item, wholeRun, requests, roles));
  const isRestUnread = matters.length > 0 && remains.every((area) => !isData(area) || isUnreadCopy(area));
  const isHarmful = matters.length > 0 && !isRestUnread && [...matters, ...remains].some(isRead);
  const lost = missing.filter((step) => common(areasOf(step), matters).length > 0);
  const [first = firstMissing] = lost;
  return {
    differs: isHarmful ? 'read' : 'unread',
    ...(isRestUnread && { isRestUnread }),
    done: writeOf(done, broken),
    missing: writeOf(first, whole),
    lost,
    rows,
    steps: whole.steps,
  };
}

/** How many rows were added to an area, or removed from it. */
function rowsIn(items: readonly Item[], area: string): number {
  return items.filter((item) => item.area === area && item.kind === 'record' && item.action !== 'changed')
    .length;
}

/** Whether it is a request to an outside service, or a key with items, which may be jobs. */
function mayBeWork({ kind, fields }: Item): boolean {
  return kind === 'request' || (kind === 'key' && fields.some(({ after }) => Array.isArray(after)));
}

/**
 * A worker empties its queue, so a lost job mostly shows in the writes or the mails of that job. If the job
 * has none that we see, only the missing write to the queue shows the loss.
 * @returns the keys in which the request queues such a job
 */
function queuesOfUnseenWork(whole: Outcome, { roles, usual }: PartFacts): readonly string[] {
  const own = causedSteps(whole).filter(({ owner }) => owner !== 'job');
  const known = [...areasIn(own, 'commits'), ...roles.queues];
  const areas = [...usual, ...areasIn(causedSteps(whole), 'commits')];
  if (areas.some((area) => !known.includes(area)) || whole.changes.some(({ kind }) => kind === 'mail'))
    return [];
  const commands = own.filter(({ keys }) => keys.length > 0);
  return common(areasIn(commands, 'commits'), roles.queues);
}

/** The areas in which a part remains. A log, a gap in a counter and an optional write are no parts. */
function lastingAreas(
  left: readonly Item[],
  wanted: readonly Item[],
  { steps }: Outcome,
  { roles, usual, requests = [] }: PartFacts,
): readonly string[] {
  const numbering = risingIn(wanted).filter((counter) => numbersItems(counter, wanted, requests));
  // A request looks for a counter before it makes one. A new row with the version 1 is no counter.
  const isLookedFor = ({ area }: Item): boolean =>
    steps
      .filter(({ reads, writes }) => [...reads, ...writes].includes(area))
      .slice(0, 1)
      .every((step) => !isInsert(step));
  // A new key with the value 1 may be a mere mark, as after `SET name 1 NX`.
  const isCounted = ({ area }: Item): boolean =>
    steps.some(
      (step) =>
        step.reads.includes(area) && (step.isLookup || addsToNumber(step) || step.facts.action === 'script'),
    );
  const counters = wanted.filter(
    (item) =>
      numbering.some(({ identity }) => identity === identityOf(item)) &&
      (item.action !== 'added' || (item.kind === 'key' ? isCounted(item) : isLookedFor(item))),
  );
  // The first request makes the counter, with another id in each run.
  const isCounter = (item: Item): boolean =>
    counters.some((counter) =>
      counter.action === 'added' ? counter.area === item.area : identityOf(counter) === identityOf(item),
    );
  return left
    .filter((item) => item.kind !== 'mail' && !isCounter(item))
    .map(({ area }) => area)
    .filter((area) => isAmong(area, usual) && !(isLog(area, roles) && !isAmong(area, roles.read)));
}

/** A `COMMIT` means little to a reader, so a finding shows the first write of its transaction. */
function writeOf(commit: Step, outcome: Outcome): Step {
  return writesOf(commit, outcome)[0] ?? commit;
}

/** The writes that a step commits. */
function writesOf(commit: Step, { steps }: Outcome): readonly Step[] {
  if (commit.writes.length > 0) return [commit];
  const own = steps.filter(
    ({ sender, answeredUs }) => sender === commit.sender && answeredUs < commit.answeredUs,
  );
  const since = own.slice(
    own.findLastIndex(({ commits, server }) => commits.length > 0 && server === commit.server) + 1,
  );
  return since.filter(({ writes }) => common(writes, commit.commits).length > 0);
}

function stepsLacking(broken: Outcome, whole: Outcome): readonly Step[] {
  const commitsOf = (outcome: Outcome): readonly Step[] =>
    causedSteps(outcome).filter(({ commits }) => commits.length > 0);
  const made = commitsOf(broken);
  const due = commitsOf(whole);
  return due.filter((step) => nameIn(due, step).nth > made.filter(({ name }) => name === step.name).length);
}

/**
 * Any write after the fault may be a refund, a mark for later, or a sweep. The usual work of a job and
 * routine writes count only in the areas of the request. So does a write of a start-up, unless the program
 * has found the request's data.
 */
function isHandled(
  broken: Outcome,
  whole: Outcome,
  { remains, missing }: { readonly remains: readonly string[]; readonly missing: readonly string[] },
  roles: Roles,
): boolean {
  const { hit } = broken;
  assert(hit !== null, 'a fault has hit the request');
  const usual = new Set(whole.steps.map(({ name }) => name));
  const written = areasIn(causedSteps(broken), 'commits');
  const hasFoundData = broken.steps.some(
    ({ owner, takenUs, hasResult, reads }) =>
      owner === 'stray' && takenUs > hit.answeredUs && hasResult && common(reads, written).length > 0,
  );
  const isUnrelated = ({ name, root }: Step): boolean =>
    roles.routine.includes(name) || (root.kind === 'boot' && !hasFoundData);
  const handles = (step: OwnedStep): boolean => {
    const parts = partsOf(step, roles);
    if (parts.length === 0 || step.takenUs <= hit.answeredUs) return false;
    if (step.owner === 'stray')
      return !isUnrelated(step) || common(parts, [...remains, ...missing]).length > 0;
    if (step.owner !== 'job' || hit.owner === 'job' || !usual.has(step.name)) return true;
    return common(parts, missing).length > 0;
  };
  return broken.steps.some(handles);
}
