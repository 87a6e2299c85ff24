/** The names and the fixed addresses by which the containers of a Compose project find each other. */
import { isIP } from 'node:net';
import { escapeRegExp } from '../../../core/text/plain-text.ts';
import type { Container } from '../project/compose.ts';
import type { HostNames } from './contract.ts';

export interface Naming {
  /** The variables and commands of all services. */
  readonly mentioned: string;
  /** The name that Compose gives the project, unless it is started with another one. */
  readonly project: string;
}

export interface NamedCopy {
  readonly host: string;
  readonly names: HostNames;
  /** Further names, which contain that of the project. Few programs use them. */
  readonly rareNames: readonly string[];
}

/** One for each copy of the container. */
export function copiesOf(container: Container, all: readonly Container[], naming: Naming): NamedCopy[] {
  const { ownName, replicas, networks } = container;
  const valid = ownName
    .toLowerCase()
    .replace(/[^a-z\d]+/g, '-')
    .replace(/^-|-$/g, '');
  // A host sends from its first address, and its peers may compare that with the one that they know.
  const isMentioned = (address: string): boolean => naming.mentioned.split(/[^\d.]+/).includes(address);
  const fixed = networks.flatMap((one) => one.addresses).filter((address) => isIP(address) !== 0);
  const addresses = replicas > 1 ? [] : [...new Set([...fixed.filter(isMentioned), ...fixed])];
  return Array.from({ length: replicas }, (_, at) => {
    const host = replicas === 1 ? valid : `${valid}-${at + 1}`;
    const numbered = numberedNames(container, at + 1, naming);
    const own = [...container.aliases, ...fullHostname(container), ...numbered.mentioned];
    const ofProject = inNetworks(container, [...own, numbered.usual], naming.project);
    const usual = [...own, ...inNetworks(container, own), ...localNamesOf(container, all)];
    const aliases = validNames([...usual, ...mentionedInNetworks(container, own, naming)], host);
    return {
      host,
      names: { ...(aliases.length > 0 && { aliases }), ...(addresses.length > 0 && { addresses }) },
      rareNames: validNames([numbered.usual, ...ofProject], host).filter((one) => !aliases.includes(one)),
    };
  });
}

function validNames(names: readonly string[], host: string): string[] {
  return [...new Set(names)].filter((name) => name !== host && /^[\w.-]+$/.test(name));
}

function fullHostname({ hostname, domainname }: Container): string[] {
  return hostname === undefined || domainname === undefined ? [] : [`${hostname}.${domainname}`];
}

/** Compose also calls a container `PROJECT-SERVICE-1`. */
function numberedNames({ name }: Container, copy: number, { mentioned, project }: Naming) {
  const pattern = new RegExp(`(?:[\\w.-]+[-_])?${escapeRegExp(name)}[-_]${copy}(?![\\w-])`, 'g');
  return { usual: `${project}-${name}-${copy}`, mentioned: mentioned.match(pattern) ?? [] };
}

/** Docker also resolves `NAME.NETWORK`. Without `project`, this leaves out the networks named after it. */
function inNetworks({ networks }: Container, names: readonly string[], project?: string): string[] {
  return networks.flatMap(({ key, name = project && `${project}_${key}` }) =>
    name === undefined ? [] : names.map((one) => `${one}.${name}`),
  );
}

/** Returns the names `NAME.PROJECT_NETWORK` that the services mention, whatever they call the project. */
function mentionedInNetworks({ networks }: Container, names: readonly string[], naming: Naming): string[] {
  const anyName = names.map(escapeRegExp).join('|');
  return networks.flatMap(({ key, name }) => {
    const pattern = new RegExp(`(?<![\\w.-])(?:${anyName})\\.[\\w-]+_${escapeRegExp(key)}(?![\\w-])`, 'gi');
    return name === undefined ? (naming.mentioned.match(pattern) ?? []) : [];
  });
}

/**
 * Returns the names that other containers give this one in `links` and `extra_hosts`. In Docker, each is
 * valid in one container, but in the simulation all hosts see it. So a name with several meanings is left
 * out.
 */
function localNamesOf(container: Container, all: readonly Container[]): string[] {
  const hasName = ({ aliases }: Container, name: string): boolean => aliases.includes(name);
  const isOwn = (target: string): boolean =>
    target === container.name || container.networks.some(({ addresses }) => addresses.includes(target));
  const byName = Map.groupBy(
    all.flatMap(({ localNames }) => localNames),
    ([name]) => name,
  );
  return [...byName]
    .filter(
      ([name, pairs]) => pairs.every(([, target]) => isOwn(target)) && !all.some((one) => hasName(one, name)),
    )
    .map(([name]) => name);
}
