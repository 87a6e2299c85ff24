import type { Program } from '../../index.ts';
import type { ServerDefinition, SystemProblem } from '../definition.ts';
import { makeBalancerHost } from './host.ts';
import type { BalancerSettings } from './settings.ts';

export const balancer: ServerDefinition = {
  name: 'balancer',
  faults: { role: 'third-party' },
  isProxy: true,
  makeHost: makeBalancerHost,
  problemOf,
};

/** Another service must stand behind it. */
function problemOf(service: string, programs: readonly Program[]): SystemProblem | null {
  const { names } = programs[0]!;
  const own = names.get(service)!;
  const settings = programs[own[0]!]!.env['BALANCER'];
  if (settings === undefined) return null;
  const { to } = JSON.parse(settings) as BalancerSettings;
  const isOther = (hosts: readonly number[] = own): boolean => !hosts.some((host) => own.includes(host));
  if (isOther(names.get(to))) return null;
  const others = [...names].flatMap(([other, hosts]) => (isOther(hosts) ? [other] : []));
  return {
    what: `the balancer "${service}" sends to "${to}", which is no other service`,
    next: others.length === 0 ? 'Add that service.' : `Name one of ${others.join(', ')}.`,
  };
}
