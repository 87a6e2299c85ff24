/** Decodes the messages of gRPC by the project's `.proto` files, because Protocol Buffers send no names. */
import { basename, relative } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { Payload } from '../../../sim/programs/wire/payload.ts';
import type { Decoded } from './decoded.ts';
import { ProtoFiles, unlessItThrows } from './proto-files.ts';
import { loadSchema, protobufOf, type MessageType, type Protobuf, type Schema } from './proto-schema.ts';

export type DecodeGrpc = (payload: Payload) => Decoded;

const sentFields = { longs: Number, enums: String, bytes: String };
/** proto3 leaves out zeros and `false`, so the defaults are needed. */
const allFields = { ...sentFields, defaults: true };

/** @param folder a project */
export function grpcDecoderOf(folder: string): DecodeGrpc {
  const protobuf = protobufOf(folder);
  if (protobuf === undefined)
    return ({ data }) => ({ bytes: data, failure: 'the package @grpc/grpc-js is not installed' });
  const files = new ProtoFiles(folder);
  const schemasOfServices = new Map<string, readonly Schema[]>();
  return ({ route, isResponse, data: bytes }) => {
    // A route is like `/raft.Raft/AppendEntries`.
    const [, service = '', method = ''] = route.split('/');
    const schemas = schemasOfServices.getOrInsertComputed(service, () =>
      files.declaring(service.replace(/^.*\./, '')).map((file) => loadSchema(protobuf, files, file)),
    );
    const [first, ...others] = schemas.flatMap((schema) => {
      const type = unlessItThrows(() => typeOf(schema, service, method, isResponse));
      const message = type && unlessItThrows(() => decodeWhole(protobuf, type, bytes));
      return type && message
        ? { file: schema.file, toObject: (options: object) => type.toObject(message, options) }
        : [];
    });
    if (first === undefined) return { bytes, failure: whyNoneFits(schemas, route) };
    // One of the files may be an old copy, and it is not known which of them the program uses.
    const rival = others.find(
      (one) => !isDeepStrictEqual(one.toObject(sentFields), first.toObject(sentFields)),
    );
    if (rival === undefined) return { bytes, json: first.toObject(allFields) };
    const names = [first, rival].map(({ file }) => relative(folder, file)).join(' and ');
    return { bytes, failure: `${names} describe ${route} differently` };
  };
}

function typeOf(
  { root }: Schema,
  name: string,
  called: string,
  isResponse: boolean,
): MessageType | undefined {
  const service = root.lookupService(name);
  const method = service.methods[called];
  return method && service.lookupType(isResponse ? method.responseType : method.requestType);
}

/** @throws Error also for a field that the type lacks. It may hold the entries, or name the group */
function decodeWhole({ Reader }: Protobuf, type: MessageType, bytes: Uint8Array): object {
  const reader = Reader.create(bytes);
  reader.skipType = refuseUnknownField;
  return type.decode(reader);
}

function refuseUnknownField(): never {
  throw new RangeError('The message has an unknown field.');
}

function whyNoneFits([schema]: readonly Schema[], route: string): string {
  if (schema === undefined) return `no .proto file in the project describes ${route}`;
  return schema.problems[0] ?? `${basename(schema.file)} does not describe all fields of ${route}`;
}
