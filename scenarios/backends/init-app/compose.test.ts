/** The expected values are those of `docker compose config` 5.5, and of the Dockerfile reference. */
import { describe, expect, test } from 'vitest';
import { readCompose } from '../../programs/project/compose.ts';
import { Project } from '../../programs/project/project.ts';
import { appOf, envOf, folderWith, needing, type Files } from './project.test-support.ts';

function containersOf(files: Files, paths = Object.keys(files).filter((path) => path.endsWith('.yaml'))) {
  const all = readCompose(new Project(folderWith(files)), paths, () => undefined);
  return Object.fromEntries(all.map((one) => [one.name, { ...one, env: Object.fromEntries(one.env) }]));
}

describe('files merge', () => {
  const base = `services:
  api:
    build: { context: api, dockerfile: d.docker, target: prod, args: { A: a } }
    command: [node, a.js]
    environment: { KEPT: k, EMPTIED: e, RESET: r, UNKNOWN: u }
    ports: ['1:1']
    volumes: ['./a:/x']
    depends_on: [redis]
  redis: { image: redis }`;
  const overridden = (services: string) =>
    containersOf({ 'a.yaml': base, 'b.yaml': `services: { ${services} }` });

  test.each([
    [
      'build: { target: dev, args: [B=b] }',
      {
        build: {
          dockerfile: 'api/d.docker',
          target: 'dev',
          args: new Map(Object.entries({ A: 'a', B: 'b' })),
        },
      },
    ],
    ['build: !override { target: dev }', { build: { dockerfile: 'Dockerfile', args: new Map() } }],
    ['command: [node, b.js]', { command: ['node', 'b.js'] }],
    ["ports: ['2:2']", { ports: [{ target: '1' }, { target: '2' }] }],
    ["ports: !override ['2:2']", { ports: [{ target: '2' }] }],
    ["volumes: ['./b:/x']", { mounts: [{ source: 'b', target: '/x' }] }],
    ['depends_on: !reset []', { needs: [] }],
  ])('%s', (change, expected) => {
    expect(overridden(`api: { ${change} }`)['api']).toMatchObject(expected);
  });

  test('"" and !reset clear a variable, and a ${NAME} that only the user knows does not', () => {
    const { api } = overridden(`api: { environment: { EMPTIED: "", RESET: !reset null, UNKNOWN: "\${X}" } }`);
    expect(api!.env).toEqual({ KEPT: 'k', EMPTIED: '', UNKNOWN: 'u' });
  });

  test.each(['{ KEPT: null }', '[KEPT]'])('a variable loses its value with %s', (change) => {
    expect(overridden(`api: { environment: ${change} }`)['api']!.env).toMatchObject({
      KEPT: null,
      RESET: 'r',
    });
    const text = `services: { api: { env_file: a.env, environment: ${change} } }`;
    expect(containersOf({ 'a.yaml': text, 'a.env': 'KEPT=k' })['api']!.env).toEqual({ KEPT: null });
  });

  test('a null removes a command and an argument of the build, but no list or mapping', () => {
    const { api } = overridden(
      'api: { command: null, build: { args: { A: null } }, ports: null, environment: null }',
    );
    expect([api!.command, api!.build!.args.get('A')]).toEqual([undefined, null]);
    expect(api).toMatchObject({ ports: [{ target: '1' }], env: { KEPT: 'k' } });
  });

  test('!reset removes a service', () => {
    expect(Object.keys(overridden('redis: !reset null'))).toEqual(['api']);
  });

  test('the documents of one file merge as files do', () => {
    const { api } = containersOf({ 'a.yaml': `${base}\n---\nservices: { api: { build: { target: dev } } }` });
    expect(api!.build).toMatchObject({ dockerfile: 'api/d.docker', target: 'dev' });
  });

  test('extends merges by key, too', () => {
    const text = `${base}\n  worker: { extends: api, build: { target: dev }, environment: { KEPT: !reset null } }`;
    const { worker } = containersOf({ 'a.yaml': text });
    expect([worker!.build!.dockerfile, Object.keys(worker!.env), worker!.aliases]).toEqual([
      'api/d.docker',
      ['EMPTIED', 'RESET', 'UNKNOWN'],
      ['worker'],
    ]);
  });

  test('the paths of an override begin at the first file', () => {
    const { api } = containersOf({ 'a.yaml': base, 'dev/b.yaml': 'services: { api: { build: ./other } }' });
    expect(api!.build!.context).toBe('other');
  });

  test('the override need not be named like the main file, and only the first one counts', () => {
    const withValue = (value: string) => `services: { api: { build: ., environment: { ${value}: x } } }`;
    const env = envOf({
      'compose.yaml': withValue('MAIN'),
      'docker-compose.override.yml': withValue('FIRST'),
      'docker-compose.override.yaml': withValue('SECOND'),
    });
    expect([env['MAIN'], env['FIRST'], env['SECOND']]).toEqual(['x', 'x', undefined]);
  });
});

describe('values', () => {
  const ofEnvFile = (line: string, file = 'a.env') =>
    containersOf({ 'a.env': `B=b\n${line}\n`, 'a.yaml': `services: { api: { env_file: [${file}] } }` })[
      'api'
    ]!.env['A'];

  test.each([
    ['A=https://shop.example/#/reset', 'https://shop.example/#/reset'],
    ['A=#ff0000', '#ff0000'],
    ['A=x #comment', 'x'],
    ['A="x # y" # z', 'x # y'],
    [String.raw`A='$B \n'`, String.raw`$B \n`],
    [String.raw`A="a\n\"q\" \$x $B"`, 'a\n"q" $x b'],
    ['export A=$B-$$x', 'b-$x'],
    ['A="two\nlines"', 'two\nlines'],
    ['A=a"b"c\r', 'a"b"c'],
  ])('of env_file: %s', (line, value) => {
    expect(ofEnvFile(line)).toBe(value);
  });

  test('of a raw env_file stay as they are', () => {
    expect(ofEnvFile('A="$B" #c', '{ path: a.env, format: raw }')).toBe('"$B" #c');
  });

  test.each([
    [['dotenv'], 'app$dev ${CITY}'],
    [['@nestjs/config'], 'app$dev ${CITY}'],
    [['dotenv', 'dotenv-expand'], 'app Bern'],
    [[], 'app Bern'],
  ])('of the example, with the packages %j', (packages, value) => {
    const env = envOf({ '.env.example': 'CITY=Bern\nTITLE=app$dev ${CITY}' }, needing(...packages));
    expect(env['TITLE']).toBe(value);
  });

  test('of the example follow Compose if it hands the file to the application', () => {
    const files = {
      '.env.example': 'CITY=Bern\nTITLE=${CITY}#1',
      'compose.yaml': 'services: { api: { build: ., env_file: .env } }',
    };
    expect(envOf(files, needing('dotenv'))['TITLE']).toBe('Bern#1');
  });

  test('of a Dockerfile follow its quotes, and build.args', () => {
    const env = envOf({
      'compose.yaml': 'services: { api: { build: { args: { MODE: fast, SIZE: big, UNDECLARED: x } } } }',
      Dockerfile: String.raw`FROM node:20
ARG MODE=slow
ARG SIZE
ENV MODE=$MODE PRICE="\$5 each" LIT='$HOME_X' \
  MIXED=a\ b$SIZE$UNDECLARED
ENV OLD two "plain" words`,
    });
    expect(env).toMatchObject({
      MODE: 'fast',
      PRICE: '$5 each',
      LIT: '$HOME_X',
      MIXED: 'a bbig',
      OLD: 'two plain words',
    });
  });
});

test('only files that exist count as read', () => {
  expect(appOf({ 'compose.yaml': 'services: { api: { build: . } }' }).read).toEqual([
    'package.json',
    'compose.yaml',
  ]);
});
