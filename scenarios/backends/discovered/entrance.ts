/** Chooses the program that `discovered()` explores, and the base URL to which it sends its requests. */
import type { ServiceFacts } from '../../../sim/faults/faults.ts';
import type { System } from '../../engine/author/scenario.ts';
import { ScenarioError } from '../../engine/input/scenario-error.ts';
import type { TrialHarness } from '../atomic/world/harness.ts';

/** @param url as the option has it. @throws ScenarioError */
export function programOf({ services = [] }: System, url: string | undefined): ServiceFacts {
  const programs = services.filter(({ kind }) => kind === 'program');
  const wanted = url === undefined ? 'api' : new URL(url).hostname;
  const program =
    programs.find(({ name }) => name === wanted) ??
    programs.find(({ name }) => name === 'api') ??
    programs[0];
  if (program !== undefined && (url === undefined || services.some(({ name }) => name === wanted)))
    return program;
  throw new ScenarioError(
    `discovered(): the scenario has no ${url === undefined ? 'program' : `service "${wanted}"`}.`,
    program === undefined ? 'Write process: services({ … }).' : `Write url: 'http://${program.name}:3000'.`,
  );
}

/** Undefined: the program does not listen. */
export function baseOf(
  harness: TrialHarness,
  { name, hosts: [host = -1] }: ServiceFacts,
  url: string | undefined,
): string | undefined {
  const [port] = harness.portsOf(host);
  return port === undefined ? undefined : (url?.replace(/\/$/, '') ?? `http://${name}:${port}`);
}

/** One replica starts in half the time. */
export function spareReplicas({ name, hosts }: ServiceFacts, url: string | undefined): readonly number[] {
  return url === undefined || new URL(url).hostname === name ? hosts.slice(1) : [];
}

export function withHost(base: string, host: string): string {
  return base.replace(/(?<=\/\/)[^:/]+/, host);
}
