/** The options of every command that connects to a group. */
import type { NetworkOptions } from '../../../core/host/index.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { flag, text } from '../option-kinds.ts';
import type { Command } from '../option-kinds.ts';

export const networkFlags = {
  ca: text("TLS: PEM file with the authority's certificate"),
  cert: text("TLS: PEM file with this process's certificate"),
  key: text('TLS: PEM file with its private key'),
  insecure: flag('without TLS, allow addresses beyond loopback, and admit anybody'),
} as const;

export const certsCommand = {
  group: 'core',
  about: 'create a certificate authority for tests, and TLS certificates for a group',
  options: {
    dir: text('folder for the files; an authority that is already there is reused (default: certs)'),
    cluster: text('name of the cluster (default: stormglass)'),
    replica: text('ids of replicas, such as 0,1,2'),
    client: text('names of clients, such as web,worker'),
    operator: text('names of operators, who may also change members and take backups'),
    days: text('how long the certificates are valid (default: 365)'),
    renew: flag('replace certificates that exist'),
  },
  example: ['stormglass certs', 'an authority, replicas 0 to 2, the client "app" and the operator "admin"'],
} as const satisfies Command;

export interface NetworkArguments {
  readonly ca?: string | undefined;
  readonly cert?: string | undefined;
  readonly key?: string | undefined;
  readonly insecure: boolean;
}

/** @throws InputError if only some of the files are given, or both they and `--insecure` */
export function networkOf({ ca, cert, key, insecure }: NetworkArguments): NetworkOptions {
  if ((ca ?? cert ?? key) === undefined) return { insecure };
  if (insecure) {
    throw new InputError('BAD_OPTION', '--insecure does not go with --ca, --cert and --key.', [
      'Leave it out: with TLS, all addresses are allowed.',
    ]);
  }
  if (ca !== undefined && cert !== undefined && key !== undefined) return { tls: { ca, cert, key } };
  throw new InputError('BAD_OPTION', '--ca, --cert and --key go together.', ['Give all three.']);
}
