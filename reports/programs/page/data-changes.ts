/** Keys, files and rows that programs changed, with their values before and after. */
import { rowOf, sum, type Row } from '../../../properties/programs/requests/rows.ts';
import { accessesOf } from '../../../properties/programs/requests/data-access.ts';
import { hostName } from '../../../properties/run/hosts.ts';
import type { Request } from '../../../properties/programs/requests/requests.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import type { Task } from '../../../properties/programs/requests/tasks.ts';
import type { ServiceWork } from '../../page/run-page.ts';

type Change = Pick<ServiceWork['changes'][number], 'key' | 'before' | 'after'>;

const changesMax = 40;

/**
 * The last changes, in the order of the run.
 * @param all tasks of the run, because others may have written the values before
 * @param reported the tasks whose changes are returned
 */
export function changesOf(
  record: RunRecord,
  all: readonly Task[],
  reported: ReadonlySet<Task>,
): ServiceWork['changes'] {
  const rows = new Rows();
  return all
    .flatMap((task) => done(task).map((request) => ({ request, isReported: reported.has(task) })))
    .sort((a, b) => a.request.order - b.request.order)
    .flatMap(({ request, isReported }) => {
      const changes = request.facts.rows === undefined ? request.used : rows.changedBy(request);
      return !isReported
        ? []
        : changes
            .filter(({ before, after }) => before !== after)
            .map(({ key, before, after }) => ({
              atUs: record.steps.at[request.taken]!,
              server: hostName(request.server, record),
              by: hostName(request.asker, record),
              key,
              before,
              after,
            }));
    })
    .slice(-changesMax);
}

/** The requests of a task without the statements that it rolled back. */
function done({ requests }: Task): readonly Request[] {
  const kept = new Set(accessesOf(requests, () => false).map(({ request }) => request));
  return requests.filter((one) => one.facts.rows === undefined || kept.has(one));
}

/** Follows the rows of tables by the values that simple statements name and return. */
class Rows {
  /** By the conditions with which statements select them. */
  readonly #known = new Map<string, Row>();

  changedBy(request: Request): readonly Change[] {
    const statement = request.facts.rows!;
    if (request.answer === null || request.result?.isEmpty === true) return [];
    const { kind, table, where, set, adds } = statement;
    const conditions = Object.entries(where).map(([column, value]) => `${column} ${value}`);
    const key = [table, ...conditions].join(' ');
    const id = `${request.server} ${key}`;
    const before = this.#known.get(id) ?? new Map<string, string>();
    if (kind === 'select') {
      const [row, ...others] = request.rows;
      if (row !== undefined && others.length === 0)
        this.#known.set(id, new Map([...before, ...rowOf(statement, row)]));
      return [];
    }
    const after = new Map(kind === 'delete' ? [] : before);
    for (const [column, given] of Object.entries(set)) {
      const value = given ?? sum(before.get(column), adds[column]);
      if (value === undefined) after.delete(column);
      else after.set(column, value);
    }
    if (kind !== 'insert') this.#known.set(id, after);
    const columns = kind === 'delete' ? [...before.keys()] : Object.keys(set);
    return [
      {
        key,
        before: kind === 'insert' ? null : textOf(before, columns),
        after: kind === 'delete' ? null : textOf(after, columns),
      },
    ];
  }
}

function textOf(row: Row, columns: readonly string[]): string {
  return columns.map((column) => `${column} ${row.get(column) ?? '?'}`).join(', ');
}
