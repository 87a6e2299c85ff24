/** Decodes what only Go programs send: gob, their gRPC, and the messages of etcd's Raft library. */
import { basename } from 'node:path';
import { isObject } from '../../../core/text/plain-data.ts';
import { etcdMessageIn } from '../../../sim/programs/wire/etcd-message.ts';
import { afterLength } from '../../../sim/programs/wire/etcd-streams.ts';
import { gobIn } from '../../../sim/programs/wire/gob.ts';
import type { Payload } from '../../../sim/programs/wire/payload.ts';
import type { Decoded } from './decoded.ts';
import { entriesName, flat } from './fields.ts';
import { descriptorsInFolder } from './go-descriptors.ts';
import { GoProtobuf } from './go-protobuf.ts';

/** By the folders of a program's packages. Reading them is too slow to repeat for each run. */
const schemas = new Map<string, GoProtobuf>();

export class GoDecoder {
  readonly #folders: () => readonly string[];
  #protobuf: GoProtobuf | undefined;
  #hasEtcd: boolean | undefined;

  /** @param folders of all packages that the Go programs are compiled from */
  constructor(folders: () => readonly string[]) {
    this.#folders = folders;
  }

  /** As `Decoder.read`. Null if the payload has none of these encodings. */
  read(payload: Payload): Decoded[] | null {
    const { data: bytes, value, transport, route, isResponse } = payload;
    if (payload.isEncrypted === true) return [{ bytes, failure: 'the connection is encrypted with TLS' }];
    // The replicas of etcd only measure their latency with those requests.
    if (value === null || (route === '/raft/probing' && this.#usesEtcd)) return [];
    if (value !== undefined) return [{ bytes, json: this.#opened(value) }];
    const gob = gobIn(bytes);
    if (gob !== undefined) return [{ bytes, json: this.#opened(gob) }];
    if (transport === 'gRPC') return null;
    // The content of a snapshot follows its message.
    const isSnapshot = route === '/raft/snapshot' && !isResponse;
    const json = this.#etcdMessageIn((isSnapshot ? afterLength(bytes, 0)?.data : undefined) ?? bytes);
    return json === null ? null : [{ bytes, json }];
  }

  grpc(payload: Payload): Decoded {
    this.#protobuf ??= schemas.getOrInsertComputed(
      this.#folders().join('\n'),
      () => new GoProtobuf(this.#folders().flatMap(descriptorsInFolder)),
    );
    const decoded = this.#protobuf.decode(payload);
    return decoded.json === undefined ? decoded : { ...decoded, json: this.#opened(decoded.json) };
  }

  /** Almost any short bytes are valid Protocol Buffers, so they count only if the program has the library. */
  get #usesEtcd(): boolean {
    this.#hasEtcd ??= this.#folders().some((folder) => basename(folder) === 'raftpb');
    return this.#hasEtcd;
  }

  #etcdMessageIn(bytes: Uint8Array): object | null {
    const message = this.#usesEtcd ? etcdMessageIn(bytes) : null;
    return message === null || message.from === 0 || message.to === 0 ? null : message;
  }

  /** A program with its own transport often puts a message of etcd into a field of bytes. */
  #opened(value: unknown): unknown {
    if (!this.#usesEtcd || !isObject(value)) return value;
    if (value instanceof Uint8Array) return this.#etcdMessageIn(value) ?? value;
    if (Array.isArray(value)) return value.map((one) => this.#opened(one));
    // The commands within entries stay as they are.
    const open = ([name, one]: [string, unknown]): [string, unknown] => [
      name,
      entriesName.test(flat(name)) ? one : this.#opened(one),
    ];
    return Object.fromEntries(Object.entries(value).map(open));
  }
}
