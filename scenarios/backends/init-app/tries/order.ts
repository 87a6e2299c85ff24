/** For `init app`: describes one attempt to start an `App`. It must match the generated scenario's text. */
import { join } from 'node:path';
import type { TriedProgram, TryOrder } from '../../../programs/try-start/contract.ts';
import type { App, AppProgram } from '../app.ts';
import type { Reading } from '../read-app.ts';
import { stubFile } from '../stubs.ts';
import { JOB_PREFIX } from './tried.ts';

export function orderOf({ project, folder }: Reading, app: App): TryOrder {
  const inProject = (path: string): string => join(project.root, path);
  const program = (
    name: string,
    role: TriedProgram['role'],
    { run, args, env }: AppProgram,
  ): TriedProgram => ({
    name,
    role,
    args,
    run: inProject(run),
    addons: app.addons,
    env: Object.fromEntries([...app.env, ...env]),
    modules: Object.fromEntries(app.modules),
  });
  return {
    from: inProject(folder),
    node: app.node,
    servers: app.servers.map((server) => ({ ...server, schema: server.schema.map(inProject) })),
    stubs: app.stubs.map((stub) => ({ host: stub.host, file: inProject(`${folder}/${stubFile(stub)}`) })),
    programs: [
      ...app.setup.map((job, at) => ({
        ...program(`${JOB_PREFIX}${at + 1}`, 'job', job),
        ready: job.ready === true,
      })),
      program(app.main.host, 'server', app.main),
      ...app.workers.map((worker) => program(worker.host, 'worker', worker)),
    ],
    paths: [...(app.ready === true ? [] : [app.ready]), '/', '/health'],
  };
}
