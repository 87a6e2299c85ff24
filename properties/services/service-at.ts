/** Finds the service that runs on a host. A client has none. */
export function serviceAt<Service extends { readonly hosts: readonly number[] }>(
  services: readonly Service[],
  host: number,
): Service | undefined {
  return services.find(({ hosts }) => hosts.includes(host));
}
