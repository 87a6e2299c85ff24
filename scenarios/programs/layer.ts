/** Registers the layer of programs. Import this module for its effect. */
import { publicClientScenarios } from '../../properties/programs/traits.ts';
import { ofClient } from '../bugs/programs/known-seeds.ts';
import { layers } from '../layer.ts';

layers.push({
  entries: {
    'scenarios/index': 'scenarios/programs/index',
    'scenarios/protocol-exports': 'scenarios/programs/protocol-exports',
    'properties/index': 'properties/programs/index',
  },
  reports: () => import('../../reports/programs/layer.ts'),
  scenarios: publicClientScenarios.map((name) => ({
    name,
    isDefault: true,
    file: 'scenarios/programs/public-client/scenarios.js',
    maker: { name: 'clientScenario', takesName: true },
    load: async () => (await import('./public-client/scenarios.ts')).clientScenario(name),
  })),
  bugs: {
    ids: ofClient.map(([, id]) => id),
    load: async () => (await import('../bugs/programs/planted-scenario.ts')).bugsOfClient,
  },
  commands: {
    'init raft': async () => (await import('../cli/programs/init-raft.ts')).initRaft,
    example: async () => (await import('../cli/programs/examples.ts')).exampleNamed,
    'run --coverage': async () => (await import('./coverage/coverage.ts')).coverageOf,
    'replay --print': async () => (await import('./print/print-point.ts')).printPointOf,
    explain: async () => (await import('./explain/explain-violation.ts')).explainShrunk,
  },
});
