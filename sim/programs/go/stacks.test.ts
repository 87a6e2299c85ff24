import { expect, test } from 'vitest';
import type { GoBinary } from './binary.ts';
import { lackOfCgo, panicIn } from './ending.ts';
import { frameOf } from './frames.ts';
import { Senders } from './senders.ts';

const binary = {
  ownFolders: new Map([['kv', '/home/me']]),
  packagesWithCgo: () => ['github.com/mattn/go-sqlite3'],
} as unknown as GoBinary;

const stack = (...places: string[]) =>
  places.map((place) => frameOf(binary, 'f', place.split(':')[0]!, Number(place.split(':')[1])));
const linesOf = (frames: ReturnType<typeof stack> | readonly ReturnType<typeof frameOf>[]) =>
  frames.map(({ file, line }) => `${file}:${line}`);

test('a panic has the frames of its goroutine, without those of Go and of the logger', () => {
  const printed = [
    ...['panic: tocommit(7) is out of range [recovered]', '', 'goroutine 9 [running]:'],
    ...['log.(*Logger).Panicf(0x1, {0x2, 0x3})', '\tlog/log.go:302 +0x7'],
    ...['go.etcd.io/raft.(*DefaultLogger).Panicf(...)', '\tgo.etcd.io/raft@v3.6.0/logger.go:137'],
    ...['go.etcd.io/raft.(*raftLog).commitTo(0x1, 0x7)', '\tgo.etcd.io/raft@v3.6.0/log_linux_.go:324 +0x1d'],
    ...['created by main.main in goroutine 1', '\tkv/main.go:20 +0x2'],
    ...['', 'goroutine 1 [select]:', 'main.main()', '\tkv/main.go:30 +0x4', ''],
  ];
  expect(panicIn(binary, printed.join('\n'))?.stack?.split('\n    ')).toEqual([
    'panic: tocommit(7) is out of range',
    'at go.etcd.io/raft.(*raftLog).commitTo (go.etcd.io/raft@v3.6.0/log_linux.go:324)',
    'at main.main (/home/me/main.go:20)',
  ]);
  expect(panicIn(binary, '')).toBeNull();
});

test('a program that ends for want of cgo is refused, and no other one', () => {
  expect(lackOfCgo('kv', binary, "Binary was compiled with 'CGO_ENABLED=0'")?.message).toContain(
    'go-sqlite3 needs cgo',
  );
  expect(lackOfCgo('kv', binary, 'the log is damaged')).toBeNull();
});

test('a message has the lines of the goroutine that has asked for it', () => {
  const senders = new Senders();
  const ofGrpc = stack('google.golang.org/grpc@v1.70.0/transport.go:5');
  senders.wakes(1, stack('google.golang.org/grpc@v1.70.0/call.go:3', 'kv/raft.pb.go:9', 'kv/raft.go:40'), 2);
  expect(linesOf(senders.of(2, ofGrpc))).toEqual(['/home/me/raft.go:40']);
  // The network has woken it since, so that line has nothing to do with its next write.
  senders.wakes(0, [], 2);
  expect(senders.of(2, ofGrpc)).toEqual([]);
});

test('a reply has the last line of its handler, and a message of a library has its line', () => {
  const senders = new Senders();
  senders.unlocks(1, stack('sync/mutex.go:64', 'kv/raft.go:77'));
  senders.unlocks(1, stack('sync/mutex.go:64', 'example.com/logger@v1.0.0/log.go:9'));
  expect(linesOf(senders.of(1, stack('net/rpc/server.go:360')))).toEqual(['/home/me/raft.go:77']);
  const ofLibrary = 'example.com/raft@v1.0.0/transport.go:12';
  expect(linesOf(senders.of(1, stack('bufio/bufio.go:643', ofLibrary)))).toEqual([ofLibrary]);
});
