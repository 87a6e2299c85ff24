/** Finds work that the timers of two replicas have both done. */
import { common, isAmong, shownArea } from './areas.ts';
import type { IsExcepted } from './items.ts';
import { Runs, type Run } from './noise.ts';
import type { Outcome } from './outcome.ts';
import type { Race } from './race.ts';
import { gistOf } from './racing-steps.ts';
import type { Roles } from './roles.ts';
import type { Step } from './steps.ts';
import { dataRows, type Row } from './table.ts';

/**
 * The mails, the POSTs and the new rows that two ticks leave twice.
 * @returns rows whose columns are the two ticks, and one tick
 */
export function doubledByTicks(
  both: Outcome,
  single: Outcome,
  { read, queues }: Roles,
  isExcepted: IsExcepted,
): readonly Row[] {
  const runs = new Runs([], isExcepted);
  const linesOf = (run: Run): Map<string, Run['items'][number][]> => {
    const view = runs.viewOf(run);
    const items = run.items.filter(({ kind, area, action }) =>
      kind === 'record'
        ? action === 'added' && isAmong(area, read) && !queues.includes(area)
        : kind !== 'key',
    );
    return Map.groupBy(items, (item) => view.lineOf(item));
  };
  const [twice = new Map(), once] = [both, single].map((outcome) => runs.add(outcome)).map(linesOf);
  const rows = [...twice].flatMap(([line, items]): Row[] => {
    const [{ kind, name, area }] = items as [Run['items'][number]];
    const usual = once?.get(line)?.length ?? 0;
    const verb = kind === 'record' ? 'added' : 'sent';
    const cells = [items.length, usual].map((count) => `${count} ${verb}`);
    return usual > 0 && items.length > usual
      ? [{ label: name, cells, area, data: shownArea(area), counts: true }]
      : [];
  });
  return rows;
}

/**
 * Whether the timers of two replicas have taken the same work in some run, and have both written the data
 * that differs. The two requests are not to blame then.
 */
export function isOfTicks({ differing, orders }: Race, together: Outcome): boolean {
  const areas = differing.map(({ area }) => area);
  const hasTwins = (steps: readonly Step[], keyOf: (step: Step) => string): boolean =>
    [...Map.groupBy(steps, keyOf).values()].some(
      (alike) => new Set(alike.map(({ sender }) => sender)).size > 1,
    );
  return [together, ...orders].some(({ steps }) => {
    const ticks = steps.filter(({ owner, root }) => typeof owner !== 'number' && root.kind === 'timer');
    const finds = ticks.filter(({ isLookup, hasResult }) => isLookup && hasResult);
    const writes = ticks.filter(({ commits }) => common(commits, areas).length > 0);
    return hasTwins(finds, (step) => `${step.name} ${gistOf(step)}`) && hasTwins(writes, ({ name }) => name);
  });
}

/**
 * The two orders of two ticks differ only in who has done the work. Together the two may share it.
 * @returns as `table.column`
 */
export function fieldsOfReplicas(orders: readonly Outcome[]): readonly string[] {
  const runs = new Runs([], () => false);
  const columns = orders
    .map((outcome) => runs.add(outcome))
    .map((run) => ({ view: runs.viewOf(run), items: run.items }));
  return dataRows(columns).flatMap(({ counts, data }) =>
    counts || !data.includes(' ') ? [] : [data.replace(' ', '.')],
  );
}
