/**
 * A built-in server stands for one whose certificate its clients trust, whatever authority they name. Nobody
 * here has the key of that authority. So the server only states its names, and clients check no chain.
 */
import { lanOf } from '../../../streams/lan.ts';
import type { Guest } from '../../program/guest.ts';

/** The part of `getPeerCertificate()` by which Node checks the name of a server. */
export interface TrustedCertificate {
  readonly subject: { readonly CN: string };
  readonly subjectaltname: string;
}

/** @param asked the name that the client has sent */
export function trustedCertificate({ ports, program }: Guest, asked: string | null): TrustedCertificate {
  const own = [...program.names].filter(([, hosts]) => hosts.includes(ports.node)).map(([name]) => name);
  const names = [asked ?? program.name, ...own, 'localhost'].map((name) => `DNS:${name}`);
  const addresses = [...lanOf(ports).currentAddressesOf(ports.node), '127.0.0.1'].map(
    (one) => `IP Address:${one}`,
  );
  return {
    subject: { CN: asked ?? program.name },
    subjectaltname: [...new Set(names), ...addresses].join(', '),
  };
}
