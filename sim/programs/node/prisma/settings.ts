/** Reads the address of a datasource, with the defaults of the native engine (quaint, `postgres/url.rs`). */
import { unescape } from 'node:querystring';
import { Failure } from './failure.ts';

/** A time of Infinity is no limit. */
export interface Settings {
  readonly host: string;
  readonly port: number;
  readonly password: string;
  readonly schema: string;
  /** For the first message of a connection. */
  readonly start: { readonly user: string; readonly [name: string]: string };
  readonly limit: number;
  readonly connectMs: number;
  readonly poolMs: number;
  readonly socketMs: number;
  readonly idleMs: number;
  readonly lifetimeMs: number;
}

/** Prisma opens two for each core, and one more. The real machine is not known, so this assumes four. */
const CONNECTIONS = 9;

/** @throws Failure */
export function settingsOf(address: string): Settings {
  if (!/^postgres(ql)?:\/\//.test(address))
    throw new Failure(
      'P1012',
      'error: the URL must start with the protocol `postgresql://` or `postgres://`.',
    );
  if (!URL.canParse(address)) throw invalid('It is not a URL.');
  const { hostname, port, username, password, pathname, searchParams } = new URL(address);
  const numberOf = (name: string, usual: number): number => {
    const given = searchParams.get(name) ?? String(usual);
    if (!/^\d+$/.test(given)) throw invalid(`Its ${name} is not a whole number.`);
    return Number(given) || Infinity;
  };
  const schema = searchParams.get('schema');
  const passedOn = [...searchParams].filter(([name]) => ['options', 'application_name'].includes(name));
  return {
    host: searchParams.get('host') ?? (hostname.replace(/^\[|\]$/g, '') || 'localhost'),
    port: Number(port || 5432),
    password: unescape(password),
    schema: schema ?? 'public',
    start: {
      user: unescape(username) || 'postgres',
      database: unescape(pathname.slice(1)) || 'postgres',
      client_encoding: 'UTF8',
      ...(schema !== null && { search_path: `"${schema}", public` }),
      ...Object.fromEntries(passedOn),
    },
    limit: numberOf('connection_limit', CONNECTIONS),
    connectMs: 1000 * numberOf('connect_timeout', 5),
    poolMs: 1000 * numberOf('pool_timeout', 10),
    socketMs: 1000 * numberOf('socket_timeout', 0),
    idleMs: 1000 * numberOf('max_idle_connection_lifetime', 300),
    lifetimeMs: 1000 * numberOf('max_connection_lifetime', 0),
  };
}

function invalid(why: string): Failure {
  return new Failure('P1013', `The provided database string is invalid. ${why}`);
}
