/** Chooses the steps, such as SQL statements, at which a race test pauses a request or injects a fault. */
import { partsOf, pushesOf } from '../../../../properties/backends/atomic/all-or-nothing.ts';
import { common, isAmong } from '../../../../properties/backends/atomic/areas.ts';
import type { Outcome, OwnedStep, StepName } from '../../../../properties/backends/atomic/outcome.ts';
import { causedSteps, nameIn } from '../../../../properties/backends/atomic/outcome.ts';
import type { Roles } from '../../../../properties/backends/atomic/roles.ts';
import { areasIn, isWrite, type Step } from '../../../../properties/backends/atomic/steps.ts';
import type { Hold } from '../plan/trial.ts';
import type { StepFault } from '../world/moves.ts';

export interface HeldRequest {
  readonly hold: Hold;
  /**
   * False: nothing before it meets the other request's data. Then only the memory of one replica can race.
   */
  readonly meetsData: boolean;
}

/**
 * One hold before each write, and one where a worker takes the job. Two holds do the same if no step between
 * them meets the other request, so only the first of them counts as meeting data.
 * @param others the steps of the other request in both orders
 * @param isAnywhere a hold also goes before each read, because a write to memory is no step
 */
export function holdsOf(
  steps: readonly OwnedStep[],
  others: readonly Step[],
  roles: Roles,
  isAnywhere: boolean,
): readonly HeldRequest[] {
  const isData = (area: string): boolean => !roles.queues.includes(area) && isAmong(area, roles.read);
  const read = areasIn(others, 'reads').filter(isData);
  const written = areasIn(others, 'writes').filter(isData);
  const meets = ({ reads, writes, commits }: Step): boolean =>
    common(reads, written).length + common([...writes, ...commits], [...read, ...written]).length > 0;
  const stepBefore = (step: OwnedStep): OwnedStep | undefined =>
    steps.slice(0, steps.indexOf(step)).findLast(({ answeredUs }) => answeredUs <= step.takenUs);
  const take = steps.find(({ owner }) => owner === 'job');
  const writes = steps.filter(
    (step) =>
      isWrite(step) &&
      (step.owner !== 'job' ||
        step.writes.some((area) => !roles.queues.includes(area)) ||
        step.writes.length === 0),
  );
  const wanted = new Set([take, ...writes.filter((step) => step !== take).map(stepBefore)]);
  const holds: HeldRequest[] = [];
  let hasMet = false;
  for (const step of steps) {
    if (step.canStop)
      holds.push({ hold: { ...nameIn(steps, step), isInside: true }, meetsData: meets(step) });
    hasMet ||= meets(step) || step === take;
    if (!isAnywhere && !wanted.has(step)) continue;
    holds.push({ hold: nameIn(steps, step), meetsData: hasMet });
    hasMet = false;
  }
  return holds.toSorted((a, b) => Number(b.meetsData) - Number(a.meetsData));
}

interface AimedFault {
  readonly fault: StepFault | 'halt';
  readonly at: StepName;
}

/** A halt after each commit but the last. Then a lost response or a failing stub at each step. */
export function faultsOf(whole: Outcome, roles: Roles): readonly AimedFault[] {
  const steps = causedSteps(whole);
  const commits = steps.filter((step) => partsOf(step, roles).length + pushesOf(step, roles).length > 0);
  const hasMail = whole.changes.some(({ kind }) => kind === 'mail');
  const first = steps.findIndex(isWrite);
  const last = steps.findLastIndex((step) => commits.includes(step));
  const between = first < 0 ? [] : steps.slice(first, hasMail ? undefined : last + 1);
  const at = (fault: AimedFault['fault'], some: readonly Step[]): readonly AimedFault[] =>
    some.map((step) => ({ fault, at: nameIn(steps, step) }));
  return [
    ...at('halt', hasMail ? commits : commits.slice(0, -1)),
    ...at(
      'stub-error',
      between.filter(({ to }) => to === 'outside'),
    ),
    ...at('lost-answer', between),
  ];
}
