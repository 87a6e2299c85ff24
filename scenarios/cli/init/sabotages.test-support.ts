/** The examples of `init` without their bugs, and the same few ways to break each of them. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { installPackage, runCommand } from '../tests/installed-package.test-support.ts';

type Edit = readonly [file: string, from: string | RegExp, to: string];

type Sabotage =
  | 'never starts'
  | 'never answers'
  | 'always refuses'
  | 'never replicates'
  | 'never syncs'
  | 'answers from a stale copy';

interface Sabotaged {
  readonly packages: readonly string[];
  readonly fix: readonly Edit[];
  /** A way is missing if it does not fit, as a single server cannot fail to replicate. */
  readonly ways: { readonly [way in Sabotage]?: readonly Edit[] };
}

const FOR_EVER = 'await new Promise(() => setInterval(() => {}, 1_000));';

const sabotaged: { readonly [example: string]: Sabotaged } = {
  machine: {
    packages: ['fast-check'],
    fix: [],
    ways: {
      'never starts': [['ledger.mts', 'export default', 'throw new Error("no licence");\nexport default']],
      'never answers': [
        ['ledger.mts', /(?<=(deposit|transfer)\(store, .*\) \{)/g, ' return new Promise(() => {}) as never;'],
      ],
      'always refuses': [
        ['ledger.mts', /(?<=(deposit|transfer)\(store, .*\) \{)/g, ' throw new Error("closed");'],
      ],
      'never replicates': [
        ['ledger.mts', /store\.put\(/g, 'own.set('],
        ['ledger.mts', /store\.get\(/g, 'own.get('],
        ['ledger.mts', 'export default', 'const own = new Map();\nexport default'],
      ],
      'answers from a stale copy': [
        [
          'ledger.mts',
          /(?<=balance: \(store, account: string\): number => )(.*),/,
          '(seen[account] ??= $1),',
        ],
        ['ledger.mts', 'export default', 'const seen: Record<string, number> = {};\nexport default'],
      ],
    },
  },
  protocol: {
    packages: [],
    fix: [],
    ways: {
      'never starts': [['tickets.ts', 'if (token === 0) ready = true;', '']],
      'never answers': [['tickets.ts', /transport\.send\(asked\.to.*/, '']],
      'always refuses': [
        ['tickets.ts', 'ticket: token }', 'ticket: -token }'],
        ['tickets.ts', "done(message.id, 'ok',", "done(message.id, message.ticket < 0 ? 'fail' : 'ok',"],
      ],
      'never syncs': [
        ['tickets.ts', 'disk.fsync(file, ticket);', "transport.send(from, { type: 'answer', id, ticket });"],
      ],
      'answers from a stale copy': [
        ['tickets.ts', 'let ready = false;', 'let ready = false;\n  const atStart = disk.size(file);'],
        ['tickets.ts', 'ticket: token }', 'ticket: atStart }'],
      ],
    },
  },
  raft: {
    packages: [],
    fix: [
      [
        'raft.ts',
        '  return reply(true);',
        '  await sync();\n  return { ...reply(true), ok: state.term === term };',
      ],
    ],
    ways: {
      'never starts': [['raft.ts', /  resetElectionTimer\(\);\n  setInterval.*/, '']],
      'never answers': [
        [
          'server.ts',
          'return (await propose(command)) ? result : null;',
          `await propose(command);\n  ${FOR_EVER}`,
        ],
      ],
      'always refuses': [['raft.ts', "if (role !== 'leader') return false;", 'if (role) return false;']],
      'never replicates': [
        ['raft.ts', 'state.log.slice(prevIndex, prevIndex + BATCH)', '[] as Entry[]'],
        ['raft.ts', 'if (next <= lastIndex()) await replicate(peer);', ''],
        ['raft.ts', '[majority - 1]!', '[0]!'],
      ],
      'never syncs': [['storage.ts', 'if (upTo > synced) await promisify(fsync)(file);', '']],
      'answers from a stale copy': [
        [
          'server.ts',
          '  const result = new',
          '  if (command.value === undefined) return { value: values.get(command.key) ?? null };\n  const result = new',
        ],
      ],
    },
  },
  lock: {
    packages: ['ioredis'],
    fix: [
      [
        'lock.ts',
        'redis.del(name)',
        `redis.eval("if redis.call('GET', KEYS[1]) == ARGV[1] then redis.call('DEL', KEYS[1]) end", 1, name, owner)`,
      ],
    ],
    ways: {
      'never starts': [['lock.ts', 'const redis =', `${FOR_EVER}\nconst redis =`]],
      'never answers': [['lock.ts', 'const owner =', `${FOR_EVER}\n  const owner =`]],
      'always refuses': [['lock.ts', 'const owner =', 'if (name) throw new Error("busy");\n  const owner =']],
      'never replicates': [['lock.ts', 'const owner =', 'name += process.env.HOSTNAME;\n  const owner =']],
      'answers from a stale copy': [
        ['lock.ts', 'while (!(await', 'while (!wasMine.has(name) && !(await'],
        ['lock.ts', '  try {', '  wasMine.add(name);\n  try {'],
        ['lock.ts', 'const redis =', 'const wasMine = new Set<string>();\nconst redis ='],
      ],
    },
  },
  sync: {
    packages: [],
    fix: [['engine.ts', ', () => this.#outbox.delete(edit.id));', ');']],
    ways: {
      'never starts': [['server.ts', '.listen(1234)', '']],
      'never answers': [['server.ts', /(?<=const send = .* => ).*/, 'void [socket, edit];']],
      'always refuses': [
        ['engine.ts', 'change(edit: Edit): void {', '$& if (edit) throw new Error("read-only");'],
      ],
      'never replicates': [['engine.ts', 'if (this.#socket === null) return;', 'if (edit) return;']],
      'never syncs': [['engine.ts', "renameSync('outbox.tmp', 'outbox.json');", '']],
      'answers from a stale copy': [
        [
          'engine.ts',
          'data(): Map<string, string> {',
          '#data?: Map<string, string>;\n  $& return (this.#data ??= this.#now()); }\n  #now() {',
        ],
      ],
    },
  },
  services: {
    packages: ['express', 'ioredis'],
    fix: [
      ['shop.ts', "method: 'POST', body: id", "method: 'POST', body: id, headers: { 'idempotency-key': id }"],
    ],
    ways: {
      'never starts': [['shop.ts', 'shop.listen(80);', '']],
      'never answers': [['shop.ts', "response.end('paid');", '']],
      'always refuses': [
        ['shop.ts', 'const { id } = request.params;', '$& if (id) return void response.sendStatus(503);'],
      ],
      'never replicates': [['shop.ts', /await fetch\('http:\/\/bank.*/, '']],
      'answers from a stale copy': [
        ['shop.ts', 'if (!(await redis.get(`paid:${id}`))) {', 'if (!isPaid) {\n    isPaid = true;'],
        ['shop.ts', 'const shop =', 'let isPaid = false;\nconst shop ='],
      ],
    },
  },
};

export const sabotages = Object.entries(sabotaged).flatMap(([example, { ways }]) =>
  Object.keys(ways).map((way) => [example, way as Sabotage] as const),
);

export const examples = Object.keys(sabotaged);

/** A project that lasts until the end of the test. @param way undefined: the example is correct */
export async function projectWith(example: string, way?: Sabotage): Promise<string> {
  const { packages, fix, ways } = sabotaged[example]!;
  const project = mkdtempSync(join(tmpdir(), 'stormglass-sabotage-'));
  onTestFinished(() => rmSync(project, { recursive: true, force: true }));
  writeFileSync(join(project, 'package.json'), '{ "type": "module" }');
  installPackage(project, 'vitest', ...packages);
  await runCommand(project, ['init', example]);
  edit(join(project, 'stormglass'), [...fix, ...(way === undefined ? [] : ways[way]!)]);
  return project;
}

/** @param folder has the files of one example */
export function edit(folder: string, edits: readonly Edit[]): void {
  for (const [file, from, to] of edits) {
    const text = readFileSync(join(folder, file), 'utf8');
    const changed = text.replace(from, to);
    if (changed === text) throw new Error(`${file} of the example no longer has ${String(from)}`);
    writeFileSync(join(folder, file), changed);
  }
}
