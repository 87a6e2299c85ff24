import { expect, test } from 'vitest';
import { projectWith } from '../../../dev/build/folders.ts';
import { Project } from '../project/project.ts';
import { clusterOfCompose } from './compose-cluster.ts';
import { UNKNOWN_FILE } from './start-lines.ts';

const image = { Dockerfile: 'FROM node:20\nENV PORT=80\nCMD ["node", "raft.js"]' };

function clusterOf(services: string, files: { [path: string]: string } = image) {
  const all = { 'package.json': '{}', 'raft.js': '', 'gateway.js': '', '.env': 'SECRET=hunter2', ...files };
  return clusterOfCompose(new Project(projectWith({ ...all, 'compose.yml': `services:${services}` })), [
    'compose.yml',
  ]);
}

test('each service becomes a program, a server, or is named as left out', () => {
  expect(
    clusterOf(`
  db: { image: 'redis:7' }
  metrics: { image: prom/prometheus }
  gateway: { build: ., command: node gateway.js }
  a: { build: ., env_file: .env }
  b: { build: . }`),
  ).toMatchObject({
    replicas: [
      { host: 'gateway', run: 'gateway.js' },
      { host: 'a', run: 'raft.js', env: { PORT: '80' }, envFiles: ['.env'] },
      { host: 'b', run: 'raft.js', envFiles: [] },
    ],
    isUnsorted: true,
    servers: { db: { server: 'redis' } },
    leftOut: ['metrics, because Stormglass has no server for its image prom/prometheus.'],
  });
});

test.each([
  [
    'RUN CGO_ENABLED=0 go build -a -tags netgo -o /node ./cmd/kv\nFROM alpine\nENTRYPOINT ["/bin/node"]',
    '[-id, a]',
  ],
  ['RUN go mod download && \\\n  go install -tags=netgo ./cmd/kv', 'sh -c "./kv -id a"'],
])('a binary of Go stands for the package that the Dockerfile builds: %#', (steps, command) => {
  const files = { Dockerfile: `FROM golang\n${steps}`, 'cmd/kv/main.go': 'package main' };
  expect(clusterOf(`\n  a: { build: ., command: ${command} }`, files).replicas).toMatchObject([
    { run: 'cmd/kv', goBuild: ['-tags=netgo'], args: ['-id', 'a'] },
  ]);
});

test('no value of .env reaches the scenario', () => {
  expect(JSON.stringify(clusterOf('\n  a: { build: ., env_file: .env }'))).not.toContain('hunter2');
});

test('the scenario refers to the variables of .env, wherever Compose would use them', () => {
  const files = { ...image, '.env': 'SECRET=hunter2\nPORT=7000\nNAME=first', 'a.env': 'URL=a:${PORT}' };
  const cluster = clusterOf(
    `
  a:
    build: .
    container_name: \${NAME}
    command: node raft.js --key=\${SECRET}
    env_file: a.env
    environment: [SECRET, 'AT=:\${PORT:-1}', 'OTHER=\${NONE:-$$1}']
  b: { build: ., env_file: .env, command: sh -c 'node raft.js $$PORT' }`,
    files,
  );
  expect(cluster.interpolateFrom).toEqual(['.env']);
  expect(cluster.replicas.map(({ host, args, env }) => [host, args, env])).toEqual([
    [
      'first',
      ['--key=${SECRET}'],
      { PORT: '80', URL: 'a:${PORT}', SECRET: '${SECRET}', AT: ':${PORT}', OTHER: '$$1' },
    ],
    // The PORT of the image would win over that of envFiles.
    ['b', ['${PORT}'], {}],
  ]);
});

test('a scenario does not need a .env that no program uses', () => {
  expect(clusterOf('\n  a: { build: . }')).not.toHaveProperty('interpolateFrom');
});

test('a host keeps its fixed addresses, and its names in each network', () => {
  const { replicas, servers, rareNames } = clusterOf(`
  a:
    build: .
    environment: { PEERS: '172.28.0.11,b.other_back' }
    links: ['db:store']
    extra_hosts: ['second:172.28.0.12']
    networks: { back: { ipv4_address: 172.29.0.11 }, raft: { ipv4_address: 172.28.0.11, aliases: [one] } }
  b: { build: ., networks: { back: { ipv4_address: 172.28.0.12 } } }
  db: { image: redis, networks: { outer: { ipv4_address: 172.30.0.2 } } }
name: kv
networks: { raft: { name: net }, back: , outer: { external: true } }`);
  expect([...replicas, servers['db']]).toMatchObject([
    { aliases: ['one', 'a.net', 'one.net'], addresses: ['172.28.0.11', '172.29.0.11'] },
    { aliases: ['second', 'b.other_back'], addresses: ['172.28.0.12'] },
    { aliases: ['db.outer', 'store'], addresses: ['172.30.0.2'] },
  ]);
  expect(rareNames?.['b']).toEqual(['kv-b-1', 'b.kv_back', 'kv-b-1.kv_back']);
});

test('a command runs in the folder that its container mounts or builds', () => {
  const files = {
    'a/main.js': '',
    'b/main.js': '',
    'c/main.js': '',
    'c/Dockerfile': 'FROM node\nCMD node main.js',
  };
  const { replicas } = clusterOf(
    `
  a: { image: node, working_dir: /app/a, volumes: ['.:/app'], command: node main.js }
  b: { image: node, working_dir: /app, volumes: ['./b:/app'], command: node main.js }
  c: { build: ./c }`,
    files,
  );
  expect(replicas.map(({ run }) => run)).toEqual(['a/main.js', 'b/main.js', 'c/main.js']);
});

test('a replica keeps all of its names', () => {
  expect(
    clusterOf(`
  node1: { build: ., container_name: raft1 }
  node_2: { build: ., hostname: second, networks: { default: { aliases: [peer] } } }`).replicas,
  ).toMatchObject([
    { host: 'raft1', aliases: ['node1'] },
    { host: 'second', aliases: ['node_2', 'peer'], env: { HOSTNAME: 'second' } },
  ]);
});

test('services may share the image that one of them builds', () => {
  const { replicas } = clusterOf(`
  a: { build: ., image: my-raft }
  b: { image: 'my-raft:latest' }`);
  expect(replicas.map(({ host, run }) => [host, run])).toEqual([
    ['a', 'raft.js'],
    ['b', 'raft.js'],
  ]);
});

test('each copy of deploy.replicas is a host, with the name that its peers use', () => {
  const services =
    '\n  raft: { build: ., deploy: { replicas: 2 }, environment: { PEERS: "kv-raft-1,kv-raft-2" } }';
  expect(clusterOf(services).replicas).toMatchObject([
    { host: 'raft-1', aliases: ['raft', 'kv-raft-1'] },
    { host: 'raft-2', aliases: ['raft', 'kv-raft-2'] },
  ]);
});

test('a command may choose between nodemon and node', () => {
  const Dockerfile = String.raw`FROM node:20
CMD ["sh", "-c", "if [ \"$WATCH\" = \"1\" ]; then npx nodemon raft.js $ID; else node raft.js $ID; fi"]`;
  const { replicas } = clusterOf("\n  a: { build: ., environment: { ID: '1', WATCH: '0' } }", { Dockerfile });
  expect(replicas).toMatchObject([{ run: 'raft.js', args: ['1'] }]);
});

test('the Dockerfile may have its name in lower case', () => {
  expect(clusterOf('\n  a: { build: . }', { dockerfile: image.Dockerfile }).replicas[0]!.run).toBe('raft.js');
});

test('if no command is understood, the built services keep their variables, and the user fills in the file', () => {
  expect(clusterOf('\n  a: { build: ., command: ./raft.bin, environment: { ID: a } }')).toMatchObject({
    replicas: [{ host: 'a', run: UNKNOWN_FILE, env: { ID: 'a' } }],
    leftOut: [expect.stringContaining('./raft.bin')],
  });
  expect(() => clusterOf('\n  a: { image: etcd }')).toThrow('No file was written');
});
