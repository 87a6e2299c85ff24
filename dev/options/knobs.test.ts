/** A new option of the replica or the client needs a knob (scenarios/replica/knobs.ts), or a reason. */
import { fileURLToPath } from 'node:url';
import ts from 'typescript';
import { expect, test } from 'vitest';
import { scenario } from '../../scenarios/engine/author/define.ts';
import { clientOptionsOf, optionsOf } from '../../scenarios/replica/replica-configuration.ts';
import type { ReplicaConfiguration } from '../../scenarios/replica/replica-configuration.ts';
import { replica } from '../../scenarios/replica/replica-system.ts';

const exempt = {
  'It replaces code, to plant a bug.': [
    'machine',
    'rules',
    'rules',
    'watchRules',
    'silenceRules',
    'readRules',
    'deadlines',
  ],
  "It runs a user's machine, which only two scenarios have.": ['stateMachine', 'execute'],
  'The host provides it.': ['memberHosts', 'hosts', 'supervisor', 'onDiscarded', 'servers', 'node', 'boot'],
  "A scenario's load and properties are written for its value.": [
    'conflicts',
    'founders',
    'following',
    'rhoPpm',
  ],
  'It changes only what properties can observe.': ['emitsKeyChanges'],
};

function declaredOptions(): string[] {
  const types = Object.entries({
    ReplicaOptions: 'replica',
    RaftLimits: 'raft',
    RaftTimings: 'raft',
    ClientConfig: 'client',
  }).map(([name, folder]) => ({
    name,
    file: fileURLToPath(new URL(`../../core/${folder}/options.ts`, import.meta.url)),
  }));
  const program = ts.createProgram(
    types.map(({ file }) => file),
    { module: ts.ModuleKind.NodeNext, types: [], lib: ['lib.es5.d.ts'] },
  );
  const checker = program.getTypeChecker();
  return types.flatMap(({ name, file }) => {
    const exported = checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(file)!)!);
    const type = checker.getDeclaredTypeOfSymbol(exported.find((one) => one.name === name)!);
    return type.getProperties().map((one) => one.name);
  });
}

test('each option of the replica and the client is either drawn or exempt', () => {
  const varied = scenario({
    name: 'all',
    nodes: 3,
    durationMs: 1,
    process: replica(),
    properties: [],
    vary: true,
  });
  const given = Array.from({ length: 200 }, (_, i): Record<string, unknown> => {
    const configuration = varied.plan(i + 1).configuration as ReplicaConfiguration;
    const options = optionsOf(configuration, {}, [0, 1, 2]);
    return { ...options, ...options.limits, ...options.timings, ...clientOptionsOf(configuration) };
  });
  const declared = declaredOptions();
  expect(declared).toEqual(expect.arrayContaining(['leaseReads', 'batchBytes', 'preVoteUs', 'giveUpUs']));
  const constant = declared.filter((name) => new Set(given.map((one) => one[name])).size === 1);
  expect(constant.sort()).toEqual(Object.values(exempt).flat().sort());
});
