/** Node's own settings of TLS, which also expose their certificates. */
import type { Buffer } from 'node:buffer';
import { X509Certificate } from 'node:crypto';
import type { Binding } from '../../engine/binding.ts';

/** The lowest and the highest version of TLS, as OpenSSL numbers them. */
export type Versions = readonly [least: number, most: number];

const TLS_1_0 = 0x301;
const TLS_1_2 = 0x303;
const TLS_1_3 = 0x304;

/** @param method an older option: a method of OpenSSL, such as `TLSv1_2_method` */
function versionsOf(method: string | undefined, least: number, most: number): Versions {
  if (!method) return [least, most];
  const one = /^TLSv1(?:_(\d))?_/.exec(method);
  if (one !== null) return [TLS_1_0 + Number(one[1] ?? 0), TLS_1_0 + Number(one[1] ?? 0)];
  return [TLS_1_0, method.startsWith('SSLv23') ? TLS_1_2 : TLS_1_3];
}

/** `TLSv1.2` */
export function nameOfVersion(version: number): string {
  const minor = version - TLS_1_0;
  return minor === 0 ? 'TLSv1' : `TLSv1.${minor}`;
}

interface NativeContext {
  init(protocol: string | undefined, least: number, most: number): void;
  setCert(text: string | Buffer): void;
  addCACert(text: string | Buffer): void;
  addRootCerts(): void;
  getCertificate(): Buffer | null;
}

/** The settings and certificates of one end. */
export interface Context extends NativeContext {
  readonly chain: readonly X509Certificate[];
  readonly trusted: X509Certificate[];
  readonly usesRoots: boolean;
  readonly versions: Versions;
}

export function makeSecureContext(real: Binding): Binding {
  const Native = real['SecureContext'] as new () => NativeContext;
  class SecureContext extends Native {
    /** Certificates that follow the own one. */
    #more: readonly X509Certificate[] = [];
    readonly trusted: X509Certificate[] = [];
    usesRoots = false;
    versions: Versions = [TLS_1_2, TLS_1_3];

    override init(method: string | undefined, least: number, most: number): void {
      super.init(method, least, most);
      this.versions = versionsOf(method, least, most);
    }
    override setCert(text: string | Buffer): void {
      super.setCert(text);
      this.#more = certificatesIn(text).slice(1);
    }
    override addCACert(text: string | Buffer): void {
      super.addCACert(text);
      this.trusted.push(...certificatesIn(text));
    }
    override addRootCerts(): void {
      this.usesRoots = true;
    }
    get chain(): readonly X509Certificate[] {
      const own = this.getCertificate();
      return own === null ? [] : [new X509Certificate(own), ...this.#more];
    }
  }
  return {
    SecureContext,
    // A simulated machine has no certificates but those of Node.
    getExtraCACertificates: () => [],
    getSystemCACertificates: () => [],
    startLoadingCertificatesOffThread() {},
  };
}

function certificatesIn(text: string | Buffer): readonly X509Certificate[] {
  const blocks = String(text).match(
    /-----BEGIN [A-Z ]*CERTIFICATE-----[^]*?-----END [A-Z ]*CERTIFICATE-----/g,
  );
  return (blocks ?? [text]).map((one) => new X509Certificate(one));
}
