/**
 * What requests read and write, in the terms of the server that has the data: keys of Redis, files, rows of
 * tables, resources of HTTP services.
 */
import { mongoCallIn } from '../data/mongodb.ts';
import { readsAndWrites } from '../../sim/servers/postgres/sql.ts';
import type { Request } from './requests.ts';

/** One access to data. */
export interface Access {
  readonly request: Request;
  /** The key, the table, or the path. */
  readonly name: string;
  /** The columns that select the rows, with their values; empty: all rows, or no table. */
  readonly where: Readonly<Record<string, string>>;
  readonly writes: boolean;
  /** It puts a value in place of another, whatever that was: `SET`, but not `INCR` or `RPUSH`. */
  readonly replaces: boolean;
  /** The order of the request after which others see what it wrote: the end of its transaction. */
  readonly seen: number;
  /** Of a key: its value before and after. */
  readonly before?: string | null;
  readonly after?: string | null;
  /** The key ends by itself. */
  readonly isTemporary?: boolean;
}

const replacing = /^(SET|GETSET|MSET|SETEX|PSETEX|HSET|HMSET|DEL|UNLINK|write)\b/i;
const writing = /^(set|getset|mset|setex|psetex|hset|hmset|write)\b/i;
const nowhere = {};

/**
 * What a task reads and writes, in order. What it has rolled back is left out, and what it has not committed.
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
    if (request.protocol === 'postgres' && /^\s*(begin|start transaction)\b/i.test(request.text))
      open = found.length;
    else if (open !== null && /^\s*(commit|end|rollback)\s*;?$/i.test(request.text)) {
      const isUndone = /^\s*rollback/i.test(request.text);
      const own = found.splice(open).map((one) => ({ ...one, seen: request.order }));
      found.push(...(isUndone ? own.filter(({ writes }) => !writes) : own));
      open = null;
    } else found.push(...accessesIn(request, isLeaf(request)));
  }
  return open === null ? found : found.filter(({ writes }, i) => !writes || i < open!);
}

function accessesIn(request: Request, isLeaf: boolean): readonly Access[] {
  const { protocol, text, values, used } = request;
  if (protocol === 'redis' || protocol === 'file')
    return used.map(({ key, before, after, fields, isTemporary = false }) => ({
      request,
      name: key,
      where: fields?.length === 1 ? { field: fields[0]! } : nowhere,
      writes: before !== after || writing.test(text),
      replaces: replacing.test(text),
      seen: request.order,
      before,
      after,
      isTemporary,
    }));
  if (protocol === 'postgres') return ofStatement(request, text, values);
  if (protocol === 'mongodb') return ofDocuments(request);
  if (!isLeaf) return [];
  const [method = '', target = ''] = text.split(' ');
  const writes = !/^(GET|HEAD|OPTIONS)$/.test(method);
  const name = target.replace(/\?.*/, '').replace(/^\/-\/requests$/, '/');
  return [{ request, name, where: nowhere, writes, replaces: method === 'PUT', seen: request.order }];
}

/** The writes of a transaction are noted at its commit, so those that were rolled back do not count. */
function ofDocuments(request: Request): readonly Access[] {
  const call = mongoCallIn(request.text);
  if (call === null) return [];
  const writes = request.used.some(({ before, after }) => before !== after);
  const replaces = writes && /"\$set":|\.(replaceOne|findOneAndReplace)\(/.test(request.text);
  return [{ request, name: call.collection, where: call.where, writes, replaces, seen: request.order }];
}

function ofStatement(request: Request, text: string, values: readonly string[]): readonly Access[] {
  const read = readsAndWrites(text, values);
  if (read !== null) {
    const { kind, table, where, set } = read;
    const inserted = Object.entries(set).filter((one): one is [string, string] => one[1] !== null);
    return [
      {
        request,
        name: table,
        where: kind === 'insert' ? Object.fromEntries(inserted) : where,
        writes: kind !== 'select' && !/^(UPDATE|DELETE|INSERT) (0 )?0$/.test(request.answer ?? ''),
        replaces: kind === 'update' && inserted.length > 0,
        seen: request.order,
      },
    ];
  }
  const writes = /^\s*(insert|update|delete|merge|with\b.*\b(insert|update|delete))\b/is.test(text);
  const tables = new Set(
    [...text.matchAll(/\b(?:from|join|update|into)\s+"?([a-z_][\w.]*)"?/gi)].map(([, table]) => table!),
  );
  return [...tables].map((name) => ({
    request,
    name,
    where: nowhere,
    writes,
    replaces: false,
    seen: request.order,
  }));
}

/** Whether two accesses may concern the same data. */
export function overlap(a: Access, b: Access): boolean {
  if (a.request.server !== b.request.server) return false;
  if (a.request.protocol === 'http') {
    const [short, long] = a.name.length < b.name.length ? [a.name, b.name] : [b.name, a.name];
    return long === short || long.startsWith(short.endsWith('/') ? short : `${short}/`);
  }
  if (a.name !== b.name) return false;
  return Object.entries(a.where).every(([column, value]) => (b.where[column] ?? value) === value);
}
