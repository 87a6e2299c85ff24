/** Generates the histories of the benchmark's grid, in Jepsen's EDN. */
import { draws } from './draws.ts';

/** A register whose writes are distinct, a cas-register with five values, or ten strings with `append`. */
export type Workload = 'register' | 'cas' | 'kv';

export interface GridCell {
  readonly workload: Workload;
  readonly operations: number;
  readonly clients: number;
  /** The share of operations whose outcome is unknown. Half of them take effect. */
  readonly unknownPercent: number;
  /** Whether one read, after nine tenths of the history, returns a value that was overwritten long ago. */
  readonly hasStaleRead: boolean;
}

export const gridCells: readonly GridCell[] = (['register', 'cas', 'kv'] as const).flatMap((workload) =>
  [1_000, 10_000, 100_000].flatMap((operations) =>
    [5, 20, 100].flatMap((clients) =>
      [0, 5, 20].flatMap((unknownPercent) =>
        [false, true].map((hasStaleRead) => ({
          workload,
          operations,
          clients,
          unknownPercent,
          hasStaleRead,
        })),
      ),
    ),
  ),
);

/** For example `cas-10000-20-5-stale`. */
export function cellName({ workload, operations, clients, unknownPercent, hasStaleRead }: GridCell): string {
  return [workload, operations, clients, unknownPercent, hasStaleRead ? 'stale' : 'correct'].join('-');
}

type Value = string | number | null;
type Request =
  | { readonly f: 'read' | 'get' }
  | { readonly f: 'write' | 'put' | 'append'; readonly value: string | number }
  | { readonly f: 'cas'; readonly from: number; readonly to: number };

interface Call {
  readonly request: Request;
  readonly key: number;
  readonly isUnknown: boolean;
  /** `null` until the call has reached the store. */
  end: { readonly type: 'ok' | 'fail' | 'info'; readonly read: Value } | null;
}

const keys = 10;
const casValues = 5;

/**
 * At each step, a random client sends a request, or its request reaches the store, or the response arrives.
 */
export function gridHistory(cell: GridCell): string {
  const { workload, operations, clients, unknownPercent } = cell;
  const below = draws();
  const store = new Store(cell);
  const running = new Array<Call | null>(clients).fill(null);
  const processes = running.map((_, client) => client);
  const lines: string[] = [];
  for (let begun = 0; lines.length < 2 * operations;) {
    const client = below(clients);
    const [call, process] = [running[client] ?? null, processes[client] ?? client];
    if (call === null) {
      if (begun === operations) continue;
      begun += 1;
      const request = drawRequest(workload, begun, below);
      const key = workload === 'kv' ? below(keys) : 0;
      const next = { request, key, isUnknown: below(100) < unknownPercent, end: null };
      running[client] = next;
      lines.push(lineOf(workload, process, next));
    } else if (call.end === null) {
      const end = call.isUnknown && below(2) === 0 ? null : store.apply(call, begun / operations);
      call.end = end === null || call.isUnknown ? { type: 'info', read: null } : end;
    } else {
      lines.push(lineOf(workload, process, call));
      running[client] = null;
      // As in Jepsen, a new process replaces one whose operation may still be running.
      if (call.isUnknown) processes[client] = process + clients;
    }
  }
  return lines.join('');
}

function drawRequest(workload: Workload, serial: number, below: (bound: number) => number): Request {
  if (workload === 'register') return below(2) === 0 ? { f: 'read' } : { f: 'write', value: serial };
  if (workload === 'kv') {
    return below(2) === 0 ? { f: 'get' } : { f: below(5) === 0 ? 'put' : 'append', value: `x ${serial} y` };
  }
  const kind = below(3);
  if (kind === 0) return { f: 'read' };
  return kind === 1
    ? { f: 'write', value: below(casValues) }
    : { f: 'cas', from: below(casValues), to: below(casValues) };
}

class Store {
  readonly #workload: Workload;
  readonly #values = new Map<number, Value>();
  /** By key: the value that a stale read returns. */
  readonly #stale = new Map<number, Value>();
  #owesStaleRead: boolean;

  constructor({ workload, hasStaleRead }: GridCell) {
    this.#workload = workload;
    this.#owesStaleRead = hasStaleRead;
  }

  /** @param progress the share of the history that has begun */
  apply({ request, key, isUnknown }: Call, progress: number): NonNullable<Call['end']> {
    const now = this.#values.get(key) ?? (this.#workload === 'kv' ? '' : null);
    if (request.f === 'cas') {
      if (now !== request.from) return { type: 'fail', read: null };
      this.#values.set(key, request.to);
    } else if ('value' in request) {
      this.#values.set(key, request.f === 'append' ? `${now}${request.value}` : request.value);
      // Each of five values is soon written again, so only the initial nil is certainly stale there.
      const mayBeStale = this.#workload !== 'cas' && request.f !== 'append' && !isUnknown && progress < 0.5;
      if (mayBeStale) this.#stale.set(key, request.value);
    } else if (this.#owesStaleRead && progress > 0.9 && !isUnknown) {
      this.#owesStaleRead = false;
      return { type: 'ok', read: this.#stale.get(key) ?? (this.#workload === 'kv' ? '' : null) };
    }
    return { type: 'ok', read: now };
  }
}

function lineOf(workload: Workload, process: number, { request, key, end }: Call): string {
  const plain = 'value' in request ? request.value : (end?.read ?? null);
  const value =
    request.f === 'cas' ? `[${request.from} ${request.to}]` : plain === null ? 'nil' : JSON.stringify(plain);
  const keyed = workload === 'kv' ? `:key "${key}", ` : '';
  return `{:process ${process}, :type :${end?.type ?? 'invoke'}, :f :${request.f}, ${keyed}:value ${value}}\n`;
}
