/**
 * Finds the strings, the fields of hashes and documents, and the columns that programs write and never read.
 * A field `bytes` may be mere statistics, although requests read `balance` in the same hash.
 */
import { nameOfKey } from '../../../core/text/shapes.ts';
import { common, isAmong } from './areas.ts';
import { accessesTo, accessOfStatement, ALL_FIELDS, columnOf } from './field-access.ts';
import type { Item } from './items.ts';
import type { Roles, Seen } from './roles.ts';
import { areasIn, type Step } from './steps.ts';

/** @param background the steps of jobs, timers and start-ups */
export function unreadFieldsIn(
  requests: readonly Seen[],
  background: readonly Step[],
): NonNullable<Roles['unreadFields']> {
  const steps = [...requests.flatMap((seen) => seen.steps), ...background].filter(
    ({ to }) => to === 'database',
  );
  const areas = areasIn(steps, 'writes');
  // A query that names no written table may read one through a view. SCAN reads the names of all keys.
  const indirect = steps.filter(({ isLookup, reads, facts }) =>
    facts.syntax === 'sql' ? isLookup && common(reads, areas).length === 0 : /^(KEYS|SCAN)$/.test(facts.name),
  );
  const entries = areas.flatMap((area) => {
    const writers = steps.filter(({ writes }) => writes.includes(area));
    const written = new Set(writers.flatMap((step) => fieldsWrittenBy(step, area)));
    if (written.size === 0) return [];
    const read = new Set([
      ...steps.flatMap((step) => fieldsReadBy(step, area)),
      ...indirect.filter(({ server }) => server === writers[0]?.server).flatMap(fieldsReadIndirectly),
      ...usedResultsIn(requests, area),
    ]);
    // In `HINCRBY balances ann 5`, the field is data. A request that reads that of Bob can read Ann's, too.
    const varying = varyingFieldsIn(requests, area);
    const alike = varying.some((field) => read.has(field)) ? varying : [];
    const unread = [...written].filter((field) => !read.has(field) && !alike.includes(field));
    return read.has(ALL_FIELDS) || unread.length === 0 ? [] : [[area, unread] as const];
  });
  return Object.fromEntries(entries);
}

/** Whether all that these steps write in an area are fields that nothing reads. */
export function writeOnlyUnread(steps: readonly Step[], area: string, { unreadFields = {} }: Roles): boolean {
  const written = steps
    .filter(({ writes }) => writes.includes(area))
    .map((step) => fieldsWrittenBy(step, area));
  const areUnread = (fields: readonly string[]): boolean =>
    fields.length > 0 && fields.every((field) => unreadFields[area]?.includes(field));
  return written.length > 0 && written.every(areUnread);
}

export function isUnreadField(
  { area, kind }: Pick<Item, 'area' | 'kind'>,
  path: string,
  { unreadFields = {} }: Roles,
): boolean {
  return unreadFields[area]?.includes(withoutIds(kind === 'key' ? path : columnOf(path))) === true;
}

/** Trials make up new ids, so `seen:c1x7` must match `seen:c1x9001`. */
function withoutIds(field: string): string {
  return /\d/.test(field) ? nameOfKey(field).replaceAll('*', '<id>') : field;
}

function fieldsWrittenBy(step: Step, area: string): readonly string[] {
  return step.writes.includes(area)
    ? accessesTo(area, step).flatMap(({ written }) => written.map(withoutIds))
    : [];
}

function fieldsReadBy(step: Step, area: string): readonly string[] {
  if (
    step.keys.length > 0 ||
    step.reads.includes(area) ||
    (step.writes.includes(area) && step.rows.length > 0)
  )
    return accessesTo(area, step).flatMap(({ read }) => read.map(withoutIds));
  // A function of the database may read any column.
  return isAmong(area, step.reads) ? [ALL_FIELDS] : [];
}

function fieldsReadIndirectly(step: Step): readonly string[] {
  if (step.facts.kind === 'command') return [''];
  return accessOfStatement(step)
    .read.filter((word) => word !== ALL_FIELDS)
    .map(withoutIds);
}

/** The fields that only some of a route's requests write, among those that write the area. */
function varyingFieldsIn(requests: readonly Seen[], area: string): readonly string[] {
  return [...Map.groupBy(requests, ({ kind }) => kind).values()].flatMap((alike) => {
    const written = alike
      .map(({ steps }) => steps.flatMap((step) => fieldsWrittenBy(step, area)))
      .filter(({ length }) => length > 0);
    return written
      .flat()
      .filter((field) => field !== '' && !written.every((fields) => fields.includes(field)));
  });
}

/**
 * An increment returns the new number. That counts as a read if the request goes on in different ways after
 * it, or passes the number on. A small number may reappear by chance, so half of the requests must do so.
 */
function usedResultsIn(requests: readonly Seen[], area: string): readonly string[] {
  const uses = requests.flatMap(({ kind, steps, status, body }) =>
    steps.flatMap((step, i) =>
      step.keys
        .flatMap((use) => (use.area === area ? Object.entries(use.access?.results ?? {}) : []))
        .map(([name, result]) => {
          const later = steps.slice(i + 1);
          const texts = [body, ...later.flatMap(({ text, values }) => [text, ...values])];
          const numbers: readonly string[] = texts.join(' ').match(/\b\d+(\.\d+)?\b/g) ?? [];
          const field = withoutIds(name);
          return {
            field,
            place: `${kind} ${step.name} ${field}`,
            next: later[0]?.name ?? status >= 400,
            isPassedOn: numbers.map(Number).includes(Math.abs(Number(result))),
          };
        }),
    ),
  );
  return [...Map.groupBy(uses, ({ place }) => place).values()]
    .filter(
      (alike) =>
        new Set(alike.map(({ next }) => next)).size > 1 ||
        2 * alike.filter(({ isPassedOn }) => isPassedOn).length >= alike.length,
    )
    .flatMap((alike) => alike.map(({ field }) => field));
}
