/**
 * The rule for one request and the work that it starts: a slow step must not change what remains in the end.
 * That work is its jobs, the callbacks that it causes, and its own branches.
 */
import { common, isAmong, isExternalService } from './areas.ts';
import { mayBeVersion } from './bookkeeping.ts';
import { countsIn, readAmong, type Comparison } from './compare.ts';
import type { IsExcepted, Item } from './items.ts';
import { Runs, type Run } from './noise.ts';
import type { Outcome, OwnedStep, StepName } from './outcome.ts';
import type { Roles } from './roles.ts';
import { areasIn, isWrite, type Step } from './steps.ts';
import { dataRows, swappedRows, type Column, type Row } from './table.ts';
import { fieldName } from './view.ts';

export interface OwnWorkFacts {
  readonly roles: Roles;
  readonly isExcepted: IsExcepted;
  /** The text of the request, and its values. */
  readonly requests: readonly string[];
  /** False: other runs tell which differences are noise. */
  readonly needsRepeats: boolean;
}

/**
 * Here every step counts as the request's own or as its job's, unless the idle system sends it too. A job
 * that has lost its race in the survey has steps that the survey has not seen.
 */
export function withAllJobs(outcome: Outcome, { routine, idle, queues }: Roles): Outcome {
  const senders = outcome.steps.flatMap(({ root, sender }) => (root.kind === 'call' ? [sender] : []));
  // A step without a known cause seems to be that of the open request.
  const isOfWorker = ({ root, sender }: Step): boolean =>
    root.kind !== 'call' && senders.length > 0 && (queues.length > 0 || !senders.includes(sender));
  const steps = outcome.steps.flatMap((step): OwnedStep[] => {
    if (step.owner !== 'stray') return [isOfWorker(step) ? { ...step, owner: 'job' } : step];
    return routine.includes(step.name) || idle.includes(step.name) ? [] : [{ ...step, owner: 'job' }];
  });
  return { ...outcome, steps };
}

/**
 * The later steps that meet the data of this one, or that are in flight beside it. Two steps of jobs are no
 * race of the request.
 */
export function laterRivalsOf(
  step: OwnedStep,
  steps: readonly OwnedStep[],
  { queues }: Roles,
): readonly OwnedStep[] {
  const changed = ({ writes, commits }: Step): readonly string[] => [...writes, ...commits];
  const meets = (other: Step): boolean =>
    [
      ...common(changed(step), [...other.reads, ...changed(other)]),
      ...common(changed(other), step.reads),
    ].some((area) => !queues.includes(area) && !isExternalService(area));
  // The request may use their results in the order in which they come.
  const isBeside = (other: OwnedStep): boolean =>
    areInFlightAtOnce(step, other) &&
    steps.indexOf(other) > steps.indexOf(step) &&
    steps.some((later) => later.takenUs > other.answeredUs && later.owner === 0 && isWrite(later));
  const isInSameTransaction = (other: Step): boolean =>
    step.inTransaction === true && other.connection === step.connection;
  return steps.filter(
    (other) =>
      other !== step &&
      other.answeredUs >= step.takenUs &&
      (step.owner === 0 || other.owner === 0) &&
      !isInSameTransaction(other) &&
      (meets(other) || isBeside(other)),
  );
}

/** Steps on one connection get their responses in a fixed order, so those do not count. */
export function areInFlightAtOnce(step: OwnedStep, other: OwnedStep): boolean {
  const beginOf = ({ sentUs, takenUs }: OwnedStep): number => sentUs ?? takenUs;
  const areOwn = step.owner === 0 && other.owner === 0 && step.sender === other.sender;
  return (
    areOwn &&
    step.connection !== other.connection &&
    beginOf(step) <= other.answeredUs &&
    beginOf(other) <= step.answeredUs
  );
}

export function stepAt<S extends Step>(steps: readonly S[], at: StepName | undefined): S | undefined {
  return steps.filter(({ name }) => name === at?.name)[(at?.nth ?? 0) - 1];
}

/** Of two steps with one name, the earlier one has the lower number. So either may be first. */
export function isBeforeIn(
  steps: readonly Step[],
  first: StepName | undefined,
  second: StepName | undefined,
): boolean {
  const earlier = stepAt(steps, first);
  const other = stepAt(steps, second);
  return (
    earlier !== undefined &&
    other !== undefined &&
    (earlier.name === other.name || earlier.answeredUs < other.answeredUs)
  );
}

/**
 * Asks for repeats if it needs them.
 * @param whole the run in which the step is in time
 * @returns rows whose columns are the slow run and that one. Null: they cannot be compared
 */
export function* checkOwnWork(
  delayed: Outcome,
  whole: Outcome,
  { roles, isExcepted, requests, needsRepeats }: OwnWorkFacts,
): Generator<'slow' | 'usual', readonly Row[] | null, Outcome> {
  const runs = new Runs(requests, isExcepted);
  const slow = runs.add(delayed);
  const usual = runs.add(whole);
  const written = areasIn(whole.steps, 'commits');
  const isOfWork = ({ kind, area }: Item): boolean => kind === 'mail' || isAmong(area, written);
  // A sweep or a further statement may finish the work, and then the data is the same.
  const comparison: Comparison = { runs, roles, together: withoutSteps(slow), orders: [] };
  const isCompared = countsIn(comparison, withoutSteps(usual), []);
  const attempts = attemptsIn(slow, usual);
  const counts = (item: Item): boolean =>
    isOfWork(item) &&
    !attempts.has(item.area) &&
    isCompared(item) &&
    !item.isTemporary &&
    !roles.caches.includes(item.area);
  const columnOf = (run: Run): Column => {
    const view = runs.viewOf(run);
    const items = run.items.filter(counts).map((item) => ({
      ...item,
      fields: item.fields.filter(
        (field) => !mayBeVersion(item, field, run.outcome) && !attempts.has(fieldName(item, field)),
      ),
    }));
    return {
      view,
      items: [...readAmong(items, view, roles), ...items.filter(({ kind }) => kind === 'mail')],
    };
  };
  const isSame = (): boolean =>
    new Set([slow, usual].map(columnOf).map(({ view, items }) => view.canonical(items))).size === 1;
  if (isSame()) return [];
  for (const [name, run] of needsRepeats
    ? ([
        ['usual', usual],
        ['slow', slow],
      ] as const)
    : [])
    if (!runs.addRepeat(run, yield name, counts)) return null;
  if (isSame()) return [];
  const rows = dataRows([slow, usual].map(columnOf));
  return rows.length > 0 ? rows : swappedRows(columnOf(slow), columnOf(usual));
}

/**
 * What the further attempts of the slow run explain: tables with a row for each, counts that have risen with
 * them, and fields that only a failure fills. @returns areas, and fields by `fieldName`
 */
function attemptsIn(slow: Run, usual: Run): ReadonlySet<string> {
  const timesOf = ({ outcome }: Run, name: string): number =>
    outcome.steps.filter((step) => step.name === name).length;
  const further = Math.max(
    0,
    ...usual.outcome.steps.map(({ name }) => timesOf(slow, name) - timesOf(usual, name)),
  );
  const addedTo = ({ items }: Run, area: string): number =>
    items.filter((item) => item.kind === 'record' && item.area === area && item.action === 'added').length;
  const valuesOf = ({ items }: Run, name: string): readonly unknown[] =>
    items.flatMap((item) =>
      item.fields.flatMap((field) =>
        fieldName(item, field) === name && field.after != null ? [field.after] : [],
      ),
    );
  const isRisen = (more: number): boolean => more > 0 && more <= further;
  const sumOf = (run: Run, name: string): number =>
    valuesOf(run, name).reduce<number>((sum, value) => sum + Number(value), 0);
  const isOfFailure = (item: Item, name: string): boolean =>
    further > 0 && valuesOf(usual, name).length === 0 && usual.items.some(({ area }) => area === item.area);
  return new Set(
    slow.items.flatMap((item) => [
      ...(isRisen(addedTo(slow, item.area) - addedTo(usual, item.area)) ? [item.area] : []),
      ...item.fields
        .map((field) => fieldName(item, field))
        .filter((name) => isOfFailure(item, name) || isRisen(sumOf(slow, name) - sumOf(usual, name))),
    ]),
  );
}

function withoutSteps(run: Run): Run {
  return { ...run, outcome: { ...run.outcome, steps: [] } };
}
