/** Registers the layer of backends. Import this module for its effect. */
import { layers } from '../layer.ts';
import '../programs/layer.ts';

layers.push({
  entries: { 'scenarios/index': 'scenarios/backends/index' },
  reports: () => import('../../reports/backends/layer.ts'),
  jobs: () => import('./jobs.ts'),
  scenarios: [
    {
      name: 'serve',
      isDefault: false,
      file: 'scenarios/serve/scenario.js',
      maker: { name: 'serveScenario', takesName: false },
      load: async () => (await import('./serve/scenario.ts')).serveScenario(),
    },
  ],
  commands: {
    record: async () => (await import('../cli/backends/record.ts')).record,
    'init app': async () => (await import('../cli/backends/init-app.ts')).initApp,
    'advice after init': async () => (await import('../cli/backends/init-advice.ts')).aboutBackend,
    'run --changed': async () => (await import('../cli/backends/changed.ts')).selectorOfChanges,
    'try fixes': async () => (await import('../cli/backends/try-fixes.ts')).tryFixesOfWorst,
    'show --try-fixes': async () => (await import('../cli/backends/try-fixes.ts')).showTriedFixes,
    'show --emit': async () => (await import('../cli/backends/emit-finding.ts')).emitFinding,
    'shrink --emit': async () => (await import('../cli/backends/emit-finding.ts')).emitRepro,
  },
});
