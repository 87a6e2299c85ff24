/** Decodes the messages of gRPC by the descriptors that are compiled into a Go program. */
import { createRequire } from 'node:module';
import type * as Protobuf from '@bufbuild/protobuf';
import type * as Reflection from '@bufbuild/protobuf/reflect';
import type * as WellKnown from '@bufbuild/protobuf/wkt';
import { numberOrDigits } from '../../../sim/programs/wire/bytes.ts';
import type { Payload } from '../../../sim/programs/wire/payload.ts';
import type { Decoded } from './decoded.ts';
import { unlessItThrows } from './proto-files.ts';

type File = WellKnown.FileDescriptorProto;

/** The library is loaded at the first such message, so that a test of Node programs does not wait for it. */
const require = createRequire(import.meta.url);

export class GoProtobuf {
  readonly #protobuf = require('@bufbuild/protobuf') as typeof Protobuf;
  readonly #reflection = require('@bufbuild/protobuf/reflect') as typeof Reflection;
  readonly #wellKnown = require('@bufbuild/protobuf/wkt') as typeof WellKnown;
  /** By the full name of a service, a message or an enum that is not nested. */
  readonly #files = new Map<string, File>();
  readonly #services = new Map<string, Protobuf.DescService | undefined>();

  constructor(descriptors: readonly Uint8Array[]) {
    for (const bytes of descriptors) {
      const file = unlessItThrows(() =>
        this.#protobuf.fromBinary(this.#wellKnown.FileDescriptorProtoSchema, bytes),
      );
      if (file === undefined) continue;
      for (const { name } of [...file.service, ...file.messageType, ...file.enumType])
        this.#files.set(file.package === '' ? name : `${file.package}.${name}`, file);
    }
  }

  decode({ route, isResponse, data: bytes }: Payload): Decoded {
    // A route is like `/raft.Raft/AppendEntries`.
    const [, name = '', called] = route.split('/');
    const service = this.#services.getOrInsertComputed(name, () =>
      unlessItThrows(() => this.#serviceNamed(name)),
    );
    const method = service?.methods.find((one) => one.name === called);
    if (method === undefined) return { bytes, failure: `no .pb.go file of the program describes ${route}` };
    const type = isResponse ? method.output : method.input;
    const json = unlessItThrows(() =>
      this.#plainMessage(this.#reflection.reflect(type, this.#protobuf.fromBinary(type, bytes))),
    );
    if (json === undefined)
      return { bytes, failure: `its .pb.go file does not describe all fields of ${route}` };
    const isStreamed = method.methodKind === 'bidi_streaming';
    return { bytes, json, ...(isStreamed && { isStreamed }) };
  }

  /**
   * Go links files by their packages, so their imports need not name any file that is there. Therefore the
   * files are found by the types that they use, and their imports and extensions are dropped.
   */
  #serviceNamed(name: string): Protobuf.DescService | undefined {
    const seen = new Set<File>();
    const ordered: File[] = [];
    const add = (used: string): void => {
      const file = this.#fileOf(used);
      if (file === undefined || seen.has(file)) return;
      seen.add(file);
      const methods = file.service.flatMap(({ method }) => method);
      methods.flatMap(({ inputType, outputType }) => [inputType, outputType]).forEach(add);
      file.messageType.flatMap(typesUsedBy).forEach(add);
      const alone = { dependency: [], publicDependency: [], weakDependency: [], extension: [] };
      ordered.push(Object.assign(file, alone, { name: `${ordered.length}.proto` }));
    };
    add(`.${name}`);
    const set = this.#protobuf.create(this.#wellKnown.FileDescriptorSetSchema, { file: ordered });
    return this.#protobuf.createFileRegistry(set).getService(name);
  }

  /** @param name as in `.raft.Log.Type` */
  #fileOf(name: string): File | undefined {
    if (name === '') return undefined;
    return this.#files.get(name.slice(1)) ?? this.#fileOf(name.slice(0, Math.max(0, name.lastIndexOf('.'))));
  }

  /**
   * proto3 leaves out zeros and `false`, so each field that is missing gets its default.
   * @throws RangeError for a field that the type lacks. It may hold the entries, or name the group
   */
  #plainMessage(message: Reflection.ReflectMessage): unknown {
    if ((message.getUnknown()?.length ?? 0) > 0) throw new RangeError('The message has an unknown field.');
    const fields = message.fields
      .filter((field) => field.oneof === undefined || message.isSet(field))
      .map((field): [string, unknown] => {
        const isNil = field.fieldKind === 'message' && !message.isSet(field);
        return [field.localName, isNil ? null : this.#plain(field, message.get(field))];
      });
    // As in the JSON form of Protocol Buffers, an `Int64Value` becomes a number, and not `{ value }`.
    return this.#wellKnown.isWrapperDesc(message.desc) ? fields[0]?.[1] : Object.fromEntries(fields);
  }

  #plain(field: Protobuf.DescField, value: unknown): unknown {
    const { isReflectList, isReflectMap, isReflectMessage } = this.#reflection;
    if (isReflectMessage(value)) return this.#plainMessage(value);
    if (isReflectList(value)) return [...value].map((item) => this.#plain(field, item));
    if (isReflectMap(value))
      return Object.fromEntries([...value].map(([key, item]) => [String(key), this.#plain(field, item)]));
    if (typeof value === 'bigint') return numberOrDigits(value);
    return field.enum?.value[value as number]?.name ?? value;
  }
}

function typesUsedBy({ field, nestedType }: WellKnown.DescriptorProto): string[] {
  return [...field.map(({ typeName }) => typeName), ...nestedType.flatMap(typesUsedBy)];
}
