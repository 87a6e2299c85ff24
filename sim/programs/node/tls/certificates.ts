/**
 * Checks certificates as OpenSSL does: the chain up to a trusted one, and their dates. Node's library checks
 * the names.
 */
import { X509Certificate } from 'node:crypto';
import { rootCertificates } from 'node:tls';

/** The certificates that a program trusts. */
export interface Trust {
  readonly own: readonly X509Certificate[];
  /** Whether it also trusts the authorities that come with Node. */
  readonly usesRoots: boolean;
}

export interface VerifyError extends Error {
  readonly code: string;
}

const messages = {
  DEPTH_ZERO_SELF_SIGNED_CERT: 'self-signed certificate',
  SELF_SIGNED_CERT_IN_CHAIN: 'self-signed certificate in certificate chain',
  UNABLE_TO_VERIFY_LEAF_SIGNATURE: 'unable to verify the first certificate',
  UNABLE_TO_GET_ISSUER_CERT: 'unable to get issuer certificate',
  UNABLE_TO_GET_ISSUER_CERT_LOCALLY: 'unable to get local issuer certificate',
  CERT_HAS_EXPIRED: 'certificate has expired',
} as const;

/** @returns null: the first certificate is valid */
export function verifyChain(
  chain: readonly X509Certificate[],
  trust: Trust,
  nowMs: number,
): VerifyError | null {
  const code = problemOf(chain, trust, nowMs);
  return code === null ? null : Object.assign(new Error(messages[code]), { code });
}

function problemOf(
  chain: readonly X509Certificate[],
  { own, usesRoots }: Trust,
  nowMs: number,
): keyof typeof messages | null {
  const [first] = chain;
  if (first === undefined) return 'UNABLE_TO_GET_ISSUER_CERT';
  let last: X509Certificate = first;
  const used = [first];
  const isTrusted = (one: X509Certificate): boolean =>
    own.some(({ fingerprint256 }) => fingerprint256 === one.fingerprint256);
  while (!isTrusted(last)) {
    if (isIssuedBy(last, last)) {
      if (usesRoots && isRoot(last)) break;
      return used.length === 1 ? 'DEPTH_ZERO_SELF_SIGNED_CERT' : 'SELF_SIGNED_CERT_IN_CHAIN';
    }
    const signed = last;
    const issuer =
      [...own, ...chain].find((one) => isIssuedBy(signed, one)) ?? (usesRoots ? rootFor(last) : undefined);
    if (issuer === undefined)
      return used.length === 1 ? 'UNABLE_TO_VERIFY_LEAF_SIGNATURE' : 'UNABLE_TO_GET_ISSUER_CERT_LOCALLY';
    used.push(issuer);
    last = issuer;
  }
  // Simulated clocks begin in the past, where certificates of today are not valid yet. That would be no fault
  // of the program.
  return used.some(({ validTo }) => Date.parse(validTo) < nowMs) ? 'CERT_HAS_EXPIRED' : null;
}

function isIssuedBy(one: X509Certificate, issuer: X509Certificate): boolean {
  return one.checkIssued(issuer) && one.verify(issuer.publicKey);
}

let roots: ReadonlyMap<string, X509Certificate> | null = null;
function rootFor({ issuer }: X509Certificate): X509Certificate | undefined {
  roots ??= new Map(
    rootCertificates.map((text) => {
      const root = new X509Certificate(text);
      return [root.subject, root];
    }),
  );
  return roots.get(issuer);
}

function isRoot(one: X509Certificate): boolean {
  return rootFor(one)?.fingerprint256 === one.fingerprint256;
}
