/** Turns the option `setup` into plain data, which another process can run. */
import { inspect } from 'node:util';
import { noteGivenSecrets } from './given-secrets.ts';
import { kindOf } from '../../../sim/programs/servers/index.ts';
import type { Hosts } from './hosts.ts';
import type { SetupJob } from './service.ts';
import { checkJob, checkZone, filesOf, refuse } from './service.ts';
import { SetUp } from './set-up.ts';

/** @returns null without jobs. @throws ScenarioError for invalid ones */
export function setUpOf(
  given: readonly (string | SetupJob)[] = [],
  { common, programs, names }: Hosts,
  from: string,
): SetUp | null {
  if (!Array.isArray(given))
    refuse(`setup must be a list of jobs; got ${inspect(given)}`, "Write setup: ['./migrate.ts'].");
  if (given.length === 0) return null;
  const jobs = given.map((one, i) => {
    const name = `setup-${i + 1}`;
    const { env = {}, ...job } = checkJob(name, one);
    checkZone(name, env);
    const command = [job.run, ...(job.args ?? [])].join(' ');
    return {
      ...filesOf(name, job, from),
      ...common,
      command,
      name,
      env,
      restartMs: null,
      ...(job.ready && { ready: true as const }),
    };
  });
  const servers = programs.flatMap((program, host) => {
    const { entry, name, env, argv, restartMs } = program;
    const kind = kindOf(program);
    const service = [...names].findLast(([, hosts]) => hosts.includes(host))![0];
    // Settings with functions cannot reach the process of the set-up.
    return kind === 'program' || kind === 'balancer' || program.settings !== undefined
      ? []
      : [{ ...common, entry, name, env, argv, restartMs, kind, service }];
  });
  return new SetUp({ servers, jobs, hasSecrets: noteGivenSecrets([...servers, ...jobs]) });
}
