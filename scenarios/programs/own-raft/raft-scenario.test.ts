import { expect, test } from 'vitest';
import type { Handlers } from '../../../properties/property.ts';
import { inMacrotask } from '../../engine/run/macrotask.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import {
  partitions,
  raftSafety,
  raftScenario,
  scenario,
  services,
  type RaftOptions,
} from '../../backends/index.ts';
import { folderWith } from '../../../dev/build/folders.ts';

const from = folderWith({
  'tcp.mjs': `
    import { connect, createServer } from 'node:net';
    const [port, peer] = process.argv.slice(2).map(Number);
    createServer((socket) => socket.end(socket.remoteAddress)).listen(port, '127.0.0.1');
    setInterval(() => connect(peer, 'localhost').on('data', (data) => console.log('from', String(data))).on('error', () => {}), 200);`,
  'udp.mjs': `
    import { createSocket } from 'node:dgram';
    const [port, peer] = process.argv.slice(2).map(Number);
    const socket = createSocket('udp4', (data, from) =>
      String(data) === 'ping' ? socket.send(from.address, from.port, from.address) : console.log('from', String(data)),
    ).bind(port, '127.0.0.1');
    setInterval(() => socket.send('ping', peer, 'localhost'), 200);`,
  'all.mjs': `
    const notes = globalThis[Symbol.for('stormglass.notes')];
    for (const candidate of ['a', 'b']) notes.protocol('raft.voted', [1, candidate], () => {});
    setInterval(() => {}, 1_000);`,
  'common.cjs': 'module.exports = { write() {}, read() {} };',
  'read-only.mjs': 'export function read() {}',
});

function runPair(run: string, sharedLocalhost: boolean, faults: RaftOptions['faults'] = []) {
  const printed: { at: number; text: string }[] = [];
  const pair = { a: { run, args: ['7001', '7002'] }, b: { run, args: ['7002', '7001'] } };
  const process = services(pair, { from, sharedLocalhost });
  const listener: Handlers = { printed: ({ text }, { at }) => void printed.push({ at, text }) };
  const result = runSeed(scenario({ name: 'pair', durationMs: 1_500, process, faults, properties: [] }), 1, {
    listener,
  });
  return { printed, warnings: Object.keys(result.counters?.['in-vain'] ?? {}) };
}

test('a scenario with the rules of Raft also looks for livelocks', () =>
  inMacrotask(() => {
    const process = services({ a: { run: './udp.mjs', args: ['7001', '7002'] } }, { from });
    const ofRaft = scenario({ name: 'raft', durationMs: 100, process, properties: raftSafety });
    expect(ofRaft.properties.map(({ id }) => id)).toEqual(
      expect.arrayContaining(['followers-catch-up', 'elections-end']),
    );
  }));

test.each(['./tcp.mjs', './udp.mjs'])(
  '%s reaches its peer at localhost, over a link that faults hit',
  (run) =>
    inMacrotask(() => {
      const cut = partitions({ everyMs: 700, lastMs: 5_000, kinds: { isolated: 1 } });
      const { printed, warnings } = runPair(run, true, [cut]);
      expect(new Set(printed.map(({ text }) => text))).toEqual(new Set(['from 127.0.0.1']));
      expect([printed.filter(({ at }) => at > 750_000), warnings]).toEqual([[], []]);
    }),
);

test('without the option, the warning names it', () =>
  inMacrotask(() => {
    const { printed, warnings } = runPair('./tcp.mjs', false);
    expect([printed, warnings[0]]).toEqual([
      [],
      expect.stringMatching(/localhost:7002.* Connect to b:7002 instead.*sharedLocalhost: true also works$/),
    ]);
  }));

test('the notes of replicas that share a process leave the run undecided', () =>
  inMacrotask(() => {
    const process = services({ all: './all.mjs' }, { from });
    const { findings, undecided } = runSeed(
      scenario({ name: 'one', durationMs: 500, process, properties: raftSafety }),
      1,
    );
    expect([findings, undecided[0]?.message]).toEqual([
      [],
      expect.stringContaining('Only the host all made notes of Raft'),
    ]);
  }));

const replica = { run: './tcp.mjs', port: 7001 };

test.each(['logs', 'nothing'] as const)(
  'if messages show %s, the faults leave a calm beginning, and crash no other host',
  (messagesShow) => {
    const replicas = { a: replica, b: replica, c: replica };
    const options = { from, replicas, services: { store: './tcp.mjs' }, electionMs: 100, crashes: true };
    const raft = raftScenario({ ...options, messagesShow });
    const episodes = Array.from({ length: 20 }, (_, seed) => raft.plan(seed + 1).world.episodes).flat();
    const times = episodes.flatMap(({ when }) => ('atUs' in when ? when.atUs : []));
    expect(Math.min(...times)).toBeGreaterThanOrEqual(800_000);
    const hit = episodes.flatMap(({ target }) => ('hosts' in target ? target.hosts : []));
    expect([...new Set(hit)].sort()).toEqual([0, 1, 2]);
  },
);

test.each([
  [{ replicas: { a: replica } }, 'at least two hosts; got 1'],
  [{ replicas: { a: replica, b: { run: './tcp.mjs' } } }, '"b" needs the port'],
  [{ electionMs: '150' }, 'electionMs must be a whole number'],
  [{ crashes: undefined }, 'crashes must be true or false'],
  [{ write: 'PUT /kv/' }, 'write has no $value'],
  [{ read: 'kv/$key' }, 'read must be a method'],
  [{ client: './read-only.mjs' }, 'and also write or read'],
  [{ client: './read-only.mjs', write: undefined }, 'exports no function "write"'],
  [
    { replicas: { a: replica, b: { ...replica, envFiles: ['.env'] } } },
    '.env of envFiles cannot be read (ENOENT)',
  ],
  [{ client: './common.cjs', write: undefined }, 'cannot be told from its text'],
  [{ services: { a: './tcp.mjs' } }, '"a" is both a replica and one of the services'],
  [{ via: 'gateway:80' }, 'via must name a host of the scenario'],
  [{ messagesShow: 'all' }, 'messagesShow must be'],
  [{ replicas: { a: replica, b: { ...replica, aliases: ['a'] } } }, 'is the name of another host'],
  [{ election: 150 }, 'has no "election"'],
  [{ vary: 'yes' }, 'vary takes true or false'],
])('raftScenario() refuses %j', (changes, message) => {
  const options = {
    from,
    replicas: { a: replica, b: replica },
    write: 'PUT /kv/$value',
    electionMs: 150,
    crashes: false,
  };
  expect(() => raftScenario({ ...options, ...changes } as RaftOptions)).toThrow(message);
});
