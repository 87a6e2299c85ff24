/** An authority whose certificates are files in a folder. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { issue, newAuthority } from './authority.ts';
import type { Period } from './authority.ts';
import type { TlsFiles } from './credentials.ts';
import type { Role } from './identity.ts';

/** A period in hours from now. */
export function hours(from: number, to: number): Period {
  const after = (count: number): Date => new Date(Date.now() + count * 3_600_000);
  return { notBefore: after(from), notAfter: after(to) };
}

export class TestAuthority {
  readonly #issued = newAuthority(hours(-100, 10_000));
  readonly pem = this.#issued.certificate.toString();
  readonly #root: string;
  readonly #cluster: string;

  constructor(root: string, cluster: string) {
    this.#root = root;
    this.#cluster = cluster;
  }

  /** Each call makes three files of their own. */
  files(
    role: Role,
    name: string | number,
    { period = hours(-1, 1_000), cluster = this.#cluster } = {},
  ): TlsFiles {
    const { certificate, key } = issue(this.#issued, { cluster, role, name: String(name) }, period);
    const folder = mkdtempSync(join(this.#root, 'tls-'));
    const files = { ca: join(folder, 'ca.pem'), cert: join(folder, 'own.pem'), key: join(folder, 'own.key') };
    writeFileSync(files.ca, this.pem);
    writeFileSync(files.cert, certificate.toString());
    writeFileSync(files.key, key.export({ type: 'pkcs8', format: 'pem' }));
    return files;
  }
}
