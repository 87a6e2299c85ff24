/** Turns the three TLS files into what a connection needs, and finds what is wrong with them. */
import { createPrivateKey, X509Certificate } from 'node:crypto';
import type { KeyObject } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createSecureContext } from 'node:tls';
import type { SecureContext, SecureContextOptions } from 'node:tls';
import { defined } from '../../assert.ts';
import { HostError, systemCode } from '../host-error.ts';
import { identitiesOf, mismatchOf } from './identity.ts';
import type { Identity, Wanted } from './identity.ts';
import { untimeliness } from './validity.ts';

/** Paths of PEM files. They are read again every second, so they can be replaced while the process runs. */
export interface TlsFiles {
  /** The certificates of the authorities that this process trusts. */
  readonly ca: string;
  /** This process's certificate, followed by those of intermediate authorities. */
  readonly cert: string;
  /** The certificate's private key, without a passphrase. */
  readonly key: string;
}

/** The contents of the files. */
export type TlsTexts = { readonly [file in keyof TlsFiles]: string };

export interface Credentials {
  readonly options: SecureContextOptions;
  readonly context: SecureContext;
  readonly own: X509Certificate;
  readonly intermediates: readonly X509Certificate[];
  readonly authorities: readonly X509Certificate[];
}

export const usages = { server: '1.3.6.1.5.5.7.3.1', client: '1.3.6.1.5.5.7.3.2' } as const;

export function badTls(what: string): HostError {
  return new HostError(
    'BAD_TLS',
    `${what}.`,
    'docs/core/deploy.md#tls says what the files must hold; npx stormglass certs makes some.',
  );
}

/** @throws HostError `BAD_TLS` */
export function readTexts(files: TlsFiles): TlsTexts {
  return { ca: readPem(files.ca), cert: readPem(files.cert), key: readPem(files.key) };
}

/** @throws HostError `BAD_TLS` */
export function readPem(path: string): string {
  if (typeof path !== 'string' || path.includes('-----BEGIN')) {
    throw badTls('tls takes the paths of three files: ca, cert and key');
  }
  try {
    return readFileSync(path, 'utf8');
  } catch (error) {
    throw badTls(`${path} cannot be read (${systemCode(error)})`);
  }
}

/** @throws HostError `BAD_TLS` if no handshake can be made with these files */
export function credentialsOf(files: TlsFiles, texts: TlsTexts): Credentials {
  const authorities = certificatesIn(files.ca, texts.ca);
  if (!authorities.some(isRoot)) throw badTls(lackOfRoot(files, authorities[0]));
  const [own, ...intermediates] = certificatesIn(files.cert, texts.cert);
  if (!own.checkPrivateKey(keyIn(files.key, texts.key))) {
    throw badTls(`${files.key} is not the key of the certificate in ${files.cert}`);
  }
  const options = { ...texts, minVersion: 'TLSv1.3' } as const;
  try {
    return { options, context: createSecureContext(options), own, intermediates, authorities };
  } catch (error) {
    throw badTls(`OpenSSL refuses ${files.cert} (${systemCode(error)})`);
  }
}

/** @throws HostError `BAD_TLS` */
export function certificatesIn(path: string, text: string): [X509Certificate, ...X509Certificate[]] {
  const [first, ...more] = text.match(/-----BEGIN CERTIFICATE-----[^-]*(-----END CERTIFICATE-----)?/g) ?? [];
  if (first === undefined) throw badTls(`${path} holds no certificate in PEM format`);
  try {
    return [new X509Certificate(first), ...more.map((pem) => new X509Certificate(pem))];
  } catch {
    throw badTls(`${path} holds a certificate that is damaged or cut off`);
  }
}

/** @throws HostError `BAD_TLS` */
export function keyIn(path: string, text: string): KeyObject {
  if (text.includes('ENCRYPTED')) throw badTls(`the key in ${path} has a passphrase`);
  try {
    return createPrivateKey(text);
  } catch {
    throw badTls(`${path} holds no private key in PEM format`);
  }
}

/** The id that a replica's files give it. @throws HostError `BAD_TLS` */
export function certifiedId(files: TlsFiles, cluster: string): number {
  const credentials = credentialsOf(files, readTexts(files));
  const flaw = flawOf(files, credentials, { cluster, role: 'replica' }, Date.now());
  if (flaw !== null) throw badTls(flaw);
  const isOwn = (one: Identity): boolean => one.cluster === cluster && one.role === 'replica';
  return Number(defined(identitiesOf(credentials.own).find(isOwn), 'flawless files name a replica').name);
}

/** Why others will refuse these credentials, or `null`. */
export function flawOf(
  files: TlsFiles,
  credentials: Credentials,
  wanted: Wanted,
  now: number,
): string | null {
  const { own } = credentials;
  const flaw =
    mismatchOf(identitiesOf(own), wanted) ??
    untimeliness(own, now) ??
    (wanted.role === 'replica' ? flawOfReplica(files, credentials, now) : null);
  return flaw === null ? null : `the certificate in ${files.cert} ${flaw}`;
}

/** A replica both connects and accepts, and its peers trust the authorities that it trusts. */
function flawOfReplica(files: TlsFiles, credentials: Credentials, now: number): string | null {
  const allowed = credentials.own.keyUsage as readonly string[] | undefined;
  if (allowed !== undefined && !Object.values(usages).every((usage) => allowed.includes(usage))) {
    return 'needs both serverAuth and clientAuth as its extended key usage';
  }
  const issuers = issuersOf(credentials);
  const [first] = issuers;
  if (first === undefined) return `was not signed by an authority in ${files.ca}`;
  const known = new Set(issuers);
  for (const one of known) {
    for (const above of credentials.authorities) if (one.checkIssued(above)) known.add(above);
  }
  const highest = defined([...known].at(-1), 'the chain has an issuer');
  if (![...known].some(isRoot)) return `cannot be verified: ${lackOfRoot(files, highest)}`;
  if (issuers.some((issuer) => untimeliness(issuer, now) === null)) return null;
  return `has an authority that ${untimeliness(first, now)}`;
}

/** OpenSSL trusts a chain only if it ends at a self-signed certificate. */
function isRoot({ subject, issuer }: X509Certificate): boolean {
  return subject === issuer;
}

function lackOfRoot({ ca }: TlsFiles, { subject, issuer }: X509Certificate): string {
  const [name, above] = [subject, issuer].map((lines) => String(lines).replaceAll('\n', ', '));
  return `${ca} lacks the root certificate of ${name}, which was signed by ${above}. Add the root to that file`;
}

/** The trusted authorities that vouch for this process's own certificate. */
export function issuersOf({ own, intermediates, authorities }: Credentials): X509Certificate[] {
  return authorities.filter((authority) =>
    [own, ...intermediates].some((one) => one.checkIssued(authority) && one.verify(authority.publicKey)),
  );
}
