import type { WatchContext } from '../property.ts';

/** Finds the service that runs on a host. A client has none. */
export function serviceAt<Service extends { readonly hosts: readonly number[] }>(
  services: readonly Service[],
  host: number,
): Service | undefined {
  return services.find(({ hosts }) => hosts.includes(host));
}

/** The first file of the host's program, as the place of a finding that knows no line. */
export function entryOf({ programs }: WatchContext, host: number): { readonly place?: string } {
  const place = serviceAt(programs?.services ?? [], host)?.entry;
  return place === undefined ? {} : { place };
}
