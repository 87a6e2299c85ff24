/** Limits a fault to the hosts of named services. */
import { nearest } from '../../../core/text/nearest.ts';
import { defined } from '../../../core/assert.ts';
import { oneOf } from '../../random/distributions.ts';
import type { DrawContext, Nemesis } from '../faults.ts';
import { confined } from '../targets.ts';
import { BadFaultError, withDefaults } from './storm.ts';
import type { OptionsOf, Schema, Settled, Option } from './option-schema.ts';

/** The name of a service or of one of its replicas, or several of them. */
export type Only = string | readonly string[];

/**
 * The servers that a fault may hit, in ascending order. Without names, all.
 * @throws BadFaultError if a name is unknown, or the list is empty
 */
export function serversNamed(
  { servers, services = [] }: Pick<DrawContext, 'servers' | 'services'>,
  only: Only | undefined,
): number[] {
  const all = [...Array(servers).keys()];
  if (only === undefined) return all;
  if (Array.isArray(only) && only.length === 0)
    throw new BadFaultError('only names no service.', "only: 'worker', or leave it out");
  const known = new Map<string, readonly number[]>();
  for (const { name, hosts } of services) {
    known.set(name, hosts);
    if (hosts.length > 1) hosts.forEach((host, i) => known.set(`${name}-${i + 1}`, [host]));
  }
  const wanted = [only].flat().flatMap((name) => known.get(name) ?? refuse(name, [...known.keys()]));
  return all.filter((host) => wanted.includes(host));
}

/**
 * Makes a nemesis that also takes the option `only`. It then draws as if the named servers were all that
 * there are. So it must name hosts only in its targets, not in its `args`.
 * @param make gets the other options, with their defaults
 * @throws BadFaultError for an unknown option
 */
export function limitable<S extends Schema & { readonly only: Option<Only> }>(
  what: string,
  given: OptionsOf<NoInfer<S>>,
  schema: S,
  make: (options: Omit<Settled<S>, 'only'>) => Nemesis,
): Nemesis {
  const { only, ...options } = withDefaults(what, given, schema);
  const nemesis = make(options);
  if (only === undefined) return nemesis;
  return {
    ...nemesis,
    drawEpisodes(context) {
      const named = serversNamed(context, only as Only);
      const atlas = named.flatMap((host, i) => (context.atlas.includes(host) ? [i] : []));
      const hostAt = (i: number): number => defined(named[i], 'a fault that takes `only` hits servers');
      return nemesis.drawEpisodes({ ...context, servers: named.length, atlas }).map((draft) => {
        const { when, target } = draft;
        if ('hosts' in target) return { ...draft, target: { hosts: target.hosts.map(hostAt) } };
        if ('atUs' in when) return { ...draft, target: confined(target, named) };
        // A trigger listens to one host, or to all.
        const host = oneOf(named, context.random);
        return { ...draft, when: { ...when, match: { ...when.match, host } } };
      });
    },
  };
}

function refuse(name: string, known: readonly string[]): never {
  if (known.length === 0) {
    throw new BadFaultError(
      `only names the service ${JSON.stringify(name)}, but the system has no services.`,
      'leave out only, or write process: services({ … })',
    );
  }
  throw new BadFaultError(
    `only names the service ${JSON.stringify(name)}; there are: ${known.join(', ')}.`,
    `only: '${nearest(String(name), known, 1)[0] ?? known[0]}'`,
  );
}
