import { symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith, type Files } from '../../../sim/programs/harness.test-support.ts';
import { withoutExchange } from '../../../sim/programs/wire/payload.ts';
import { grpcDecoderOf } from './protobuf.ts';

const proto = (text: string) => `syntax = "proto3"; ${text}`;
const service = (imported: string, field = 'Entry entry = 2;') =>
  proto(`${imported && `import "${imported}";`}
    service Raft { rpc Append(Request) returns (Request); }
    message Request { int32 term = 1; ${field} }`);
const entry = proto('message Entry { int32 index = 1; }');

/** Field 1 of the message is 3, and field 2 is a message whose field 1 is 7. */
function decoded(files: Files): unknown {
  const folder = folderWith({ 'node_modules/.keep': '', ...files });
  symlinkSync(resolve('node_modules/@grpc'), join(folder, 'node_modules/@grpc'));
  const payload = { ...withoutExchange('gRPC', Buffer.of(8, 3, 18, 2, 8, 7), 0), route: '/Raft/Append' };
  const { json, failure } = grpcDecoderOf(folder)(payload);
  return failure ?? json;
}

test.each<[string, Files]>([
  ['a relative import', { 'a/raft.proto': service('../b/entry.proto'), 'b/entry.proto': entry }],
  ['an include folder', { 'a/raft.proto': service('log/entry.proto'), 'include/log/entry.proto': entry }],
  ['a package', { 'raft.proto': service('log/entry.proto'), 'node_modules/log/entry.proto': entry }],
  [
    'a folder of a package',
    { 'raft.proto': service('entry.proto'), 'node_modules/log/v1/entry.proto': entry },
  ],
  ['a file that is not imported', { 'raft.proto': service(''), 'entry.proto': entry }],
  ['a missing import that it does not need', { 'raft.proto': service('gone.proto'), 'entry.proto': entry }],
  [
    'an older copy',
    { 'dist/raft.proto': service('', ''), 'raft.proto': service('e.proto'), 'e.proto': entry },
  ],
])('a message is decoded with %s', (_, files) => {
  expect(decoded(files)).toEqual({ term: 3, entry: { index: 7 } });
});

test.each([
  ['timestamp', 'Timestamp', { seconds: 7, nanos: 0 }],
  ['wrappers', 'Int64Value', 7],
])('google/protobuf/%s.proto needs no file', (file, type, value) => {
  const text = service(`google/protobuf/${file}.proto`, `google.protobuf.${type} value = 2;`);
  expect(decoded({ 'raft.proto': text })).toEqual({ term: 3, value });
});

test.each<[string, Files]>([
  ['no .proto file in the project describes /Raft/Append', {}],
  ['raft.proto imports "gone.proto", which was not found', { 'raft.proto': service('gone.proto') }],
  ['e.proto cannot be loaded: illegal', { 'raft.proto': service('e.proto'), 'e.proto': 'nonsense' }],
  ['raft.proto does not describe all fields of /Raft/Append', { 'raft.proto': service('', '') }],
  [
    'a.proto and b.proto describe /Raft/Append differently',
    { 'a.proto': service('', 'bytes entry = 2;'), 'b.proto': service('', 'bytes group = 2;') },
  ],
])('it is not decoded if %s', (reason, files) => expect(decoded(files)).toContain(reason));
