/** The generated pages of docs/reference/ are up to date, and name all that exists and nothing else. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { modelNamed, modelNames } from '../../../properties/history/linearizability/models-by-name.ts';
import { exitCodes } from '../../../reports/result/exit-codes.ts';
import { builtInFaults } from '../../../sim/faults/nemesis/built-in.ts';
import { root } from '../../../scenarios/cli/tests/installed-package.test-support.ts';
import { configSchema } from '../../../scenarios/engine/project/config-schema.ts';
import * as stormglass from '../../../scenarios/backends/index.ts';
import { isRenewing } from '../captures.test-support.ts';
import { readPage } from '../manual.test-support.ts';
import { fieldsOf } from '../reference/declarations.test-support.ts';
import { errorCodes } from '../reference/error-codes.test-support.ts';
import { faultDefaults } from '../reference/fault-defaults.test-support.ts';
import { modelTexts } from '../reference/model-texts.test-support.ts';
import { configuration, pages, withOptions } from './pages.test-support.ts';

const sorted = (names: Iterable<string>): string[] => [...new Set(names)].sort();

test.each(Object.entries(pages))(
  '%s.md is up to date, and each of its entries has a text',
  (name, render) => {
    const path = join(root, `docs/reference/${name}.md`);
    const text = render();
    if (isRenewing) writeFileSync(path, text);
    expect(readFileSync(path, 'utf8'), 'renew it with npm run reference').toBe(text);
    expect(text.match(/^- .*: ?$/gm)).toBeNull();
  },
);

/** The names that a function accepts. It lists them when it refuses one that is like none of them. */
function namesAcceptedBy(call: (wrong: never) => unknown): string[] {
  try {
    call({ zzzzzzzzzzzzzzzzzzzzzzzz: 1 } as never);
  } catch (error) {
    const [, names] = /^Write (?:one of )?(.*)\.$/.exec((error as { next: string }).next)!;
    return sorted(names!.split(', '));
  }
  throw new Error('it accepted an unknown name');
}

const any = { name: 'any', nodes: 5, durationMs: 200_000, process: stormglass.replica(), properties: [] };

describe('the page of options has all fields of', () => {
  const { scenario, services, calls } = stormglass;
  const deprecated = ['reach'];
  test.each<[string, (wrong: never) => unknown]>([
    ['scenario', (wrong: object) => scenario({ ...any, ...wrong })],
    ['Service', (shop) => services({ shop })],
    ['services', (wrong) => services({}, wrong)],
    ['calls', (wrong) => calls({ pay: {} }, wrong)],
    ['redis', stormglass.redis],
    ['sentinel', stormglass.sentinel],
    ['balancer', (wrong: object) => stormglass.balancer({ to: 'shop', ...wrong })],
    ['postgres', stormglass.postgres],
    ['smtp', stormglass.smtp],
    ['openApi', (wrong) => stormglass.openApi('http://api/docs', wrong)],
    ['recorded', (wrong) => stormglass.recorded('./none.har', wrong)],
    ['stub', (wrong) => stormglass.stub('./bank.ts', wrong)],
  ])('%s', (name, call) => {
    expect(Object.values(withOptions).flat()).toContain(name);
    expect(sorted(fieldsOf(name).map((field) => field.name))).toEqual(
      namesAcceptedBy(call).filter((field) => !deprecated.includes(field)),
    );
  });

  test('the configuration', () => {
    expect(sorted(Object.keys(configuration))).toEqual(sorted(Object.keys(configSchema.shape)));
  });
});

describe('faults', () => {
  const makers = stormglass as unknown as Record<string, (options: object) => stormglass.Nemesis>;
  const rows = Object.values(faultDefaults).flatMap((topic) => Object.entries(topic));
  const services = [{ name: 'shop', hosts: [0, 1], kind: 'program' }];
  const process = { ...any.process, services };
  const episodesOf = (fault: stormglass.Nemesis): unknown => {
    const { plan } = stormglass.scenario({ ...any, process, clients: 2, faults: [fault] });
    return [1, 2, 3].map((seed) => plan(seed).world.episodes);
  };

  test('the page has every fault, and every kind of partition', () => {
    expect(sorted(rows.map(([name]) => name))).toEqual(sorted(Object.keys(builtInFaults)));
    for (const kind of namesAcceptedBy((kinds) => stormglass.partitions({ kinds })))
      expect(readPage('reference/faults')).toContain(`\`${kind}\``);
  });

  test.each(rows)('%s has these options and defaults', (name, defaults) => {
    const required = name === 'clientFaults' ? { crash: 1 } : {};
    expect(sorted(Object.keys(defaults))).toEqual(namesAcceptedBy(makers[name]!));
    expect(episodesOf(makers[name]!({ ...defaults, ...required }))).toEqual(
      episodesOf(makers[name]!(required)),
    );
  });
});

test('the page of models lists every name, with operations of that model', () => {
  const ofTheCore = ['siblings', 'lock', 'barrier'];
  expect(sorted([...Object.keys(modelTexts), ...ofTheCore])).toEqual(sorted(modelNames));
  for (const [name, { operations }] of Object.entries(modelTexts))
    for (const f of operations.map((text) => /^`(\w+)`/.exec(text)?.[1]))
      expect(modelNamed(name).handles?.({ f, key: 'k' }), `${name}: ${f}`).toBe(true);
});

describe('errors', () => {
  /** Programs get Node's errors and those of their servers, which are not Stormglass's. */
  const others = /\.test(-support)?\.ts$|^sim\/(programs|platform)\/|^dev\/(.*\/)?programs\/|\/packages\//;
  const source = ['core', 'sim', 'properties', 'reports', 'scenarios', 'dev']
    .flatMap((top) =>
      readdirSync(join(root, top), { recursive: true, encoding: 'utf8' }).map(
        (path) => `${top}/${path.replaceAll('\\', '/')}`,
      ),
    )
    .filter((path) => path.endsWith('.ts'))
    .map((path) => ({ path, text: readFileSync(join(root, path), 'utf8') }))
    .filter(({ path, text }) => !others.test(path) || text.includes('export type GuestCode'))
    .map(({ text }) => text)
    .join('\n');
  const found = (pattern: RegExp): string[] => [...source.matchAll(pattern)].map(([, code]) => code!);

  function codesOfSource(): string[] {
    // `importFile` adds one of four endings to the code that it is given.
    const files = found(/importFile\(\w+, '(\w+)'/g);
    const endings = found(/`\$\{code\}(_[A-Z_]+)`/g);
    const codes = [
      ...found(/(?<!env(?:ironment)?\[)'([A-Z]+(?:_[A-Z]+)+)'/g),
      ...found(/(?:Error\(\s*|code: |\| )'([A-Z]{3,})'/g),
      ...files.flatMap((file) => endings.map((ending) => file + ending)),
    ];
    // A configuration is loaded only if it exists under one of its names.
    const never = [...files, 'CONFIG_FILE_NOT_FOUND', 'CONFIG_FILE_KIND'];
    // Codes of Node and of the YAML parser, signals, system calls, and names of variables, of Git and of
    // GraphQL.
    const foreign =
      /^(ERR_|RESOURCE_EXHAUSTION|SIG|SYS_|F_|STORMGLASS_|COMPOSE_|CI_NODE_|JOB_COMPLETION|NEXT_TELE|NODE_(ENV|OPTIONS)|REDIS_|RACE_|DUPLICATE_KEY|API_KEY$|HEAD$|NON_NULL$)/;
    const ofTlsOrDns = /^(CERT_|UNABLE_TO_|INVALID_PURPOSE|EAI_)|SELF_SIGNED_CERT/;
    return sorted(
      codes.filter((code) => !never.includes(code) && !foreign.test(code) && !ofTlsOrDns.test(code)),
    );
  }

  test('the page has every error code', () => {
    const listed = Object.values(errorCodes).flatMap((section) => Object.keys(section));
    expect(sorted(listed.flatMap((codes) => codes.split(', ')))).toEqual(codesOfSource());
  });

  test('the table of verdicts has every exit code', () => {
    const badInput = 2;
    expect(sorted(readPage('testbed/read-a-failure').match(/(?<=^\| )\d+/gm)!)).toEqual(
      sorted([...Object.values(exitCodes), badInput].map(String)),
    );
  });
});
