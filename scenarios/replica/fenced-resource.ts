/**
 * A resource outside the group that a lock protects, and that cannot ask whether the lock is still held (a
 * file server, a payment service). It checks fencing tokens: mark and data are one durable write, and a token
 * smaller than an accepted one is refused. A stale holder can still write until the resource has seen a newer
 * token. Fencing does not prevent that.
 *
 * Clients send `{ type: 'store', nonce, lock, token, value }` and receive
 * `{ type: 'stored', nonce, accepted, mark }`. A client without an answer asks again.
 */
import { ByteReader, ByteWriter, crc32c } from '../../core/bytes.ts';
import type { DiskError, FileHandle, Ports } from '../../core/ports.ts';
import type { ClientProcess, Done } from '../engine/author/scenario.ts';

export interface Store {
  readonly type: 'store';
  /** Unique among the requests of the client's boot. */
  readonly nonce: number;
  readonly lock: string;
  readonly token: number;
  readonly value: number;
}

/** The answer; `mark`: the greatest accepted token of that lock. */
export interface Stored {
  readonly type: 'stored';
  readonly nonce: number;
  readonly accepted: boolean;
  readonly mark: number;
}

const folder = 'resource';
const path = 'resource/writes';

/** The process of the resource. It takes the place of a client, and gets no operations. */
export class FencedResource implements ClientProcess {
  readonly #ports: Ports;
  readonly #done: Done;
  readonly #marks = new Map<string, number>();
  /** Writes in progress, by fsync token. */
  readonly #writing = new Map<number, { readonly to: number; readonly store: Store }>();
  readonly #file: FileHandle;
  #lastSync = 0;

  constructor(ports: Ports, done: Done) {
    this.#ports = ports;
    this.#done = done;
    const { disk } = ports;
    disk.makeFolder(folder);
    if (disk.list(folder).length === 0) {
      this.#file = disk.create(path);
      disk.fsyncFolder(folder, 0);
    } else {
      this.#file = disk.open(path);
      this.#recover();
    }
  }

  /** Cuts an incomplete record at the end of the file. It was never acknowledged. */
  #recover(): void {
    const { disk } = this.#ports;
    const bytes = disk.read(this.#file, 0, disk.size(this.#file));
    const reader = new ByteReader(bytes);
    let good = 0;
    while (reader.left >= 8) {
      const length = reader.u32();
      const sum = reader.i32();
      if (length > reader.left) break;
      const start = bytes.length - reader.left;
      if (crc32c(bytes, start, start + length) !== sum) break;
      const [lock, token] = [reader.text(), reader.u53()];
      reader.u53();
      this.#marks.set(lock, Math.max(token, this.#marks.get(lock) ?? 0));
      good = start + length;
    }
    if (good < bytes.length) disk.truncate(this.#file, good);
    // The data just read may exist only in the page cache, so it must be durable before anything is accepted.
    this.#lastSync += 1;
    disk.fsync(this.#file, this.#lastSync);
  }

  receive(from: number, message: unknown): void {
    const store = message as Store;
    if (store.type !== 'store') return;
    const mark = this.#marks.get(store.lock) ?? 0;
    if (store.token <= 0 || store.token < mark) {
      this.#answer(from, store.nonce, false, mark);
      return;
    }
    this.#marks.set(store.lock, store.token);
    const { disk } = this.#ports;
    const record = recordOf(store);
    disk.append(this.#file, record, record.length);
    this.#lastSync += 1;
    this.#writing.set(this.#lastSync, { to: from, store });
    disk.fsync(this.#file, this.#lastSync);
  }

  /**
   * An fsync covers everything appended before it began. So writes are acknowledged in the order in which
   * they were accepted, whichever fsync ends first.
   */
  synced(token: number, error: DiskError | null): void {
    if (error !== null) {
      // Data of a failed fsync may be lost, and a later fsync does not cover it (fsyncgate, 2018), so it is
      // never acknowledged.
      for (const sync of this.#writing.keys()) if (sync <= token) this.#writing.delete(sync);
      return;
    }
    for (const [sync, { to, store }] of this.#writing) {
      if (sync > token) return;
      this.#writing.delete(sync);
      const { lock, token: fence, value, nonce } = store;
      this.#ports.emit({ kind: 'resourceWrote', lock, token: fence, value });
      this.#answer(to, nonce, true, fence);
    }
  }

  #answer(to: number, nonce: number, accepted: boolean, mark: number): void {
    this.#ports.transport.send(to, { type: 'stored', nonce, accepted, mark } satisfies Stored);
  }

  wake(): void {}

  invoke(id: number): void {
    this.#done(id, 'fail', null);
  }
}

function recordOf({ lock, token, value }: Store): Uint8Array {
  const writer = new ByteWriter(64);
  writer.u32(0);
  writer.u32(0);
  writer.text(lock);
  writer.u53(token);
  writer.u53(value);
  writer.patchU32(0, writer.length - 8);
  writer.patchU32(4, writer.sum(8));
  return writer.finish();
}

/** An operation on the resource, as workloads plan it. */
export interface StoreOperation {
  readonly f: 'store';
  readonly lock: string;
  readonly token: number;
  readonly value: number;
}

export function isStore(op: unknown): op is StoreOperation {
  return typeof op === 'object' && op !== null && (op as { f?: unknown }).f === 'store';
}

interface PendingStore {
  readonly id: number;
  readonly message: Store;
  readonly giveUpAtUs: number;
  retryAtUs: number;
}

const RETRY_US = 300_000;
const GIVE_UP_US = 5_000_000;

/** Requests to the resource from one boot of a client. */
export class ResourceCalls {
  readonly #ports: Ports;
  readonly #done: Done;
  readonly #host: number;
  readonly #calls: PendingStore[] = [];
  #nonce: number;

  constructor(ports: Ports, done: Done, host: number) {
    this.#ports = ports;
    this.#done = done;
    this.#host = host;
    this.#nonce = ports.boot * 1_000_000;
  }

  start(nowUs: number, id: number, { lock, token, value }: StoreOperation): void {
    this.#nonce += 1;
    const message: Store = { type: 'store', nonce: this.#nonce, lock, token, value };
    this.#calls.push({ id, message, giveUpAtUs: nowUs + GIVE_UP_US, retryAtUs: nowUs + RETRY_US });
    this.#ports.transport.send(this.#host, message);
  }

  /** Whether the message came from the resource. */
  receive(message: unknown): boolean {
    const { type, nonce, accepted, mark } = message as Stored;
    if (type !== 'stored') return false;
    const at = this.#calls.findIndex((call) => call.message.nonce === nonce);
    if (at < 0) return true;
    const [call] = this.#calls.splice(at, 1);
    this.#done(call!.id, 'ok', accepted ? { stored: true } : { error: 'STALE_TOKEN', mark });
    return true;
  }

  nextWakeUs(): number {
    return this.#calls.reduce(
      (next, call) => Math.min(next, call.retryAtUs, call.giveUpAtUs),
      Number.MAX_SAFE_INTEGER,
    );
  }

  wake(nowUs: number): void {
    for (const call of [...this.#calls]) {
      if (nowUs >= call.giveUpAtUs) {
        this.#calls.splice(this.#calls.indexOf(call), 1);
        this.#done(call.id, 'info', null);
      } else if (nowUs >= call.retryAtUs) {
        call.retryAtUs = nowUs + RETRY_US;
        this.#ports.transport.send(this.#host, call.message);
      }
    }
  }
}
