/** How a process reaches others: with mutual TLS, or in plain text. */

/** Paths of PEM files. */
export interface TlsFiles {
  /** The certificates of the authorities that this process trusts. */
  readonly ca: string;
  /** This process's certificate. */
  readonly cert: string;
  /** Its private key. */
  readonly key: string;
}

/** Addresses beyond loopback need one of these. */
export interface NetworkOptions {
  /** Encrypts all connections, and authenticates both sides. */
  readonly tls?: TlsFiles;
  /** Allows plain text beyond loopback. Then everybody who can connect can read, write and change members. */
  readonly insecure?: boolean;
}

export class Network {
  readonly options: NetworkOptions;

  constructor(options: NetworkOptions) {
    this.options = options;
  }

  close(): void {}
}
