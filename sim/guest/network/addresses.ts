/** The address of each host, derived from its number. */

export function addressOf(host: number): string {
  return `10.0.${host >> 8}.${(host & 255) + 1}`;
}

/** The host with this address; null: none. */
export function hostOfAddress(address: string): number | null {
  const [, high, low] = /^(?:::ffff:)?10\.0\.(\d+)\.(\d+)$/.exec(address) ?? [];
  return low === undefined ? null : Number(high) * 256 + Number(low) - 1;
}

const local = /^(localhost|(::ffff:)?127(\.\d+){3}|0\.0\.0\.0|::1?)$/;

/** Whether a name refers to the local machine. */
export function isLocal(name: string): boolean {
  return local.test(name);
}
