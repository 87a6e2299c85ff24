/** Turns the parameters of the engine's statements into text and types for PostgreSQL. */

type ArgumentType = string | null | { readonly scalarType: string; readonly arity: string };

export interface Statement {
  readonly sql: string;
  readonly args: readonly unknown[];
  readonly argTypes?: readonly ArgumentType[];
}

export function valuesOf({ args, argTypes = [] }: Statement): (string | null)[] {
  return args.map((value, at) => {
    const type = argTypes[at];
    if (typeof type === 'string') return textOf(value, type.toLowerCase(), true);
    return textOf(value, type?.scalarType, type?.arity !== 'scalar');
  });
}

function textOf(value: unknown, type: string | undefined, mayBeList: boolean): string | null {
  if (value === null || value === undefined) return null;
  if (Array.isArray(value) && mayBeList) {
    const items = value.map((item) => textOf(item, type, false)?.replace(/["\\]/g, '\\$&'));
    return `{${items.map((item) => (item === undefined ? 'NULL' : `"${item}"`)).join()}}`;
  }
  if (ArrayBuffer.isView(value) || type === 'bytes')
    return `\\x${Buffer.from(value as string, 'base64').toString('hex')}`;
  const text = typeof value === 'object' ? JSON.stringify(value) : String(value);
  // The engine means UTC, whatever the zone of the session is. A column of times takes no `T`.
  return type === 'datetime' ? text.replace('T', ' ').replace(/^\S+ [\d:.]+$/, '$&+00') : text;
}

interface Query {
  readonly action?: string;
  readonly query?: { readonly arguments?: { readonly query?: string; readonly parameters?: string } };
  readonly batch?: readonly Query[];
}

export interface RawQuery {
  readonly sql: string;
  readonly types: readonly number[];
}

/**
 * The native engine states the types of a raw query's parameters. Without them, `$1 IS NULL` would fail.
 * @param request as the client sends it to the engine
 */
export function rawQueriesIn(request: string): RawQuery[] {
  if (!request.includes('Raw"')) return [];
  const parsed = JSON.parse(request) as Query;
  return (parsed.batch ?? [parsed]).flatMap(({ action, query }) => {
    if (action !== 'queryRaw' && action !== 'executeRaw') return [];
    const { query: sql = '', parameters = '[]' } = query?.arguments ?? {};
    return { sql, types: (JSON.parse(parameters) as unknown[]).map(oidOf) };
  });
}

const OIDS: { readonly [kind: string]: readonly [one: number, array: number] } = {
  boolean: [16, 1000],
  bytes: [17, 1001],
  bigint: [20, 1016],
  string: [25, 1009],
  date: [1184, 1185],
  decimal: [1700, 1231],
  object: [3802, 3807],
};

function oidOf(value: unknown): number {
  if (!Array.isArray(value)) return OIDS[kindOf(value)]?.[0] ?? 0;
  const [kind = '', other] = new Set(value.map(kindOf));
  return other === undefined ? (OIDS[kind]?.[1] ?? 0) : 0;
}

function kindOf(value: unknown): string {
  if (value === null || Array.isArray(value)) return 'unknown';
  if (typeof value === 'number') return Number.isInteger(value) ? 'bigint' : 'decimal';
  return (value as { readonly prisma__type?: string }).prisma__type ?? typeof value;
}
