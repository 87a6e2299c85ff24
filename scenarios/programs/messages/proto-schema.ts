/** Loads a `.proto` file and its imports, with the `protobufjs` that the project's `@grpc/grpc-js` uses. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, join } from 'node:path';
import { formatError } from '../../../core/text/errors.ts';
import { unlessItThrows, type ProtoFiles } from './proto-files.ts';

/** The parts of `protobufjs` that are used here. */
export interface Protobuf {
  Root: new () => Root;
  Reader: { create(data: Uint8Array): { skipType(): unknown } };
  parse(text: string, root: Root): { imports?: string[]; weakImports?: string[] };
  common: { get(file: string): { nested: object } | null };
}
interface Root {
  addJSON(nested: object): unknown;
  resolveAll(): unknown;
  lookup(name: string): MessageType | null;
  lookupService(name: string): {
    readonly methods: { readonly [name: string]: { requestType: string; responseType: string } };
    lookupType(name: string): MessageType;
  };
}
export interface MessageType {
  setup(): MessageType;
  decode(reader: object): object;
  toObject: (message: object, options: object) => unknown;
}

export interface Schema {
  readonly file: string;
  readonly root: Root;
  /** Why it may lack types. A message that needs none of those can still be decoded. */
  readonly problems: readonly string[];
}

const WRAPPERS = ['Double', 'Float', 'Int64', 'UInt64', 'Int32', 'UInt32', 'Bool', 'String', 'Bytes'];

export function protobufOf(folder: string): Protobuf | undefined {
  return unlessItThrows(() => {
    const grpc = createRequire(join(folder, 'package.json')).resolve('@grpc/grpc-js');
    return createRequire(createRequire(grpc).resolve('@grpc/proto-loader'))('protobufjs') as Protobuf;
  });
}

export function loadSchema(protobuf: Protobuf, files: ProtoFiles, file: string): Schema {
  const root = new protobuf.Root();
  const loaded = new Set<string>();
  const problems: string[] = [];
  const load = (path: string): void => {
    const wellKnown = protobuf.common.get(path);
    try {
      // A copy of a file, as in a build, would define its names again.
      const text = wellKnown === null ? readFileSync(path, 'utf8') : path;
      if (loaded.has(text)) return;
      loaded.add(text);
      if (wellKnown !== null) root.addJSON(wellKnown.nested);
      const { imports = [], weakImports = [] } = wellKnown === null ? protobuf.parse(text, root) : {};
      for (const target of [...imports, ...weakImports]) follow(target, path);
    } catch (error) {
      problems.push(`${basename(path)} cannot be loaded: ${formatError(error).message}`);
    }
  };
  const follow = (target: string, importer: string): void => {
    const builtIn = target.replace(/^.*\/(?=google\/protobuf\/)/, '');
    const found = protobuf.common.get(builtIn) === null ? files.imported(target, importer) : [builtIn];
    if (found.length === 0) problems.push(`${basename(importer)} imports "${target}", which was not found`);
    found.forEach(load);
  };
  load(file);
  const schema = { file, root, problems: [...problems] };
  // A program may load several files together, which then need not import each other.
  if (unlessItThrows(() => root.resolveAll()) === undefined) files.own.forEach(load);
  unwrapValues(root);
  return schema;
}

/** As in the JSON form of Protocol Buffers, an `Int64Value` becomes a number, and not `{ value }`. */
function unwrapValues(root: Root): void {
  for (const name of WRAPPERS) {
    const type = root.lookup(`.google.protobuf.${name}Value`)?.setup();
    if (type === undefined) continue;
    const toObject = type.toObject.bind(type);
    type.toObject = (message, options) => (toObject(message, options) as { value: unknown }).value;
  }
}
