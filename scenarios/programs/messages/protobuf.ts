/**
 * Decodes the messages of gRPC by the project's `.proto` files, because Protocol Buffers send no names. It
 * uses the `protobufjs` that the project's own `@grpc/grpc-js` depends on.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import type { Payload } from '../../../sim/wire/payloads.ts';

/** The parts of `protobufjs` that are used here. */
interface Protobuf {
  Root: new () => Root;
  parse(text: string, root: Root): unknown;
}
interface Root {
  lookupService(name: string): {
    readonly methods: { readonly [name: string]: { requestType: string; responseType: string } };
    lookupType(name: string): MessageType;
  };
}
interface MessageType {
  decode(data: Uint8Array): object;
  toObject(message: object, options: object): object;
}

/** Returns undefined if no file describes the method, or the data does not fit its description. */
export type DecodeGrpc = (payload: Payload) => object | undefined;

const FOLDER_DEPTH_MAX = 6;
/** proto3 leaves out zeros and `false`, so the defaults are needed. */
const plainData = { defaults: true, longs: Number, enums: String, bytes: String };

/** @param folder a project. Its dependencies are searched only if it has no `.proto` of its own */
export function grpcDecoderOf(folder: string): DecodeGrpc {
  const protobuf = protobufOf(folder);
  if (protobuf === null) return () => undefined;
  const own = protoFilesIn(folder, FOLDER_DEPTH_MAX);
  const files = own.length > 0 ? own : protoFilesIn(join(folder, 'node_modules'), FOLDER_DEPTH_MAX);
  const root = new protobuf.Root();
  // A copy of a file, as in a build, defines its names again. The first definition stays.
  for (const file of files) unlessItThrows(() => protobuf.parse(readFileSync(file, 'utf8'), root));
  const types = new Map<string, MessageType | undefined>();
  return ({ route, isResponse, data }) => {
    const key = `${isResponse} ${route}`;
    if (!types.has(key))
      types.set(
        key,
        unlessItThrows(() => typeOf(root, route, isResponse)),
      );
    const type = types.get(key);
    return type && unlessItThrows(() => type.toObject(type.decode(data), plainData));
  };
}

/** @param route `/raft.Raft/AppendEntries` */
function typeOf(root: Root, route: string, isResponse: boolean): MessageType | undefined {
  const [, name = '', called = ''] = route.split('/');
  const service = root.lookupService(name);
  const method = service.methods[called];
  return method && service.lookupType(isResponse ? method.responseType : method.requestType);
}

function protobufOf(folder: string): Protobuf | null {
  const load = (): Protobuf => {
    const grpc = createRequire(join(folder, 'package.json')).resolve('@grpc/grpc-js');
    return createRequire(createRequire(grpc).resolve('@grpc/proto-loader'))('protobufjs') as Protobuf;
  };
  return unlessItThrows(load) ?? null;
}

function protoFilesIn(folder: string, depth: number): string[] {
  const entries =
    depth === 0 ? [] : (unlessItThrows(() => readdirSync(folder, { withFileTypes: true })) ?? []);
  return entries
    .filter(({ name }) => !/^(\.|node_modules$|@grpc$|protobufjs$)/.test(name))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap((entry) => {
      const path = join(folder, entry.name);
      return entry.isDirectory() ? protoFilesIn(path, depth - 1) : path.endsWith('.proto') ? [path] : [];
    });
}

/** The summary says if no message was recognised, so a failure here needs no report of its own. */
function unlessItThrows<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch {
    return undefined;
  }
}
