/** Issues certificates. Only `stormglass certs` and tests load this file and its library. */
import { createHash, generateKeyPairSync, randomBytes, sign, X509Certificate } from 'node:crypto';
import type { KeyObject } from 'node:crypto';
import { AsnConvert, OctetString } from '@peculiar/asn1-schema';
import * as asn from '@peculiar/asn1-x509';
import { usages } from './credentials.ts';
import { showIdentity, uriOf } from './identity.ts';
import type { Identity } from './identity.ts';

export interface Issued {
  readonly certificate: X509Certificate;
  readonly key: KeyObject;
}

export interface Period {
  readonly notBefore: Date;
  readonly notAfter: Date;
}

const ecdsaWithSha256 = new asn.AlgorithmIdentifier({ algorithm: '1.2.840.10045.4.3.2' });
const commonName = '2.5.4.3';

export function newAuthority(period: Period): Issued {
  // Two authorities must differ in their names, because OpenSSL finds an issuer by its name.
  return make(`Stormglass test authority ${randomBytes(4).toString('hex')}`, period, null, [
    critical(asn.id_ce_basicConstraints, new asn.BasicConstraints({ cA: true, pathLenConstraint: 0 })),
    critical(asn.id_ce_keyUsage, new asn.KeyUsage(asn.KeyUsageFlags.keyCertSign)),
  ]);
}

/** @param authority must have a key on an elliptic curve */
export function issue(authority: Issued, identity: Identity, period: Period): Issued {
  const uri = new asn.GeneralName({ uniformResourceIdentifier: uriOf(identity) });
  const allowed = identity.role === 'replica' ? [usages.server, usages.client] : [usages.client];
  return make(showIdentity(identity), period, authority, [
    critical(asn.id_ce_basicConstraints, new asn.BasicConstraints({ cA: false })),
    critical(asn.id_ce_keyUsage, new asn.KeyUsage(asn.KeyUsageFlags.digitalSignature)),
    extension(asn.id_ce_extKeyUsage, new asn.ExtendedKeyUsage(allowed)),
    extension(asn.id_ce_subjectAltName, new asn.SubjectAlternativeName([uri])),
  ]);
}

/** @param authority `null`: the certificate signs itself */
function make(name: string, period: Period, authority: Issued | null, extensions: asn.Extension[]): Issued {
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const value = new asn.AttributeValue({ utf8String: name });
  const subject = new asn.Name([
    new asn.RelativeDistinguishedName([new asn.AttributeTypeAndValue({ type: commonName, value })]),
  ]);
  const issuer = authority && AsnConvert.parse(authority.certificate.raw, asn.Certificate).tbsCertificate;
  const der = publicKey.export({ type: 'spki', format: 'der' });
  const keyId = new asn.SubjectKeyIdentifier(createHash('sha256').update(der).digest().subarray(0, 20));
  const tbsCertificate = new asn.TBSCertificate({
    version: asn.Version.v3,
    // A serial number is positive, and has no leading zero.
    serialNumber: Uint8Array.of(1, ...randomBytes(15)).buffer,
    signature: ecdsaWithSha256,
    issuer: issuer?.subject ?? subject,
    validity: new asn.Validity(period),
    subject,
    subjectPublicKeyInfo: AsnConvert.parse(der, asn.SubjectPublicKeyInfo),
    extensions: new asn.Extensions([
      ...extensions,
      extension(asn.id_ce_subjectKeyIdentifier, keyId),
      ...pointerTo(issuer),
    ]),
  });
  const signature = sign('sha256', encode(tbsCertificate), authority?.key ?? privateKey);
  const signed = new asn.Certificate({
    tbsCertificate,
    signatureAlgorithm: ecdsaWithSha256,
    signatureValue: Uint8Array.from(signature).buffer,
  });
  return { certificate: new X509Certificate(encode(signed)), key: privateKey };
}

/** RFC 5280 asks a certificate to name the key that signed it. */
function pointerTo(issuer: asn.TBSCertificate | null): asn.Extension[] {
  const found = issuer?.extensions?.find(({ extnID }) => extnID === asn.id_ce_subjectKeyIdentifier);
  if (found === undefined) return [];
  const keyIdentifier = AsnConvert.parse(found.extnValue, asn.KeyIdentifier);
  return [extension(asn.id_ce_authorityKeyIdentifier, new asn.AuthorityKeyIdentifier({ keyIdentifier }))];
}

function extension(extnID: string, value: object): asn.Extension {
  return new asn.Extension({ extnID, extnValue: new OctetString(encode(value)) });
}

function critical(extnID: string, value: object): asn.Extension {
  return Object.assign(extension(extnID, value), { critical: true });
}

function encode(value: object): Buffer {
  return Buffer.from(AsnConvert.serialize(value));
}
