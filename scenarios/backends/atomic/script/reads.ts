/** For `show --emit script`: chooses the routes or queries whose results show whether the race happened. */
import type { Json } from '../../../../core/observe-requests.ts';
import { common } from '../../../../properties/backends/atomic/areas.ts';
import { isLog } from '../../../../properties/backends/atomic/bookkeeping.ts';
import { isShortLived, opened, textsIn } from '../../../../properties/backends/atomic/items.ts';
import type { DataChange } from '../../../../properties/backends/atomic/outcome.ts';
import type { Roles } from '../../../../properties/backends/atomic/roles.ts';
import { firstOfEach } from '../../../../properties/map-entries.ts';
import type { ScriptFacts } from '../../../../sim/programs/servers/index.ts';
import { foundAt } from './player.ts';
import type { Look, Run } from './runs.ts';
import { asText, type Template } from './templates.ts';
import { changeOf, explains, isSuccess, textsOf, type Values } from './parts/values.mjs';

export type Read = {
  readonly label: string;
  readonly isSetOrNot?: true;
  /** Set if it was chosen: whether an order changes what it finds. */
  readonly changes?: boolean;
} & (
  | { readonly route: Template; readonly at: string }
  | { readonly route?: undefined; readonly server: string; readonly place: string; readonly query: Json }
);

/** A database that the script may query. */
export interface Readable {
  readonly service: string;
  readonly server: string;
  readonly facts: ScriptFacts;
}

interface Candidate {
  readonly read: Read;
  /** It reads the number of records, or a field named `count`. Such reads are preferred. */
  readonly isCount?: boolean;
  /** Null: the script would end with an error. */
  cellOf(look: Look): string | null;
}

const PATHS_MAX = 400;

/**
 * Null: no read shows the race in each run.
 * @param runs each way at least twice, with other names, ids and times
 */
export function chooseReads(
  runs: readonly Run[],
  routes: readonly Template[],
  databases: readonly Readable[],
  roles: Roles,
): readonly Read[] | null {
  const looks = runs.flatMap(({ end, alone }) => (alone === undefined ? [end] : [end, alone]));
  const [overlap, ...orders] = firstOfEach(runs, ({ way }) => way).sort(
    (a, b) => Number(b.way === 'together') - Number(a.way === 'together'),
  );
  if (overlap === undefined) return null;
  const isStable = ({ cellOf }: Candidate): boolean =>
    runs.every((run) => {
      const first = runs.find(({ way }) => way === run.way) ?? run;
      const isAloneSame = run.alone === undefined || cellOf(run.alone) === cellOf(first.alone ?? run.alone);
      return cellOf(run.end) !== null && cellOf(run.end) === cellOf(first.end) && isAloneSame;
    });
  const differs = ({ cellOf }: Candidate, look: Look): boolean => cellOf(look) !== cellOf(overlap.end);
  const references = orders.flatMap(({ end, alone = end }) => [end, alone]);
  const tiers = [
    routes.flatMap((route, i) => ofRoute(route, i, looks)),
    ...ofQueries(runs, looks, databases, roles),
  ].map((tier) => tier.filter((one) => references.some((look) => differs(one, look)) && isStable(one)));
  const mustDiffer = references.filter(({ statuses }) => explains(statuses, overlap.end.statuses));
  // Even if the statuses show the race, the data shows its harm. A fix may change only the statuses.
  let left = [...new Set([...mustDiffer, ...orders.map(({ end }) => end)])];
  const gainOf = (one: Candidate): number => left.filter((look) => differs(one, look)).length;
  const bestIn = (tier: readonly Candidate[]): Candidate | undefined =>
    tier.filter((one) => gainOf(one) > 0).sort((a, b) => gainOf(b) - gainOf(a))[0];
  const chosen: Read[] = [];
  for (const tier of tiers)
    for (let best = bestIn(tier); best !== undefined; best = bestIn(tier)) {
      const taken = best;
      chosen.push({ ...taken.read, changes: references.some((look) => taken.cellOf(look) !== 'unchanged') });
      left = left.filter((look) => !differs(taken, look));
    }
  return left.some((look) => mustDiffer.includes(look)) ? null : chosen;
}

function ofRoute(route: Template, index: number, looks: readonly Look[]): readonly Candidate[] {
  const own = looks.flatMap(({ reads }) => reads[index] ?? []);
  if (mayHavePages(route, index, looks)) return [];
  const bodies = own
    .flatMap(({ before, now }) => [before, now.response])
    .filter(({ status }) => isSuccess(status));
  const paths = [...new Set(bodies.flatMap(({ body }) => pathsIn(opened(body), [])))].slice(0, PATHS_MAX);
  const isLength = (path: string): number => Number(path.endsWith('length'));
  const ordered = paths.sort((a, b) => isLength(b) - isLength(a) || a.length - b.length);
  return [{}, { isSetOrNot: true } as const].flatMap((form) =>
    ordered.map((at): Candidate => {
      const read = { label: `${route.source.request.route}: ${at}`, route, at, ...form };
      const cellOf = ({ reads, values }: Look): string | null => {
        const responses = [reads[index]?.before, reads[index]?.now.response];
        const [before, now] = responses.map((one) =>
          one === undefined || /^(5|401|no )/.test(one.status) ? null : foundAt(one, at),
        );
        return before == null || now == null ? null : cell(before, now, read, values);
      };
      return { read, cellOf };
    }),
  );
}

/** A full page no longer shows a new row, and the simulation has too few rows to notice. */
function mayHavePages(
  { source, texts: [target = ''] }: Template,
  index: number,
  looks: readonly Look[],
): boolean {
  if (target.includes('{{') || /[*{]/.test(source.request.route)) return false;
  return looks.some(({ reads, changes }) => {
    const areas = changes.map(({ area }) => area);
    return reads[index]?.now.steps.some(
      ({ reads: own, text, facts }) =>
        common(own, areas).length > 0 && (facts.syntax !== 'sql' || /\b(limit|fetch)\b/i.test(text)),
    );
  });
}

function pathsIn(value: Json, keys: readonly string[]): readonly string[] {
  if (typeof value !== 'object' || value === null) return keys.length === 0 ? [] : [keys.join('/')];
  if (Array.isArray(value))
    return [[...keys, 'length'].join('/'), ...value.flatMap((one: Json) => pathsIn(one, [...keys, '*']))];
  return Object.entries(value).flatMap(([key, one]) =>
    /[/*]/.test(key) ? [] : pathsIn(one, [...keys, key]),
  );
}

/** Three tiers: the data that requests read, other data, and logs. */
function ofQueries(
  runs: readonly Run[],
  looks: readonly Look[],
  databases: readonly Readable[],
  roles: Roles,
): readonly (readonly Candidate[])[] {
  const steps = runs.flatMap((run) => run.steps);
  const statements = [...new Set(steps.map(({ text }) => text))];
  const all = looks.flatMap(({ changes, values }) =>
    changes.flatMap((change) => {
      const database = databases.find(({ service }) => change.area.startsWith(`${service}/`));
      const isBookkeeping = [...roles.queues, ...roles.incidental].includes(change.area);
      if (database === undefined || isBookkeeping || isShortLived(change)) return [];
      const found =
        change.kind === 'key' ? [ofKey(change, values, database)] : ofRecord(change, database, statements);
      return found.map((candidate) => ({
        candidate,
        tier: isLog(change.area, roles) ? 2 : Number(!roles.read.includes(change.area)),
      }));
    }),
  );
  const distinct = firstOfEach(all, ({ candidate }) => JSON.stringify(candidate.read));
  const rankOf = ({ read, isCount = false }: Candidate): number => (isCount ? 0 : read.isSetOrNot ? 2 : 1);
  return [0, 1, 2].map((wanted) =>
    distinct
      .flatMap(({ candidate, tier }) => (tier === wanted ? [candidate] : []))
      .sort((a, b) => rankOf(a) - rankOf(b)),
  );
}

function ofRecord(
  { area, place = '', name, before, after }: DataChange,
  { server, facts }: Readable,
  statements: readonly string[],
): readonly Candidate[] {
  const fieldsOf = (record: Json | undefined): ReadonlyMap<string, string> | undefined =>
    record === undefined ? undefined : facts.fieldsOf?.(record);
  const recordsIn = ({ changes }: Look, side: 'before' | 'after'): readonly ReadonlyMap<string, string>[] =>
    changes.flatMap((one) => (one.area === area && one.place === place ? (fieldsOf(one[side]) ?? []) : []));
  const readOf = (field: string | null): Read => ({
    label: `${name}: ${field ?? 'count'}`,
    server,
    place,
    query: facts.queryOf(place, field, statements),
  });
  const count = (look: Look): string =>
    changeOf([String(recordsIn(look, 'before').length)], [String(recordsIn(look, 'after').length)]);
  const fields = [before, after].flatMap((record) => [...(fieldsOf(record)?.keys() ?? [])]);
  const ofFields = fields.flatMap((field) =>
    [readOf(field), { ...readOf(field), isSetOrNot: true as const }].map((read): Candidate => {
      const textsAt = (look: Look, side: 'before' | 'after'): readonly string[] =>
        recordsIn(look, side).map((record) => record.get(field) ?? '');
      return {
        read,
        isCount: field === 'count',
        cellOf: (look) => cell(textsAt(look, 'before'), textsAt(look, 'after'), read, look.values),
      };
    }),
  );
  return [{ read: readOf(null), isCount: true, cellOf: count }, ...ofFields];
}

function ofKey(
  { name, place = '' }: DataChange,
  own: Values,
  { service, server, facts }: Readable,
): Candidate {
  const key = keyTemplateOf(name, own);
  const read = { label: key, server, place, query: facts.queryOf(place, key, []) };
  const cellOf = ({ changes, values }: Look): string => {
    const change = changes.find(
      (one) => one.area.startsWith(`${service}/`) && keyTemplateOf(one.name, values) === key,
    );
    return cell(textsIn(change?.before), textsIn(change?.after), read, values);
  };
  return { read, cellOf };
}

function keyTemplateOf(key: string, values: Values): string {
  return Object.entries(values)
    .filter(([, value]) => value.length >= 4)
    .reduce((text, [name, value]) => text.replaceAll(value, `{{${name}}}`), asText(key));
}

function cell(before: readonly string[], now: readonly string[], read: Read, values: Values): string {
  return changeOf(textsOf(before, read, values), textsOf(now, read, values));
}
