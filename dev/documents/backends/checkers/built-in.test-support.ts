/** Collects the built-in checkers from the code, together with the names that enable them. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { stateMachine } from '../../../../core/host/state-machine.ts';
import * as exported from '../../../../properties/programs/index.ts';
import type { Property } from '../../../../properties/property.ts';
import { atomicCalls } from '../../../../scenarios/backends/atomic/atomic-calls.ts';
import { healthy } from '../../../../scenarios/backends/production/healthy.ts';
import { warnings } from '../../../../scenarios/backends/production/warnings.ts';
import { root } from '../../../../scenarios/cli/tests/installed-package.test-support.ts';
import type { Scenario } from '../../../../scenarios/engine/author/scenario.ts';
import {
  barrierScenario,
  electionScenario,
  lockScenario,
} from '../../../../scenarios/programs/card/card-scenario.ts';
import { propertiesOfMachine } from '../../../../scenarios/machine/properties.ts';
import { folderWith } from '../../../build/folders.ts';
import { raftScenario } from '../../../../scenarios/programs/own-raft/raft-scenario.ts';
import { catalogue } from '../../../../scenarios/catalogue/index.ts';
import { clientScenario } from '../../../../scenarios/programs/public-client/scenarios.ts';
import { serveScenario } from '../../../../scenarios/backends/serve/scenario.ts';
import { publicClientScenarios } from '../../../../properties/programs/traits.ts';

/** Something that a user writes in a scenario, such as `raftSafety`, and the checkers that it adds. */
interface Source {
  readonly name: string;
  readonly checkers: readonly Property[];
}

const isProperty = (value: unknown): value is Property =>
  typeof (value as Partial<Property> | null)?.watch === 'function';

/** The functions of `stormglass/properties` are pure, so it is safe to try each without arguments. */
function sourceOf([name, value]: [string, unknown]): Source {
  if (typeof value !== 'function') return { name, checkers: [value].flat().filter(isProperty) };
  try {
    return { name: `${name}()`, checkers: [(value as () => unknown)()].filter(isProperty) };
  } catch {
    return { name, checkers: [] };
  }
}

const ofScenario = (name: string, { properties }: Scenario): Source => ({ name, checkers: properties });

/** No scenario is run, so the programs only have to exist. */
const from = folderWith({
  'empty.mjs': '',
  'client.mjs': 'export function write() {}\nexport function read() {}',
});
const card = { adapter: './empty.mjs', from };
const replica = { run: './empty.mjs', port: 7000 };
const ownRaft = {
  replicas: { a: replica, b: replica, c: replica },
  client: './client.mjs',
  electionMs: 150,
  crashes: false,
  from,
};

const ofAnyMachine = propertiesOfMachine(stateMachine({ name: 'any', commands: {} })).filter(
  ({ family }) => family === 'machine',
);

export const sources: readonly Source[] = [
  ...Object.entries(exported)
    // This list is `@internal`. The scenarios of the catalogue have its checkers.
    .filter(([name]) => name !== 'agentProperties')
    .map(sourceOf),
  ...exported.modelNames.map((name) => ({
    name: `linearizable('${name}')`,
    checkers: [exported.linearizable(name)],
  })),
  { name: 'atomicCalls()', checkers: [atomicCalls()] },
  { name: 'healthy()', checkers: healthy() },
  { name: 'warnings()', checkers: warnings() },
  { name: 'machineScenario()', checkers: ofAnyMachine },
  { name: 'replica({ machine })', checkers: ofAnyMachine },
  ofScenario('raftScenario()', raftScenario(ownRaft)),
  ofScenario('lockScenario()', lockScenario({ ...card, ttlMs: 2_000 })),
  ofScenario('electionScenario()', electionScenario({ ...card, ttlMs: 2_000 })),
  ofScenario('barrierScenario()', barrierScenario(card)),
];

export const raftScenarios: readonly Source[] = catalogue.map(({ name, scenario }) =>
  ofScenario(name, scenario),
);

export const clientScenarios: readonly Source[] = publicClientScenarios.map((name) =>
  // The entry of `group()` covers the checkers that it brings.
  ({ name, checkers: clientScenario(name).properties.filter(({ family }) => family !== 'group') }),
);

export const serveCheckers: readonly Property[] = serveScenario().properties;

/** The first checker with each id. */
export const checkers = new Map<string, Property>();
for (const checker of [
  ...[...sources, ...raftScenarios, ...clientScenarios].flatMap((one) => one.checkers),
  ...serveCheckers,
])
  if (!checkers.has(checker.id)) checkers.set(checker.id, checker);

/** The ids that stand in the text of the shipped files that define properties, even if nothing uses them. */
export function idsInSourceFiles(): string[] {
  const definesProperties = /\b(Property|noteProperty)\b[^]*\bsentence\b|= property\(/;
  const id = /(?:\bid: |\b(?:id|kind|ID) = |\b(?:idOf|property)\()'([\w-]+)'/g;
  return ['properties', 'scenarios']
    .flatMap((top) =>
      readdirSync(join(root, top), { recursive: true, encoding: 'utf8' }).map((path) => join(top, path)),
    )
    .filter((path) => /(?<!\.test|\.test-support)\.ts$/.test(path))
    .map((path) => readFileSync(join(root, path), 'utf8').replaceAll(/\/\*[^]*?\*\//g, ''))
    .filter((text) => definesProperties.test(text))
    .flatMap((text) => [...text.matchAll(id)].map(([, found]) => found!));
}
