/** Checks the option `addresses` of services. */
import { isIP } from 'node:net';
import { inspect } from 'node:util';
import type { Program } from '../../../sim/programs/index.ts';
import { isLocal, plainAddress } from '../../../sim/programs/index.ts';
import { refuse, type Service } from './service.ts';

/** It returns no field if no service has an address. @throws ScenarioError */
export function fixedAddressesOf(
  all: readonly (Service & { readonly name: string })[],
): Pick<Program, 'fixedAddresses'> {
  const owners = new Map<string, string>();
  const byHost: { [host: string]: readonly string[] } = {};
  for (const { name, addresses = [], replicas = 1 } of all) {
    if (!Array.isArray(addresses) || !addresses.every(isHostAddress))
      refuse(
        `addresses of "${name}" must be a list of IP addresses that other hosts can reach; got ${inspect(addresses)}`,
        "Write addresses: ['172.28.0.11'].",
      );
    if (addresses.length === 0) continue;
    if (replicas > 1)
      refuse(`the ${replicas} replicas of "${name}" cannot share an address`, 'Make a service of each.');
    for (const address of addresses.map(plainAddress)) {
      const owner = owners.get(address) ?? name;
      if (owner !== name)
        refuse(`"${owner}" and "${name}" both have the address ${address}`, 'Give one of them another.');
      owners.set(address, name);
    }
    byHost[name] = addresses;
  }
  return owners.size === 0 ? {} : { fixedAddresses: byHost };
}

function isHostAddress(address: unknown): boolean {
  return typeof address === 'string' && isIP(address) !== 0 && !isLocal(plainAddress(address));
}
