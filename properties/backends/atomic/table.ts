/** Lists what differs between runs, as the rows of a table with one column for each run. */
import { dataOfKey } from '../../../core/text/shapes.ts';
import { isAmong, isExternalService, shownArea } from './areas.ts';
import { type Comparison, countsIn, readAmong } from './compare.ts';
import { type Item, leavesOf, valuesIn } from './items.ts';
import type { Run } from './noise.ts';
import type { Roles } from './roles.ts';
import type { View } from './view.ts';

export interface Row {
  /** `products 7: stock` */
  readonly label: string;
  readonly cells: readonly string[];
  /** Empty: the row has statuses. */
  readonly area: string;
  /** As in `Mistake`. */
  readonly data: string;
  /** It counts rows, keys or requests. */
  readonly counts: boolean;
}

export interface Column {
  readonly view: View;
  readonly items: readonly Item[];
}

const NOT_THERE = '(none)';

/** The statuses, then the data that requests read, then other data. */
export function rowsOf(comparison: Comparison): readonly Row[] {
  const { runs, roles, together, orders } = comparison;
  const all = [together, ...orders];
  const counts = orders.map((order) => countsIn(comparison, order, []));
  const columnOf = (run: Run): Column => ({
    view: runs.viewOf(run),
    items: run.items.filter((item) => counts.some((isCounted) => isCounted(item))),
  });
  const columns = all.map(columnOf);
  const read = new Set(
    columns.flatMap(({ view, items }) => readAmong(items, view, roles).map(({ area }) => area)),
  );
  const rowsIn = (isRead: boolean): readonly Row[] =>
    dataRows(
      columns.map(({ view, items }) => ({
        view,
        items: items.filter(({ area }) => read.has(area) === isRead),
      })),
    );
  const statuses = ['A', 'B'].map((name, side) => ({
    label: `response to ${name}`,
    cells: all.map(({ outcome }) => outcome.responses[side]?.status ?? NOT_THERE),
    area: '',
    data: '',
    counts: false,
  }));
  return [...statuses.filter(differs), ...rowsIn(true), ...rowsIn(false)];
}

/** The data in which the run together differs from the order that is nearest to it. */
export function differingIn(rows: readonly Row[], { read }: Roles): readonly Row[] {
  const matters = ({ area }: Row): boolean => isAmong(area, read) || isExternalService(area);
  const data = rows.filter(({ area }) => area !== '');
  const [forwards = [], backwards = []] = [1, 2].map((order) => {
    const own = data.filter(({ cells }) => cells[0] !== cells[order]);
    return own.some(matters) ? own.filter(matters) : own;
  });
  return backwards.length < forwards.length ? backwards : forwards;
}

/** Whether it tells of rows, amounts or requests that are doubled or lost. A list counts as rows. */
export function isLoss({ counts, cells, area }: Row): boolean {
  return area !== '' && (counts || cells.every((cell) => /^(-?[\d.]+|\[.*\])$/s.test(cell)));
}

/** The rows of the run together that refer to each other, with their real keys. */
export function linksIn({ runs, together }: Comparison): readonly string[] {
  const view = runs.viewOf(together);
  const nameOf = ({ name, key }: Item): string => [name, ...valuesIn(key ?? null)].join(' ');
  const links = together.items.flatMap((item) => {
    const ids = view.idsIn({ ...item, key: undefined });
    const isTarget = (other: Item): boolean =>
      other !== item && [...view.idsIn({ ...other, fields: [] })].some((id) => ids.has(id));
    return together.items.filter(isTarget).map((other) => `${nameOf(item)} → ${nameOf(other)}`);
  });
  return links.length > 0 ? links : together.items.filter((item) => view.idsIn(item).size > 0).map(nameOf);
}

/** The rows in which the first column equals no other one come first. */
export function dataRows(columns: readonly Column[]): readonly Row[] {
  const titlesIn = columns.map(({ view, items }) => new Set(items.map((item) => view.titleOf(item))));
  // The new rows of each run have ids of their own, even if those do not look generated.
  const isOwn = (item: Item, title: string): boolean =>
    item.kind === 'record' &&
    item.action === 'added' &&
    !title.endsWith('<id>') &&
    /\S{8}$/.test(title) &&
    item.key !== undefined &&
    titlesIn.filter((titles) => titles.has(title)).length === 1;
  const titleOf = (item: Item, view: View): string =>
    isOwn(item, view.titleOf(item)) ? `${item.name} <id>` : view.titleOf(item);
  const titled = columns.map(({ view, items }) => ({
    view,
    groups: Map.groupBy(
      items.filter((item) => view.tells(item)),
      (item) => `${item.area}\0${titleOf(item, view)}`,
    ),
  }));
  const keys = new Set(titled.flatMap(({ groups }) => [...groups.keys()]));
  const rows = [...keys].flatMap((key) => {
    const [, title = ''] = key.split('\0');
    return rowsOfTitle(
      title,
      titled.map(({ view, groups }) => ({ view, items: groups.get(key) ?? [] })),
    );
  });
  const isUnique = ({ cells: [first, ...others] }: Row): boolean => others.every((cell) => cell !== first);
  const differing = rows.filter(differs);
  return [...differing.filter(isUnique), ...differing.filter((row) => !isUnique(row))];
}

/**
 * For two runs whose columns have the same values, but in other rows: the fields in which a row of the first
 * differs from the most alike row of the second.
 */
export function swappedRows(column: Column, other: Column): readonly Row[] {
  const cellsOf = ({ view }: Column, item: Item): ReadonlyMap<string, string> =>
    new Map(view.fieldsOf(item).map((field) => [field.path, view.valueOf(item, field)]));
  const usual = new Set(other.items.map((item) => other.view.lineOf(item)));
  const item = column.items.find((own) => !usual.has(column.view.lineOf(own)));
  if (item === undefined) return [];
  const { area, name } = item;
  const candidates = other.items
    .filter((theirs) => theirs.area === area)
    .map((theirs) => {
      const cells = cellsOf(other, theirs);
      return [...cellsOf(column, item)]
        .map(([path, cell]) => ({
          label: `${name}: ${path}`,
          cells: [cell, cells.get(path) ?? NOT_THERE],
          area,
          data: shownArea(area),
          counts: false,
        }))
        .filter(differs);
    });
  return candidates.sort((a, b) => a.length - b.length)[0] ?? [];
}

/** @param columns their items have one title. There are several if their keys are generated */
function rowsOfTitle(title: string, columns: readonly Column[]): readonly Row[] {
  const [sample] = columns.flatMap(({ items }) => items) as [Item];
  const { area } = sample;
  const data = sample.kind === 'key' ? dataOfKey(sample.name) : shownArea(area);
  const isOne = columns.every(({ items }) => items.length <= 1) && !title.includes('<id>');
  if (isOne && sample.kind === 'key' && columns.some(({ items }) => items[0]?.action !== 'changed'))
    return [
      {
        label: title,
        cells: columns.map((column) => wholeValue(column, sample)),
        area,
        data,
        counts: false,
      },
    ];
  const actions = columns.map(({ items }) => actionsOf(items, isOne && sample.key !== undefined));
  const label = title.replace(/ <id>$/, '');
  const isUpdate = columns.every(({ items }) => items.every(({ action }) => action === 'changed'));
  const counts =
    !isUpdate && new Set(actions).size > 1 ? [{ label, cells: actions, area, data, counts: true }] : [];
  if (
    new Set(columns.flatMap(({ items }, i) => (items.length === 0 ? [] : [actions[i]]))).size > 1 &&
    !isUpdate
  )
    return counts;
  const paths = new Set(
    columns.flatMap(({ view, items }) =>
      items.flatMap((item) => view.fieldsOf(item).map(({ path }) => path)),
    ),
  );
  const rows = [...paths].map((path) => ({
    label: path === '' ? label : `${label}: ${path}`,
    cells: columns.map((column) => valuesAt(column, path, sample)),
    area,
    data: sample.kind === 'record' && path !== '' ? `${data} ${path.replace(/\..*/s, '')}` : data,
    counts: false,
  }));
  // If a run lacks the item, a field is shown only if it differs among the runs that have it.
  const whereItIs = (row: Row): Row => ({
    ...row,
    cells: row.cells.filter((_, i) => columns[i]?.items.length !== 0),
  });
  return counts.length === 0 ? rows : [...rows.filter((row) => differs(whereItIs(row))), ...counts];
}

function actionsOf(items: readonly Item[], isOne: boolean): string {
  const counted = [
    ...Map.groupBy(items, ({ kind, action }) => (kind === 'request' || kind === 'mail' ? 'sent' : action)),
  ];
  if (counted.length === 0) return NOT_THERE;
  return counted.map(([action, some]) => (isOne ? action : `${some.length} ${action}`)).join(', ');
}

function wholeValue({ view, items: [item] }: Column, sample: Item): string {
  const value = item === undefined ? sample.change.before : item.change.after;
  return value === undefined ? NOT_THERE : view.render(value, null);
}

/** A run that has not changed the field shows its old value. */
function valuesAt({ view, items }: Column, path: string, sample: Item): string {
  const old = ({ change }: Item): string => {
    const value = leavesOf(change.before).get(path);
    return value === undefined ? NOT_THERE : view.render(value, null);
  };
  const values = items.map((item) => {
    const field = item.fields.find((candidate) => candidate.path === path);
    return field === undefined ? old(item) : view.valueOf(item, field);
  });
  return values.length === 0 ? old(sample) : values.sort().join(', ');
}

function differs({ cells }: Row): boolean {
  return new Set(cells).size > 1;
}
