/** Infers from a route's statements which further tests it needs, such as those for deadlocks. */
import { pairs } from 'd3-array';
import { common } from '../../../../properties/backends/atomic/areas.ts';
import type { Roles } from '../../../../properties/backends/atomic/roles.ts';
import { isInsert, isWrite, type Step } from '../../../../properties/backends/atomic/steps.ts';
import type { Traits } from '../requests/operations.ts';

/** A request that sends nothing for so long waits for a timer, or for a callback. */
const PAUSE_US = 20_000;

/** @param runs the own steps of each request @param hasJobs whether jobs change more than a log */
export function traitsOf(runs: readonly (readonly Step[])[], hasJobs: boolean, roles: Roles): Traits {
  const isOfQueue = ({ writes }: Step): boolean => common(writes, roles.queues).length > 0;
  const [locking = []] = runs
    .map((steps) => lockingSteps(steps).filter((step) => !isOfQueue(step)))
    .sort((a, b) => b.length - a.length);
  const locks = locking.flatMap((step) => (isInsert(step) ? [] : lockedBy(step).slice(0, 1)));
  return {
    hasOwnWork: hasJobs || runs.some((steps) => steps.some(isWrite) && hasBranches(steps)),
    locks,
    mayDeadlock:
      locksTwice(locking) ||
      locking.some((step, i) => step.facts.locks !== undefined && locking.slice(0, i).some(isInsert)),
    secondConnection: runs.map(secondConnectionIn).find((found) => found !== undefined),
    otherConnection: otherConnectionIn(runs),
    counter: runs.map((steps) => counterIn(steps, roles)).find((found) => found !== undefined),
  };
}

/** The statements of transactions that keep a lock. An insert locks the rows that it refers to. */
export function lockingSteps<S extends Step>(steps: readonly S[]): readonly S[] {
  return steps.filter(
    (step) => step.inTransaction === true && (step.writes.length > 0 || step.facts.locks !== undefined),
  );
}

function lockedBy({ writes, reads }: Step): readonly string[] {
  return writes.length > 0 ? writes : reads;
}

/** Whether one statement locks two rows of a table, each in a step of its own. */
function locksTwice(locking: readonly Step[]): boolean {
  const own = locking.filter((step) => !isInsert(step));
  return own.some((step, i) =>
    own
      .slice(0, i)
      .some(
        (earlier) =>
          common(lockedBy(earlier), lockedBy(step)).length > 0 && isWrite(earlier) === isWrite(step),
      ),
  );
}

function hasBranches(steps: readonly Step[]): boolean {
  const sent = steps.toSorted((a, b) => a.takenUs - b.takenUs);
  return pairs(sent).some(
    ([step, next]) => next.takenUs < step.answeredUs || next.takenUs - step.answeredUs > PAUSE_US,
  );
}

export function secondConnectionIn(steps: readonly Step[]): Traits['secondConnection'] {
  const holders = steps.filter(
    (step) => step.inTransaction === true || /advisory_lock\b/.test(step.facts.shape),
  );
  for (const holder of holders) {
    const later = steps.filter(
      ({ sender, server, takenUs }) =>
        sender === holder.sender && server === holder.server && takenUs > holder.answeredUs,
    );
    const next = later.find(({ connection }) => connection === holder.connection);
    const asker = later.find(
      ({ connection, answeredUs }) => connection !== holder.connection && answeredUs < (next?.takenUs ?? 0),
    );
    const first = holders.find(({ connection }) => connection === holder.connection) ?? holder;
    if (asker !== undefined) return { holder: first.name, asker: asker.name };
  }
  return undefined;
}

function otherConnectionIn(runs: readonly (readonly Step[])[]): Traits['otherConnection'] {
  const inTurn = runs
    .map((steps) =>
      pairs(steps.filter(({ facts }) => facts.hasConnectionTransactions === true)).filter(
        ([step, next]) =>
          step.sender === next.sender && step.server === next.server && step.answeredUs < next.takenUs,
      ),
    )
    .filter(({ length }) => length > 0);
  const changes = inTurn.map((all) => all.find(([step, next]) => step.connection !== next.connection));
  const [[holder, asker] = []] = changes;
  if (inTurn.length === 0) return undefined;
  return holder === undefined || asker === undefined || changes.includes(undefined)
    ? null
    : { holder: holder.name, asker: asker.name };
}

/** Pairs leave out keys that expire soon. And a `WATCH` fails only if requests share its connection. */
function counterIn(steps: readonly Step[], { caches, queues }: Roles): string | undefined {
  const hasWatch = steps.some(({ facts }) => facts.bindsConnection === true && facts.blocks !== true);
  for (const [i, read] of steps.entries())
    for (const { key, area } of read.isLookup ? read.keys : []) {
      const write = steps
        .slice(i + 1)
        .find(({ keys }) =>
          keys.some(
            (use) => use.key === key && use.isChanged && use.isThere && (use.isTemporary || hasWatch),
          ),
        );
      if (write !== undefined && !caches.includes(area) && !queues.includes(area))
        return `${read.name}; ${write.name}`;
    }
  return undefined;
}
