import type { ProgramsPlan } from '../../property.ts';

/** Finds the service that runs on a host. A client has none. */
export function serviceAt<Service extends { readonly hosts: readonly number[] }>(
  services: readonly Service[],
  host: number,
): Service | undefined {
  return services.find(({ hosts }) => hosts.includes(host));
}

/** Replicas have the name of their service, and all clients are `client`. */
export function serviceNameAt(services: ProgramsPlan['services'], host: number): string {
  return serviceAt(services, host)?.name ?? 'client';
}

/** Whether the host runs a program of the user or a client, and not a built-in server. */
export function runsUserCode(services: ProgramsPlan['services'], host: number): boolean {
  return (serviceAt(services, host)?.kind ?? 'program') === 'program';
}
