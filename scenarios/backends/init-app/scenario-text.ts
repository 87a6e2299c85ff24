/** Generates the source code of the scenario file that `init app` writes. */
import { posix } from 'node:path';
import type { App, AppProgram, AppServer } from './app.ts';
import { fields, indented, key, list, object, quote } from '../../programs/project/literals.ts';
import { stubFile } from './stubs.ts';

/** @param folder where the scenario is, relative to the project */
export function scenarioText(app: App, folder: string): string {
  const path = (file: string): string => quote(posix.join(posix.relative(folder, '.'), file));
  const shared = [...(app.modules.size > 0 ? ['modules'] : []), ...(app.addons.length > 0 ? ['addons'] : [])];
  const program = ({ run, args, env, stopping = {} }: AppProgram, ...more: readonly string[]): string =>
    object([
      `run: ${path(run)}`,
      ...(args.length > 0 ? [`args: ${list(args.map(quote))}`] : []),
      ...more,
      ...fields(Object.entries(stopping)),
      env.size > 0 ? `env: ${object(['...env', ...fields(env)])}` : 'env',
      ...shared,
    ]);
  const server = ({ kind, host, options, schema }: AppServer): string => {
    const all = [
      ...fields(Object.entries(options)),
      ...(schema.length > 0 ? [`schema: ${list(schema.map(path))}`] : []),
    ];
    return `${key(host)}: ${kind}(${all.length > 0 ? object(all) : ''}),`;
  };
  const replicas = app.replicas === 2 ? ['replicas: 2'] : [];
  const hosts = [
    ...app.servers.map(server),
    ...app.stubs.map((stub) => `${key(stub.host)}: stub(${quote(`./${stubFile(stub)}`)}),`),
    `${app.main.host}: ${program(app.main, ...replicas, ...fields([['ready', app.ready]]))},`,
    ...app.workers.map((worker) => `${key(worker.host)}: ${program(worker)},`),
  ];
  const jobs = app.setup.map((job) => (job.ready ? program(job, 'ready: true') : program(job)));
  const options = [
    ...(jobs.length > 0 ? ['// These jobs run once, before all seeds.', `setup: ${list(jobs)},`] : []),
    `node: ${app.node},`,
    '// Programs find .env empty, so its secrets reach no run and no report.',
    'hideEnvFiles: true,',
  ];
  const imports = new Set([
    'discovered',
    'atomicCalls',
    'healthy',
    'production',
    'scenario',
    'services',
    ...app.servers.map(({ kind }) => kind),
    ...(app.stubs.length > 0 ? ['stub'] : []),
    ...(app.apiTests === undefined ? [] : ['combined', 'recorded']),
  ]);
  return `import { ${[...imports].sort().join(', ')} } from 'stormglass';

${constants(app).join('\n\n')}

export default scenario({
  name: ${quote(app.name)},
  clients: 3,
  process: services(
    // Each key is a host name.
    {
${indented(hosts.join('\n'), 3)}
    },
    {
${indented(options.join('\n'), 3)}
    },
  ),
${indented(workloadLines(app).join('\n'))}
  faults: production(),
  properties: [...healthy(), atomicCalls()],
});
`;
}

function workloadLines({ url, apiTests }: App): string[] {
  const workload = `discovered({ url: ${quote(url)} })`;
  const offer = [
    `// To replay your API tests, too, run "npx stormglass record -- ${apiTests}", and write:`,
    `// workload: combined(${workload}, recorded('./journeys.har')),`,
  ];
  return [`workload: ${workload},`, ...(apiTests === undefined ? [] : offer)];
}

function constants(app: App): string[] {
  const { env, open, modules, addons } = app;
  const variables = [
    ...fields(env).map((field) => `${field},`),
    ...open.map((name) => `// ${key(name)}: '',`),
  ];
  return [
    `// Keys, passwords and the values of .env are made up. Addresses of servers name the hosts below.\nconst env = {\n${indented(variables.join('\n'))}\n};`,
    ...(modules.size > 0
      ? [
          `// Mocks that replace packages. Each file says why it is needed.\nconst modules = ${object(fields(modules))};`,
        ]
      : []),
    ...(addons.length > 0
      ? [`// These native addons may load.\nconst addons = ${list(addons.map(quote))};`]
      : []),
  ];
}
