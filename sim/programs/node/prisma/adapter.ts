/** The driver adapter through which the engine in WebAssembly reaches the pool. It fits all releases. */
import type { Guest } from '../../program/guest.ts';
import type { Answer, Connection } from './connection.ts';
import { Failure } from './failure.ts';
import type { Formats } from './formats.ts';
import { valuesOf, type RawQuery, type Statement } from './parameters.ts';
import type { Pool, Pooled } from './pool.ts';
import { RawColumns } from './raw-columns.ts';
import { countIn, errorIn, ok, tableIn, type Result } from './results.ts';

/** A call of the client. As in the native engine, all its statements use one connection. */
export interface Request {
  readonly raw?: RawQuery[];
  readonly maxWaitMs?: number;
  pooled?: Promise<Pooled> | undefined;
  failure?: Failure;
}

const NAMES = { provider: 'postgres', adapterName: '@prisma/adapter-pg' };
/** The engine reports an error of its adapter with this code. */
const OF_ADAPTER = 'P2036';

export class Adapter {
  statements = 0;
  readonly pool: Pool;
  readonly #guest: Guest;
  readonly #formats: Formats;
  readonly #rawColumns = new RawColumns();
  /** The request on which the engine works in this callback. */
  #current: Request = {};

  constructor(guest: Guest, pool: Pool, formats: Formats) {
    this.#guest = guest;
    this.pool = pool;
    this.#formats = formats;
  }

  forEngine(schemaName: string): object {
    const shared = {
      ...this.#queryable((request) => (request.pooled ??= this.pool.take())),
      startTransaction: (isolation?: string) => this.#step((request) => this.#begin(request, isolation)),
    };
    return {
      ...shared,
      transactionContext: async () => ok(shared),
      getConnectionInfo: () => ok({ schemaName, supportsRelationJoins: true }),
      executeScript: (sql: string) => shared.executeRaw({ sql, args: [] }),
      dispose: async () => ok(),
    };
  }

  /** @returns the engine's response, with the error that the native engine would give */
  async serve(request: Request, callEngine: () => Promise<string>): Promise<string> {
    await this.#turnOf(request);
    try {
      const response = await callEngine();
      return request.failure === undefined ? response : withFailure(response, request.failure);
    } finally {
      request.pooled?.then(
        (pooled) => this.pool.release(pooled),
        () => {},
      );
    }
  }

  /**
   * The engine runs all tasks that are ready in one microtask, and does not say whose statement it sends.
   * With a callback for each step, that is clear, and a trace finds the caller's line.
   */
  async #turnOf(request: Request): Promise<void> {
    await new Promise((resolve) => this.#guest.builtin('timers').setImmediate(resolve));
    this.#current = request;
  }

  async #step(work: (request: Request) => Promise<Result>): Promise<Result> {
    const request = this.#current;
    try {
      return await work(request);
    } catch (error) {
      request.failure ??= error instanceof Failure ? error : new Failure(undefined, String(error));
      return { ok: false, error: { kind: 'GenericJs', id: 0 } };
    } finally {
      await this.#turnOf(request);
    }
  }

  #queryable(
    take: (request: Request) => Pooled | Promise<Pooled>,
  ): Record<'queryRaw' | 'executeRaw', (statement: Statement) => Promise<Result>> {
    const run = (
      statement: Statement,
      read: (answer: Answer, connection: Connection, isRaw: boolean) => Result | Promise<Result>,
    ): Promise<Result> =>
      this.#step(async (request) => {
        const raw = request.raw?.[0]?.sql === statement.sql ? request.raw.shift() : undefined;
        const { connection } = await take(request);
        this.statements += 1;
        const answer = await connection.run(statement.sql, valuesOf(statement), raw?.types ?? []);
        return errorIn(answer, this.#formats) ?? read(answer, connection, raw !== undefined);
      });
    return {
      ...NAMES,
      queryRaw: (one) => run(one, (...given) => this.#tableIn(...given)),
      executeRaw: (one) => run(one, (answer) => ok(countIn(answer))),
    };
  }

  /** @param isRaw false: the engine has written the statement, and has selected only what it can read */
  async #tableIn(answer: Answer, connection: Connection, isRaw: boolean): Promise<Result> {
    const refusal = isRaw ? await this.#rawColumns.refusalOf(answer, connection) : null;
    return refusal ?? ok(tableIn(answer, this.#formats, (oid) => this.#rawColumns.isList(oid)));
  }

  async #begin(request: Request, isolation: string | undefined): Promise<Result> {
    const pooled = await (request.pooled ?? this.pool.take(request.maxWaitMs));
    // A transaction may outlive its request, so it gives the connection back itself.
    request.pooled = undefined;
    let isOpen = false;
    const end = async (sql: string): Promise<Result> => {
      if (!isOpen) return ok();
      isOpen = false;
      return this.#command(pooled.connection, sql).finally(() => this.pool.release(pooled));
    };
    try {
      const begun = await this.#command(
        pooled.connection,
        isolation ? `BEGIN ISOLATION LEVEL ${isolation}` : 'BEGIN',
      );
      isOpen = begun.ok;
      if (!isOpen) return begun;
    } finally {
      if (!isOpen) this.pool.release(pooled);
    }
    return ok({
      ...this.#queryable(() => pooled),
      // The engine then leaves BEGIN, COMMIT and ROLLBACK to its adapter.
      options: { usePhantomQuery: true },
      commit: () => this.#step(() => end('COMMIT')),
      // A lost connection rolls back, too. After a timeout, no request is there to get its error.
      rollback: () => this.#step(() => end('ROLLBACK').catch(() => ok())),
    });
  }

  async #command(connection: Connection, sql: string): Promise<Result> {
    this.statements += 1;
    return errorIn(await connection.command(sql), this.#formats) ?? ok();
  }
}

function withFailure(response: string, failure: Failure): string {
  const replaced = (_key: string, value: Record<string, unknown> | null): unknown => {
    if (value?.['error_code'] === OF_ADAPTER) return failure;
    return value?.['user_facing_error'] === failure ? { ...value, error: failure.message } : value;
  };
  return JSON.stringify(JSON.parse(response, replaced));
}
