import { expect, test } from 'vitest';
import { projectWith } from '../files.test-support.ts';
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

test('each service becomes a replica, another host, or is named as left out', () => {
  expect(
    clusterOf(`
  db: { image: 'redis:7' }
  metrics: { image: prom/prometheus }
  gateway: { build: ., command: node gateway.js }
  a: { build: ., env_file: .env }
  b: { build: . }`),
  ).toMatchObject({
    replicas: [
      { host: 'a', run: 'raft.js', env: { PORT: '80' }, envFiles: ['.env'] },
      { host: 'b', run: 'raft.js', envFiles: [] },
    ],
    programs: [{ host: 'gateway', run: 'gateway.js' }],
    servers: { db: { server: 'redis' } },
    leftOut: ['metrics, because Stormglass has no server for its image prom/prometheus.'],
  });
});

test('no value of .env reaches the scenario', () => {
  expect(JSON.stringify(clusterOf('\n  a: { build: ., env_file: .env }'))).not.toContain('hunter2');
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
