/** The errors of the native engine's pool and connections. Programs test their codes and first words. */

export class Failure extends Error {
  readonly code: string | undefined;
  readonly meta: object | undefined;

  constructor(code: string | undefined, message: string, meta?: object) {
    super(message);
    this.code = code;
    this.meta = meta;
  }

  /** As an engine reports it to the client. */
  toJSON(): object {
    return { is_panic: false, message: this.message, meta: this.meta, error_code: this.code };
  }
}

export function unreachable(host: string, port: number): Failure {
  const meta = { database_host: host, database_port: port };
  return new Failure('P1001', `Can't reach database server at \`${host}:${port}\``, meta);
}

export function closed(): Failure {
  return new Failure('P1017', 'Server has closed the connection.');
}

export function socketTimeout(ms: number): Failure {
  return new Failure('P1008', `Operations timed out after \`${ms / 1000}s\`.`, { time: `${ms / 1000}s` });
}

export function poolTimeout(ms: number, limit: number): Failure {
  return new Failure(
    'P2024',
    `Timed out fetching a new connection from the connection pool. (pool_timeout: ${ms / 1000}, connection_limit: ${limit})`,
    { connection_limit: limit, timeout: ms / 1000 },
  );
}

export function maxWaitTimeout(): Failure {
  const error = 'Unable to start a transaction in the given time.';
  return new Failure('P2028', `Transaction API error: ${error}`, { error });
}

export function failedRawQuery(code: string, message: string): Failure {
  return new Failure('P2010', `Raw query failed. Code: \`${code}\`. Message: \`${message}\``, {
    code,
    message,
  });
}

/** @param column counted from 0 */
export function unreadableColumn(column: number, why: string): Failure {
  return failedRawQuery('N/A', `error deserializing column ${column}: ${why}`);
}

/** By PostgreSQL's code. */
const REFUSALS: { readonly [state: string]: readonly [code: string, words: string] } = {
  '28P01': ['P1000', 'Authentication failed against database server'],
  '3D000': ['P1003', 'Database does not exist'],
  '28000': ['P1010', 'User was denied access'],
  '53300': ['P2037', 'Too many database connections opened'],
};

export function refusedLogin(state: string, reason: string): Failure {
  const [code, words = 'Error querying the database'] = REFUSALS[state] ?? [];
  return new Failure(code, `${words}: FATAL: ${reason}`);
}
