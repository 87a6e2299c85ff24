/**
 * `init sync` writes a sync engine that forgets an edit as soon as it has sent it, and two scenarios for it.
 * docs/protocols/sync.md follows it to the fix.
 */
import type { Example } from '../../init/init-templates.ts';

const replica = `\
// Each client of the scenarios runs this file. To test your engine, replace these three functions.
// Each may be async. Stormglass calls state() after each edit and between them, and compares the results.
import { syncReplica } from 'stormglass/notes';
import { Engine } from './engine.js';

let engine: Engine;

export const edit = syncReplica<{ id: string; kind: string; at: number }>({
  // In the simulation, the server has the name that the scenario gives it.
  open: () => void (engine = new Engine('server', 1234)),
  // The scenario draws the kind and the place of each edit, so that a report can show them.
  // Put the id into the data, so that a report can follow the edit.
  edit(id, { kind, at }) {
    if (kind === 'add') engine.change({ id, key: id, value: id });
    if (kind === 'set') engine.change({ id, key: \`key\${at}\`, value: id });
    if (kind === 'delete') engine.change({ id, key: \`key\${at}\`, value: null });
  },
  // sync.scenario.ts looks for the id of each edit, so it sets ONLY_IDS. merges.scenario.ts compares all
  // data.
  state: () => (process.env.ONLY_IDS ? new Set(engine.data().values()) : engine.data()),
});
`;

const engine = `\
// A small sync engine with one mistake. The server puts all edits into one order, and sends them to
// everybody.
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { createInterface } from 'node:readline';

export interface Edit {
  id: string;
  key: string;
  /** Null deletes the key. */
  value: string | null;
}

export class Engine {
  /** The edits in the order of the server, and those of this replica that it still has to send. */
  #confirmed: Edit[] = [];
  #outbox = new Map<string, Edit>();
  #socket: Socket | null = null;

  constructor(host: string, port: number) {
    if (existsSync('outbox.json')) this.#outbox = new Map(JSON.parse(readFileSync('outbox.json', 'utf8')));
    this.#connect(host, port);
  }

  change(edit: Edit): void {
    this.#outbox.set(edit.id, edit);
    // The saved outbox survives a crash of this client.
    writeFileSync('outbox.tmp', JSON.stringify([...this.#outbox]));
    renameSync('outbox.tmp', 'outbox.json');
    this.#send(edit);
  }

  data(): Map<string, string> {
    const data = new Map<string, string>();
    for (const { key, value } of [...this.#confirmed, ...this.#outbox.values()])
      if (value === null) data.delete(key);
      else data.set(key, value);
    return data;
  }

  #send(edit: Edit): void {
    if (this.#socket === null) return;
    this.#socket.write(\`\${JSON.stringify({ edit })}\\n\`, () => this.#outbox.delete(edit.id));
  }

  #connect(host: string, port: number): void {
    const socket = connect(port, host, () => {
      this.#socket = socket;
      socket.write(\`\${JSON.stringify({ since: this.#confirmed.length })}\\n\`);
      for (const edit of this.#outbox.values()) this.#send(edit);
    });
    createInterface(socket)
      .on('error', () => {})
      .on('line', (line) => {
        const edit: Edit = JSON.parse(line);
        this.#confirmed.push(edit);
        this.#outbox.delete(edit.id);
      });
    socket.on('close', () => {
      this.#socket = null;
      setTimeout(() => this.#connect(host, port), 1_000);
    });
  }
}
`;

const server = `\
// The server of the example engine. It keeps the edits in memory. Replace it with the server of your engine.
import { createServer, type Socket } from 'node:net';
import { createInterface } from 'node:readline';
import type { Edit } from './engine.js';

const edits: Edit[] = [];
const readers = new Set<Socket>();
const send = (socket: Socket, edit: Edit) => socket.write(\`\${JSON.stringify(edit)}\\n\`);

createServer((socket) => {
  socket.on('close', () => readers.delete(socket));
  createInterface(socket)
    .on('error', () => {})
    .on('line', (line) => {
      const { since, edit }: { since?: number; edit?: Edit } = JSON.parse(line);
      if (edit === undefined) {
        readers.add(socket);
        for (const missed of edits.slice(since)) send(socket, missed);
      } else if (!edits.some(({ id }) => id === edit.id)) {
        edits.push(edit);
        for (const reader of readers) send(reader, edit);
      }
    });
}).listen(1234);
`;

const scenario = (node: number): string => `\
import * as sg from 'stormglass';

// If your engine expects a browser, write true. Each client is then a tab, which loads the builds of packages
// for browsers, and has a localStorage and an IndexedDB that survive its crash.
const browser = false;

export default sg.scenario({
  name: 'sync',
  clients: 3,
  durationMs: 60_000,
  process: sg.services(
    { server: './server.ts' },
    { client: { run: './replica.ts', env: { ONLY_IDS: '1' }, browser }, node: ${node} },
  ),
  workload: sg.calls(
    {
      edit: ({ calls, client, clients, random }) => ({
        id: \`op\${1000 + calls * clients + client}\`,
        kind: 'add',
        at: random.below(4),
      }),
    },
    { thinkMs: [300, 6_000] },
  ),
  faults: [
    // Short partitions, and long ones in which heartbeats time out.
    sg.partitions({ everyMs: [2_000, 10_000] }),
    sg.partitions({ everyMs: [5_000, 30_000], lastMs: [5_000, 50_000] }),
    // On a slow link, a reset often loses a message, or only its acknowledgement.
    sg.slowLinks({ lastMs: [2_000, 10_000], delayUs: [50_000, 400_000] }),
    sg.resets({ everyMs: [500, 5_000] }),
    sg.clientFaults({ crash: 1, reload: browser ? 1 : 0, everyMs: [10_000, 60_000], lastMs: [500, 3_000] }),

    // The server must keep its data on a disk, or get it back from its clients.
    // sg.crashes({ power: 0, everyMs: [3_000, 30_000] }),

    // The server must also survive files that it had not synced: they may be missing, or torn.
    // sg.crashes({ power: 1, everyMs: [3_000, 30_000] }),

    // Clients must notice a dead connection that nobody closes, for example with a heartbeat.
    // A power cut leaves such connections, too.
    // sg.silentConnections(),
  ],
  // Each edit only adds its id here, so none may be lost or doubled. Remove additions if yours overwrite.
  // An edit must survive a crash once edit() has resolved. If your engine may lose it, write durable: false.
  properties: [sg.converges({ additions: true, durable: true })],
});
`;

const merges = (node: number): string => `\
// Short runs with quick, concurrent edits of a few places. In a long run, later edits hide a bad merge.
import * as sg from 'stormglass';

// List all kinds of edits that your replica can make, such as 'move', 'undo' and 'redo'.
const kinds = ['add', 'set', 'delete'];

export default sg.scenario({
  name: 'merges',
  clients: 3,
  durationMs: 5_000,
  // If your engine expects a browser, write browser: true.
  process: sg.services(
    { server: './server.ts' },
    { client: { run: './replica.ts', browser: false }, node: ${node} },
  ),
  workload: sg.calls(
    {
      edit: ({ calls, client, clients, random }) => ({
        id: \`op\${1000 + calls * clients + client}\`,
        kind: kinds[random.below(kinds.length)],
        at: random.below(4),
      }),
    },
    { thinkMs: [50, 600] },
  ),
  // Edits are concurrent if they are made before the others arrive.
  faults: [sg.slowLinks({ everyMs: [200, 1_500], lastMs: [500, 3_000], delayUs: [50_000, 400_000] })],
  properties: [sg.converges()],
});
`;

const test = `\
import { expectHolds } from 'stormglass';
import { test } from 'vitest';
import merges from './merges.scenario.js';
import sync from './sync.scenario.js';

test('the replicas converge', async () => {
  await expectHolds(sync, { seeds: 20 });
}, 180_000);

test('concurrent edits merge alike', async () => {
  await expectHolds(merges, { seeds: 100 });
}, 180_000);
`;

/** @param node the major version of Node that the programs see */
export const sync = (node: number): Example => ({
  files: [
    { path: 'replica.ts', about: 'three functions: open, edit, state', text: replica },
    { path: 'engine.ts', about: 'a sync engine with one bug', text: engine },
    { path: 'server.ts', about: 'its server', text: server },
    { path: 'sync.scenario.ts', about: 'a scenario: clients, faults, the check', text: scenario(node) },
    {
      path: 'merges.scenario.ts',
      about: 'a second one: short runs with concurrent edits',
      text: merges(node),
    },
    { path: 'sync.test.ts', about: 'runs both scenarios as Vitest tests', text: test },
  ],
  packages: [],
  scenario: 'sync.scenario.ts',
  next: [
    'The run will find an edit that gets lost.',
    'node_modules/stormglass/docs/protocols/sync.md shows how to fix it, and how to test your own engine.',
  ],
});
