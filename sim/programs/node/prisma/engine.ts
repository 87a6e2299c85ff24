/** Has the interface of the native addon's `QueryEngine`: texts of JSON go in and come out. */
import { rowsOf } from '../../wire/postgres-messages.ts';
import type { Guest } from '../../program/guest.ts';
import { Adapter, type Request } from './adapter.ts';
import { Failure } from './failure.ts';
import type { Formats } from './formats.ts';
import { formatMetrics } from './metrics.ts';
import { rawQueriesIn } from './parameters.ts';
import { Pool } from './pool.ts';
import { settingsOf } from './settings.ts';
import type { WasmEngine, WasmEngineClass } from './wasm.ts';

export interface Datasource {
  readonly url?: { readonly value?: string | null; readonly fromEnvVar?: string | null };
}

interface Parts {
  readonly guest: Guest;
  readonly Wasm: WasmEngineClass;
  readonly formats: Formats;
  readonly datasource: Datasource;
}

export interface EngineOptions {
  readonly env: NodeJS.ProcessEnv;
  readonly datasourceOverrides: { readonly [name: string]: string };
}

/** Only spans of OpenTelemetry need to tell requests apart, and this engine makes none. */
const REQUEST_ID = '1';
const PHANTOM_QUERY = /-- Implicit \\"(\w+)\\" query via underlying driver/;

export class Engine {
  readonly #parts: Parts;
  readonly #options: EngineOptions;
  readonly #log: (line: string) => void;
  #connected: { readonly wasm: WasmEngine; readonly adapter: Adapter } | undefined;
  /** By interactive transaction: the end of its latest request. */
  readonly #latest = new Map<string, Promise<unknown>>();
  readonly #counts = { queries: 0, active: 0 };

  constructor(parts: Parts, options: EngineOptions, log: (line: string) => void) {
    this.#parts = parts;
    this.#options = options;
    this.#log = (line) => log(line.replace(PHANTOM_QUERY, '$1'));
  }

  async connect(trace: string): Promise<void> {
    const { guest, Wasm, formats } = this.#parts;
    const { pool, schema } = await this.#openPool().catch((error: unknown) => {
      throw error instanceof Failure ? new Error(JSON.stringify(error)) : error;
    });
    const adapter = new Adapter(guest, pool, formats);
    const options = { ...this.#options, env: {}, enableTracing: false };
    const wasm = new Wasm(options, this.#log, adapter.forEngine(schema));
    await adapter.serve({}, () => wasm.connect(trace, REQUEST_ID));
    this.#connected = { wasm, adapter };
  }

  async disconnect(trace: string): Promise<void> {
    await this.#serve({}, (wasm) => wasm.disconnect(trace, REQUEST_ID));
    this.#connected?.adapter.pool.close();
  }

  query(body: string, trace: string, id?: string): Promise<string> {
    const run = (): Promise<string> =>
      this.#serve({ raw: rawQueriesIn(body) }, (wasm) => wasm.query(body, trace, id, REQUEST_ID));
    this.#counts.queries += 1;
    this.#counts.active += 1;
    return (id === undefined ? run() : this.#inOrder(id, run)).finally(() => (this.#counts.active -= 1));
  }

  async startTransaction(options: string, trace: string): Promise<string> {
    const { max_wait: maxWaitMs } = JSON.parse(options) as { readonly max_wait: number };
    const request: Request = { maxWaitMs };
    const response = await this.#serve(request, (wasm) => wasm.startTransaction(options, trace, REQUEST_ID));
    // The client of Prisma 5 would take an error without a code for a transaction.
    if (request.failure !== undefined && request.failure.code === undefined) throw request.failure;
    return response;
  }

  commitTransaction(id: string, trace: string): Promise<string> {
    return this.#inOrder(id, () => this.#serve({}, (wasm) => wasm.commitTransaction(id, trace, REQUEST_ID)));
  }

  rollbackTransaction(id: string, trace: string): Promise<string> {
    return this.#inOrder(id, () =>
      this.#serve({}, (wasm) => wasm.rollbackTransaction(id, trace, REQUEST_ID)),
    );
  }

  async metrics(options: string): Promise<string> {
    const { pool, statements } = this.#running.adapter;
    return formatMetrics({ ...pool.counts, ...this.#counts, statements }, options);
  }

  async trace(): Promise<null> {
    return null;
  }

  get #running(): { readonly wasm: WasmEngine; readonly adapter: Adapter } {
    if (this.#connected === undefined) throw new Error('Engine is not yet connected.');
    return this.#connected;
  }

  async #serve(request: Request, call: (wasm: WasmEngine) => Promise<string>): Promise<string> {
    const { wasm, adapter } = this.#running;
    return adapter.serve(request, () => call(wasm));
  }

  /** The engine has such a queue, too. But it would start the next request in the turn of the one before. */
  async #inOrder(id: string, run: () => Promise<string>): Promise<string> {
    const result = this.#latest.get(id)?.then(run, run) ?? run();
    this.#latest.set(id, result);
    try {
      return await result;
    } finally {
      if (this.#latest.get(id) === result) this.#latest.delete(id);
    }
  }

  /** The native engine opens a first connection, so `$connect()` fails while the database is down. */
  async #openPool(): Promise<{ readonly pool: Pool; readonly schema: string }> {
    const { value, fromEnvVar } = this.#parts.datasource.url ?? {};
    const ofSchema = value ?? this.#options.env[fromEnvVar ?? ''];
    const [address = ofSchema] = Object.values(this.#options.datasourceOverrides);
    if (address === undefined)
      throw new Failure('P1012', `error: Environment variable not found: ${fromEnvVar}.`);
    const settings = settingsOf(address);
    const pool = new Pool(this.#parts.guest, settings);
    const first = await pool.take();
    try {
      const isOfMigrations = new URLSearchParams(ofSchema?.split('?')[1]).get('schema') === settings.schema;
      if (settings.schema === 'public' || !isOfMigrations) return { pool, schema: settings.schema };
      // `prisma migrate` would have created the schema of this address, but `postgres()` fills `public`.
      const rows = rowsOf(await first.connection.command('SELECT current_schema()'));
      return { pool, schema: rows[0]?.[0] ?? settings.schema };
    } finally {
      pool.release(first);
    }
  }
}
