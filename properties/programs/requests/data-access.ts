/**
 * Finds what requests read and write, in the terms of the server that has the data: keys, files, rows of
 * tables, resources of HTTP services.
 */
import { hasChangedData } from '../data-change.ts';
import type { Request } from './requests.ts';

/** One access to data. */
export interface Access {
  readonly request: Request;
  /** The key, the table, or the path. */
  readonly name: string;
  /** The columns that select the rows, with their values; empty: all rows, or no table. */
  readonly where: Readonly<Record<string, string>>;
  readonly writes: boolean;
  /** The access puts a value in place of another, whatever that was: `SET`, but not `INCR` or `RPUSH`. */
  readonly replaces: boolean;
  /** The order of the request after which others see what it wrote: the end of its transaction. */
  readonly seen: number;
  /** The value of a key before and after. */
  readonly before?: string | null;
  readonly after?: string | null;
  /** The key ends by itself. */
  readonly isTemporary?: boolean;
}

/**
 * Lists the reads and writes of a task, in order. Work that it has rolled back or not committed is left out.
 * @param isLeaf whether a request led to no others, so that its server has the data itself
 */
export function accessesOf(
  requests: readonly Request[],
  isLeaf: (request: Request) => boolean,
): readonly Access[] {
  const found: Access[] = [];
  /** Where the open transaction began; null: there is none. */
  let open: number | null = null;
  for (const request of requests) {
    const { transaction, hasConnectionTransactions } = request.facts;
    const part = hasConnectionTransactions === true ? transaction : undefined;
    if (part === 'begin') open = found.length;
    else if (open !== null && (part === 'commit' || part === 'rollback')) {
      const isUndone = part === 'rollback';
      const own = found.splice(open).map((one) => ({ ...one, seen: request.order }));
      found.push(...(isUndone ? own.filter(({ writes }) => !writes) : own));
      open = null;
    } else found.push(...accessesIn(request, isLeaf(request)));
  }
  return open === null ? found : found.filter(({ writes }, i) => !writes || i < open!);
}

function accessesIn(request: Request, isLeaf: boolean): readonly Access[] {
  const { facts, order: seen } = request;
  if (facts.kind === 'command' || facts.kind === 'file') return accessesToKeys(request);
  if (facts.kind === 'http' && !isLeaf) return [];
  const writes = hasWritten(request);
  return (facts.touches ?? []).map(({ name, where, replaces }) => ({
    request,
    // This path of a stub lists all requests that it has had.
    name: facts.kind === 'http' && name === '/-/requests' ? '/' : name,
    where,
    writes,
    replaces: replaces && writes,
    seen,
  }));
}

function accessesToKeys(request: Request): readonly Access[] {
  const { action } = request.facts;
  return request.used.map(({ key, before, after, fields, isTemporary = false, ...rest }) => ({
    request,
    name: key,
    where: fields?.length === 1 ? { field: fields[0]! } : {},
    writes: hasChangedData({ ...rest, before, after }) || action === 'sets',
    replaces: action === 'sets' || action === 'removes',
    seen: request.order,
    before,
    after,
    isTemporary,
  }));
}

function hasWritten({ facts, used, result, inTransaction }: Request): boolean {
  // The changes of a transaction are noted at its commit, but it holds their documents from now on.
  if (facts.notesChanges === true && inTransaction === true) return result?.hasChanged === true;
  if (facts.notesChanges === true) return used.some(hasChangedData);
  // The result of a statement that is not simple may count other rows than those that it wrote.
  return facts.effect === 'writes' && (facts.rows === undefined || result?.isEmpty !== true);
}

/** Whether two accesses may concern the same data. */
export function overlap(a: Access, b: Access): boolean {
  if (a.request.server !== b.request.server) return false;
  if (a.request.facts.kind === 'http') {
    const [short, long] = a.name.length < b.name.length ? [a.name, b.name] : [b.name, a.name];
    return long === short || long.startsWith(short.endsWith('/') ? short : `${short}/`);
  }
  if (a.name !== b.name) return false;
  return Object.entries(a.where).every(([column, value]) => (b.where[column] ?? value) === value);
}
